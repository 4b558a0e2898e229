import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, capabilities } from '../../../../../testbed/index.ts';
import {
  app,
  cache,
  firewallRule,
  host,
  managedRedis,
  principal,
  site,
  vault,
} from '../../../src/diagnose/sources/cloud/azure/resources.fixture.ts';
import { type Account, inGroup, subscription } from '../../../src/diagnose/sources/cloud/azure/server.fixture.ts';
import { text } from '../../../src/diagnose/sources/cloud/facts/json.ts';
import { AzureNetwork, type AzureOptions } from './azure-network.ts';

const isPossible = can('namespaces');
if (!isPossible) console.warn(`skipped: ${capabilities.namespaces.how}`);

let network: AzureNetwork;
beforeAll(async () => {
  if (isPossible) network = await AzureNetwork.start();
});
afterAll(() => network?.[Symbol.asyncDispose]());
const diagnose = (account: Account, options?: AzureOptions) => network.diagnose(account, options);

const url = `rediss://${host}:6380`;
const uses = (value: string, options?: Parameters<typeof app>[1]) => app([{ name: 'REDIS_URL', value }], options);
const scope = `--resource-group shop --subscription ${subscription}`;
const other = { ...cache({ provisioningState: 'Failed' }, 'other') };

/** The URL is in a Key Vault, as an app refers to it. */
const fromVault = () => {
  const secrets = [{ name: 'redis-url', keyVaultUrl: 'http://shop.vault.test:PORT/secrets/redis', identity: 'system' }];
  return app([{ name: 'REDIS_URL', secretRef: 'redis-url' }], { secrets });
};
const reader = {
  principal,
  scope: `${inGroup}/Microsoft.KeyVault/vaults/shop`,
  dataActions: ['Microsoft.KeyVault/vaults/secrets/*'],
};

/** Finds this cause first, and prints this command. */
const finds = async (account: Account, code: string, command: string, options?: AzureOptions) => {
  const found = await diagnose(account, options);
  expect(found.codes, found.text).toContain(code);
  const commands = found.rootCauses.find((each) => each.code === code)?.remedies.flatMap((each) => each.commands);
  expect(commands).toContainEqual(expect.stringContaining(command));
  return found;
};

describe.skipIf(!isPossible)('rediscue diagnose --cloud azure finds', () => {
  const subnets = `${inGroup}/Microsoft.Network/virtualNetworks/shop/subnets`;
  const closed = cache({ publicNetworkAccess: 'Disabled' });
  const managedHost = 'shop-redis.westeurope.redis.azure.net';
  const ofProject = (value: string) => ({ files: { '.env': `REDIS_URL=${value}\n` } });

  test.concurrent('that the cache does not exist', async () => {
    const gone = 'rediss://gone.redis.cache.windows.net:6380';
    const { first } = await finds(
      { resources: [other, ...uses(gone)] },
      'cloud/instance-missing',
      `az redisenterprise create --name gone ${scope} --location westeurope --sku Balanced_B0`,
      ofProject(gone),
    );
    expect(first?.summary).toContain('gone is not in the list');
  });

  test.concurrent('that the cache is still being created', () =>
    finds(
      { resources: [cache({ provisioningState: 'Creating' }), other] },
      'cloud/instance-not-ready',
      `az redis show --name shop-cache ${scope}`,
    ));

  test.concurrent('a firewall that has no rule for the app', async () => {
    const { codes } = await finds(
      { resources: [cache(), firewallRule('203.0.113.1', '203.0.113.9'), ...uses(url)] },
      'cloud/firewall-closed',
      `az redis firewall-rules create --name shop-cache ${scope} --rule-name shopapi_20_76_1_11 --start-ip 20.76.1.11`,
    );
    expect(codes).toEqual(['cloud/firewall-closed']);
  });

  test.concurrent('that a private endpoint is missing', () =>
    finds(
      {
        resources: [
          closed,
          ...uses(url, { subnet: `${subnets}/apps` }),
          {
            id: `${subnets}/apps`,
            name: 'apps',
            properties: { delegations: [{ name: 'Microsoft.App.environments' }] },
          },
          { id: `${subnets}/data`, name: 'data', properties: { delegations: [] } },
        ],
      },
      'cloud/firewall-closed',
      `az network private-endpoint create --name shop-cache ${scope} --subnet ${subnets}/data --location westeurope`,
    ));

  test.concurrent('that a private endpoint waits for approval', () => {
    const id = `${text(closed, 'id')}/privateEndpointConnections/shop`;
    const properties = { privateLinkServiceConnectionState: { status: 'Pending' } };
    return finds(
      { resources: [closed, { id, name: 'shop', properties }, ...uses(url, { subnet: `${subnets}/apps` })] },
      'cloud/firewall-closed',
      `az network private-endpoint-connection approve --id ${id}`,
    );
  });

  test.concurrent('the port without TLS, which is closed', async () => {
    const env = [
      { name: 'REDIS_HOST', value: host },
      { name: 'REDIS_PORT', value: '6379' },
    ];
    const { first } = await finds(
      { resources: [cache(), ...app(env)] },
      'config/wrong-port',
      `az containerapp update --name shop-api ${scope} --set-env-vars REDIS_PORT=6380`,
    );
    expect(first?.summary).toContain('opens only port 6380, with TLS, but REDIS_PORT of shop-api uses port 6379');
  });

  test.concurrent('access keys that are off', () =>
    finds(
      {
        resources: [
          ...managedRedis({ accessKeysAuthentication: 'Disabled' }),
          ...app([{ name: 'ConnectionStrings__Redis', value: `${managedHost}:10000,password=Gq7mR2xW9kT4,ssl=True` }]),
        ],
      },
      'cloud/keys-disabled',
      `az redisenterprise database update --cluster-name shop-redis ${scope} --access-keys-auth Enabled`,
      ofProject(`rediss://${managedHost}:10000`),
    ));

  test.concurrent('a revision that does not start', () =>
    finds(
      { resources: [cache(), ...uses(url, { before: [{ name: 'REDIS_URL', value: 'redis://old:6379' }] })] },
      'cloud/change-not-deployed',
      `az containerapp logs show --name shop-api ${scope} --type system --revision shop-api--2`,
    ));

  test.concurrent('a revision that gets no requests', () => {
    const ingress = { traffic: [{ revisionName: 'shop-api--1', weight: 100 }] };
    const properties = { configuration: { activeRevisionsMode: 'Multiple', ingress } };
    return finds(
      { resources: [cache(), ...uses(url, { properties })] },
      'cloud/change-not-deployed',
      `az containerapp ingress traffic set --name shop-api ${scope} --revision-weight latest=100`,
    );
  });

  const ofVault = 'az keyvault secret';
  const named = '--vault-name shop --name redis';
  test.concurrent.each([
    ['does not exist', undefined, 'missing', `${ofVault} set ${named} --file /dev/stdin`],
    ['is disabled', { value: url, isDisabled: true }, 'missing', `${ofVault} set-attributes ${named} --enabled true`],
    ['is deleted', { value: url, isDeleted: true }, 'missing', `${ofVault} recover ${named}`],
    ['ends with a line break', { value: `${url}\n` }, 'invalid', `${ofVault} set ${named} --file /dev/stdin`],
    ['is still a placeholder', { value: 'changeme' }, 'invalid', `${ofVault} set ${named} --file /dev/stdin`],
    ['has expired', { value: url, exp: 1_767_225_600 }, 'invalid', `${ofVault} set ${named} --file /dev/stdin`],
  ])('a secret of a Key Vault that %s', async (_, redis, kind, command) => {
    const vaults = { shop: redis ? { redis } : {} };
    const account = { resources: [cache(), vault(), ...fromVault()], vaults, roles: [reader] };
    await finds(account, `cloud/secret-${kind}`, command);
  });

  test.concurrent('an identity without the role to read the secret', async () => {
    const vaults = { shop: { redis: { value: url } } };
    const { text: report } = await finds(
      { resources: [cache(), vault(), ...fromVault()], vaults, roles: [{ ...reader, dataActions: [] }] },
      'cloud/permission-denied',
      `az role assignment create --assignee-object-id ${principal} --assignee-principal-type ServicePrincipal ` +
        `--role 'Key Vault Secrets User' --scope ${inGroup}/Microsoft.KeyVault/vaults/shop`,
    );
    expect(report).toContain('The account of shop-api may not read the secret redis');
  });

  test.concurrent('an identity that no policy of the vault names', () =>
    finds(
      {
        resources: [cache(), vault({ enableRbacAuthorization: false, accessPolicies: [] }), ...fromVault()],
        vaults: { shop: { redis: { value: url } } },
      },
      'cloud/permission-denied',
      `az keyvault set-policy --name shop --object-id ${principal} --secret-permissions get`,
    ));

  test.concurrent('the port in a connection string of a Key Vault, whose password it hides', async () => {
    const secret = network.world.secret();
    const vaults = { shop: { redis: { value: `${host}:6379,password=${secret},ssl=True,abortConnect=False` } } };
    const found = await diagnose({ resources: [cache(), vault(), ...fromVault()], vaults, roles: [reader] });
    expect(found.codes).toEqual(['config/wrong-port']);
    expect(found.text).toContain(`"host": "${host}"`);
    expect(found.text).not.toContain(secret.split('-').at(-1));
  });

  test.concurrent('the wrong port and a disabled secret of an app on App Service', async () => {
    const settings = {
      REDIS_HOST: host,
      REDIS_PORT: '6379',
      REDIS_KEY: '@Microsoft.KeyVault(VaultName=shop;SecretName=redis)',
    };
    const account = {
      resources: [cache(), vault(), site('shop'), site('blog')],
      settings: { shop: settings, blog: settings },
    };
    const { codes, text: report } = await finds(
      { ...account, vaults: { shop: { redis: { value: 'Gq7mR2xW9kT4', isDisabled: true } } }, roles: [reader] },
      'config/wrong-port',
      `az webapp config appsettings set --name shop ${scope} --settings REDIS_PORT=6380`,
    );
    expect(codes).toContain('cloud/secret-missing');
    expect(report).toContain(`az webapp restart --name shop ${scope}`);
    expect(report).not.toContain('blog');
  });

  test.concurrent('a line break in a secret that the app keeps itself', async () => {
    const secret = network.world.secret();
    const secrets = [{ name: 'redis-password' }, { name: 'smtp' }];
    const env = [
      { name: 'REDIS_HOST', value: host },
      { name: 'REDIS_PASSWORD', secretRef: 'redis-password' },
    ];
    const found = await diagnose({
      resources: [cache(), ...app(env, { secrets })],
      appSecrets: {
        'shop-api': [
          { name: 'redis-password', value: `${secret}\n` },
          { name: 'smtp', value: 'changeme' },
        ],
      },
    });
    expect(found.codes).toContain('cloud/secret-invalid');
    expect(found.text).not.toContain(secret.split('-').at(-1));
    expect(found.text).not.toContain('smtp');
  });
});

describe.skipIf(!isPossible)('rediscue diagnose --cloud azure', () => {
  const plain = `redis://${host}:6379`;
  const files = { '.env': `REDIS_URL=${plain}\n` };
  const open = cache({ enableNonSslPort: true });

  test.concurrent('says nothing of a healthy app, nor of the apps and caches of others', async () => {
    const broken = { provisioningState: 'Failed', latestReadyRevisionName: 'old' };
    const env = [{ name: 'REDIS_HOST', value: 'my-shop-cache.redis.cache.windows.net:6379' }];
    const account = { resources: [open, other, ...uses(plain), ...app(env, { name: 'billing', properties: broken })] };
    const { codes, notChecked, text: report } = await diagnose({ ...account, pageSize: 1 }, { files });
    expect(codes.filter((code) => code.startsWith('cloud/'))).toEqual([]);
    expect(notChecked).toEqual([]);
    expect(report).toContain('"shop-api"');
    expect(report).not.toContain('billing');
  });

  test.concurrent('does not take a cache of another subscription for one that was deleted', async () => {
    const { codes, notChecked } = await diagnose({ resources: [other] });
    expect(codes).not.toContain('cloud/instance-missing');
    expect(notChecked).toContainEqual(
      expect.objectContaining({ why: expect.stringContaining('cloud.azure.subscription in rediscue.yaml') }),
    );
  });

  test.concurrent('asks which app it is if several may be', async () => {
    const ref = (name: string) => app([{ name: 'REDIS_URL', value: 'redis://redis:6379' }], { name });
    const ofLaptop = { '.env': 'REDIS_URL=redis://redis:6379\n' };
    const { notChecked } = await diagnose({ resources: [open, ...ref('one'), ...ref('two')] }, { files: ofLaptop });
    expect(notChecked).toContainEqual({
      what: 'the Container Apps one, two',
      why: expect.stringContaining('cloud.azure.group in rediscue.yaml'),
    });
  });

  test.concurrent.each([
    ['a service principal with a secret', { AZURE_CLIENT_SECRET: 'right-Zk4mW8xT2q' }, []],
    ['a federated token', { AZURE_FEDERATED_TOKEN_FILE: 'token' }, []],
    [
      'a secret that has expired',
      { AZURE_CLIENT_SECRET: 'wrong-Zk4mW8xT2q' },
      [{ what: 'Azure', why: expect.stringMatching(/AADSTS7000215.*AZURE_CLIENT_SECRET, which may have expired/) }],
    ],
  ])('uses the login of %s', async (_, own, missed) => {
    const token = join(network.world.folder, 'token');
    writeFileSync(token, 'federated-Hq7\n');
    const file = 'AZURE_FEDERATED_TOKEN_FILE' in own && { AZURE_FEDERATED_TOKEN_FILE: token };
    const principal = { AZURE_TENANT_ID: '2f6c', AZURE_CLIENT_ID: '5b1f', AZURE_AUTHORITY_HOST: 'http://SERVER/' };
    const environment = { ...principal, ...own, ...file };
    const { notChecked } = await diagnose({ resources: [open, ...uses(plain)] }, { files, environment });
    expect(notChecked).toEqual(missed);
  });

  test.concurrent.each<[string, Partial<Account>, AzureOptions, object[]]>([
    ['there is no login', {}, { isBare: true }, [{ what: 'Azure', why: expect.stringContaining('run `az login`') }]],
    [
      'the login has expired',
      {},
      { refusal: 'ERROR: AADSTS700082: The refresh token has expired due to inactivity.' },
      [{ what: 'Azure', why: expect.stringContaining('run `az login`') }],
    ],
    ['it is asked to wait', { busy: 3 }, {}, []],
    [
      'the account may not see the apps',
      { forbidden: /containerApps$/ },
      {},
      [{ what: 'the Container Apps', why: expect.stringContaining('Microsoft.App/containerApps/read') }],
    ],
    [
      'a part hangs',
      { silent: /containerApps/ },
      { budget: '1s' },
      // On a busy machine, the servers may not be checked in that time either.
      expect.arrayContaining([{ what: 'the rest of Azure', why: 'the time limit was reached' }]),
    ],
  ])('says what to do if %s', async (_, account, options, missed) => {
    const { codes, notChecked } = await diagnose({ resources: [open], ...account }, { files, ...options });
    expect(notChecked).toEqual(missed);
    expect(codes.filter((code) => code.startsWith('cloud/'))).toEqual([]);
  });
});
