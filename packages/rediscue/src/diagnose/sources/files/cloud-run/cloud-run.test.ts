import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { ofKind } from '../of-kind.fixture.ts';
import { cloudRunReader } from './index.ts';

const read = (files: Record<string, string>) => {
  const { objects = [] } = cloudRunReader.read(Object.keys(files).filter(cloudRunReader.detect), filesOf(files));
  return ofKind(objects, 'cloud-service').map(({ name, place, data }) => ({
    name,
    line: place.line,
    access: data.access?.state,
    redis: data.redis.map(({ variable, value }) => `${variable}=${value}`),
  }));
};

test('a list of arguments of Cloud Build, with its substitutions', () => {
  const step =
    "steps:\n  - entrypoint: gcloud\n    args: [run, deploy, $_NAME, '--set-env-vars=A=1,REDIS_URL=${_URL}']\n";
  const file = `${step}substitutions: {_NAME: api, _URL: 'redis://:s3cret@10.0.0.3:6379/0'}\n`;
  expect(read({ 'cloudbuild.yaml': file })).toEqual([
    { name: 'api', line: 3, access: 'none', redis: ['REDIS_URL=10.0.0.3'] },
  ]);
});

test('a script with variables, and a separator of its own', () => {
  const text =
    'HOST=10.0.0.3\ngcloud run deploy api --image "$IMAGE" \\\n  --set-env-vars "^@^A=1,2@REDIS_HOST=$HOST"\n';
  expect(read({ 'deploy.sh': text })).toEqual([
    { name: 'api', line: 2, access: 'none', redis: ['REDIS_HOST=10.0.0.3'] },
  ]);
});

test("Google's action", () => {
  const step =
    'uses: google-github-actions/deploy-cloudrun@v2\n        with:\n          service: api\n          env_vars: |-\n' +
    '            A=1\n            REDIS_HOST=10.0.0.3\n';
  const text = `jobs:\n  deploy:\n    steps:\n      - ${step}`;
  const path = '.github/workflows/deploy.yml';
  expect(read({ [path]: text })).toMatchObject([{ name: 'api', access: 'none', redis: ['REDIS_HOST=10.0.0.3'] }]);
});

test.each([
  [
    'options that a variable holds',
    { 'deploy.sh': 'gcloud run deploy api $MORE --set-env-vars REDIS_HOST=10.0.0.3\n' },
  ],
  ['a network', { 'deploy.sh': 'gcloud run deploy api --network=default --set-env-vars REDIS_HOST=10.0.0.3\n' }],
  [
    'a connector that another command gives it',
    {
      'deploy.sh': 'gcloud run deploy api --set-env-vars REDIS_HOST=10.0.0.3\n',
      'setup.sh': 'gcloud run services update api --vpc-connector=vpc\n',
    },
  ],
])('a service may have a network with %s', (_, files) => {
  expect(read(files).filter(({ access }) => access === 'none')).toEqual([]);
});
