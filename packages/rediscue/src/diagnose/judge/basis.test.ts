import { expect, test } from 'vitest';
import { renderers } from '../report/index.ts';
import { plain } from '../report/options.ts';
import { basisOf, worded } from './basis.ts';
import { auditOf } from './found-in-files.fixture.ts';

const compose = (environment = '') => `services:\n  web:\n    build: .\n${environment}  redis:\n    image: redis:8.2\n`;
const app = {
  Dockerfile: 'FROM node:22\nCOPY . .\n',
  'package.json': '{"dependencies":{"ioredis":"5"}}',
  'app.js': "import Redis from 'ioredis';\nnew Redis(process.env.REDIS_URL ?? 'redis://localhost:6379');\n",
};

test('a default in code is inferred, keeps its severity, and is a guess in every format', async () => {
  const report = await auditOf({ ...app, 'compose.yaml': compose() });
  const expected = { code: 'config/localhost-in-container', severity: 'critical', basis: 'inferred' };
  expect(report.rootCauses[0]).toMatchObject(expected);
  expect(report.findings).toContainEqual(expect.objectContaining(expected));
  for (const render of Object.values(renderers)) expect(render(report, plain)).toContain('It looks as if ');
});

test('the same address in a compose file is seen', async () => {
  const report = await auditOf({
    ...app,
    'compose.yaml': compose('    environment: [REDIS_URL=redis://localhost:6379]\n'),
  });
  expect(report.rootCauses[0]).toMatchObject({ code: 'config/localhost-in-container', basis: 'seen' });
  expect(report.findings.map(({ basis }) => basis)).not.toContain('inferred');
});

test.each([
  ['config/wrong-port', ['target', 'connect'], 'seen'],
  ['app/never-connected', ['objects', 'appLog'], 'seen'],
  ['security/secret-in-plain-sight', ['objects'], 'seen'],
  ['app/never-connected', ['objects'], 'inferred'],
] as const)('%s in source code, shown by %j, is %s', (code, evidence, basis) => {
  expect(basisOf(code, { summary: '', evidence, where: [{ file: 'src/cache.ts', line: 3 }] })).toBe(basis);
});

test.each([
  ['The client never connects.', 'It looks as if the client never connects.'],
  ['Spring Boot 3 reads nothing.', 'It looks as if Spring Boot 3 reads nothing.'],
  ['A_URL is empty.', 'It looks as if A_URL is empty.'],
])('%s as a guess', (summary, guess) => {
  expect(worded(summary, 'inferred')).toBe(guess);
});
