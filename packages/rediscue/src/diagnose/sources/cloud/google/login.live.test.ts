import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { World } from '../../../../../../../testbed/index.ts';
import { apiFor } from './api.ts';
import { googleCloud } from './google-cloud.fixture.ts';
import { token } from './project.fixture.ts';

const refreshToken = '1//0gTest-7Kq2Xw9Lm4Rn';
const person = {
  type: 'authorized_user',
  client_id: 'gcloud.apps.example',
  client_secret: 'd-FL95Q19q7MQmFpd7hHD0Ty',
  refresh_token: refreshToken,
  quota_project_id: 'shop',
};
const { publicKey, privateKey } = generateKeyPairSync('rsa', {
  modulusLength: 2048,
  publicKeyEncoding: { type: 'spki', format: 'pem' },
  privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
});
const robot = {
  type: 'service_account',
  project_id: 'shop',
  client_email: 'ci@shop.iam.gserviceaccount.com',
  private_key: privateKey,
};

/** Logs in without gcloud, by a file of `gcloud auth application-default login`, or one that a variable names. */
async function loginBy(content: object | string | null, { isNamed = false, more = {} } = {}) {
  await using world = new World();
  const { environment } = await googleCloud(
    world,
    {},
    { gcloud: null, behaviour: { refreshToken, serviceKey: publicKey } },
  );
  const folder = join(world.folder, isNamed ? 'keys' : '.config/gcloud');
  const file = join(folder, 'application_default_credentials.json');
  mkdirSync(folder, { recursive: true });
  if (content !== null) writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
  const named = isNamed ? { GOOGLE_APPLICATION_CREDENTIALS: file } : {};
  const api = await apiFor({
    environment: { ...environment, ...named, ...more },
    scope: {},
    folder: world.folder,
    hosts: [],
    signal: AbortSignal.timeout(10_000),
  });
  return { ...api.login, project: api.project };
}

describe('without gcloud', () => {
  it.each([
    ['a person', person, {}, { project: 'shop', quotaProject: 'shop' }],
    ['a service account', robot, { isNamed: true }, { project: 'shop', account: robot.client_email }],
    ['another project', robot, { isNamed: true, more: { CLOUDSDK_CORE_PROJECT: 'test' } }, { project: 'test' }],
  ])('the application default login of %s', async (_, content, options, expected) => {
    expect(await loginBy(content, options)).toMatchObject({ token, ...expected });
  });

  it.each<[string, object | string | null, { isNamed?: boolean }, string]>([
    ['no file', null, {}, "you aren't logged in: install the Google Cloud CLI, and run `gcloud auth login`"],
    ['a revoked login', { ...person, refresh_token: 'old' }, {}, 'run `gcloud auth application-default login`'],
    [
      'a damaged key',
      { ...robot, private_key: 'k' },
      {},
      'the private key of ci@shop.iam.gserviceaccount.com is damaged',
    ],
    ['a login of another type', { type: 'external_account' }, {}, 'type external_account: install gcloud'],
    ['a named file that is no JSON', 'secret', { isNamed: true }, 'which is no readable JSON file'],
  ])('%s: says what to do', async (_, content, options, why) => {
    await expect(loginBy(content, options)).rejects.toThrow(why);
  });
});

it('gcloud refuses: its reason is shown, without its advice', async () => {
  await using world = new World();
  const { environment } = await googleCloud(world, {});
  const says = 'ERROR: (gcloud.config.config-helper) There was a problem refreshing your tokens.\nPlease run:\n\n  …\n';
  writeFileSync(join(world.folder, 'bin', 'gcloud'), `#!/bin/sh\n/bin/cat >&2 <<'EOF'\n${says}EOF\nexit 1\n`);
  const context = { environment, scope: {}, folder: world.folder, hosts: [], signal: AbortSignal.timeout(10_000) };
  await expect(apiFor(context)).rejects.toThrow(
    'gcloud gives no login (There was a problem refreshing your tokens.): run `gcloud auth login`',
  );
});
