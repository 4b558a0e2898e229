import { describe, expect, it } from 'vitest';
import { cloudRun, connector, fromSecret, memorystore, plain } from '../../../../../gauntlet/harness/cloud.ts';
import { World } from '../../../../../testbed/index.ts';
import { googleCloud, login } from '../../../src/diagnose/sources/cloud/google/google-cloud.fixture.ts';
import {
  type Behaviour,
  type GoogleProject,
  token,
} from '../../../src/diagnose/sources/cloud/google/project.fixture.ts';
import { diagnose as ask } from './diagnose.ts';

interface Given {
  behaviour?: Behaviour;
  files?: Record<string, string>;
  gcloud?: object | null;
  environment?: Record<string, string>;
  budget?: string;
}

async function diagnose(project: GoogleProject, { files, environment, budget = '10s', ...given }: Given = {}) {
  await using world = new World();
  const google = await googleCloud(world, project, given);
  const report = await ask(world, 'google', {
    ...(files && { files }),
    environment: { ...google.environment, ...environment },
    args: ['--budget', budget],
  });
  for (const secret of [token, password]) expect(report.text).not.toContain(secret);
  return { ...report, calls: google.server.calls };
}

const password = 'k3Pq9vXw2LmZ7rTn';
const place = (kind: string, name: string, region = 'europe-west1') =>
  `projects/shop/locations/${region}/${kind}/${name}`;
const readBy = (member: string) => [{ role: 'roles/secretmanager.secretAccessor', members: [member] }];
const account = 'api@shop.iam.gserviceaccount.com';
const stored = { versions: [{ value: password }], bindings: readBy(`serviceAccount:${account}`) };
const env = [plain('REDIS_HOST', '10.0.0.3'), fromSecret('REDIS_PASSWORD', 'redis-password')];
const secret = (over: object) => ({ secrets: { 'redis-password': { ...stored, ...over } } });
/** An instance of somebody else. */
const others = memorystore({
  name: place('instances', 'sessions', 'us-central1'),
  host: '10.7.0.3',
  state: 'DELETING',
});

const blocking = { direction: 'EGRESS', denied: [{ IPProtocol: 'all' }], destinationRanges: ['10.0.0.0/8'] };
/** None of them blocks the service. */
const firewalls = [
  { direction: 'INGRESS', name: 'default-deny-ingress', priority: 65_535, denied: [{ IPProtocol: 'all' }] },
  { ...blocking, name: 'low', priority: 2000 },
  { ...blocking, name: 'off', priority: 10, disabled: true },
  { ...blocking, name: 'of-others', priority: 10, targetTags: ['batch'] },
  { ...blocking, name: 'other-port', priority: 10, denied: [{ IPProtocol: 'tcp', ports: ['22', '8000-9000'] }] },
  { direction: 'EGRESS', name: 'redis', priority: 1000, allowed: [{ IPProtocol: 'tcp', ports: ['6379'] }] },
];

/** Everything is well, beside much that has nothing to do with it and is broken. */
const shop = (over: GoogleProject = {}): GoogleProject => ({
  instances: [memorystore(), others],
  services: [
    cloudRun({ env }),
    {
      ...cloudRun({
        env: [fromSecret('SMTP_PASSWORD', 'smtp')],
        annotations: {},
        condition: { type: 'Ready', status: 'False', message: 'Permission denied on secret: smtp' },
      }),
      metadata: { name: 'mailer', namespace: '480001', labels: { 'cloud.googleapis.com/location': 'europe-west1' } },
    },
  ],
  connectors: [connector()],
  firewalls,
  secrets: { 'redis-password': stored, smtp: { versions: [{ value: 'changeme\n' }] } },
  disabled: ['memorystore.googleapis.com'],
  ...over,
});

const declared = {
  'main.tf':
    'resource "google_redis_instance" "cache" {\n  name = "cache"\n  region = "europe-west1"\n' +
    '  memory_size_gb = 1\n}\n',
};
const scope = '--region europe-west1 --project shop';
const update = `gcloud run services update api ${scope}`;

describe.concurrent('diagnose --cloud google', () => {
  it('finds nothing wrong where all is well, and reads no secret of others', async () => {
    const { status, findings, notChecked, calls } = await diagnose(shop());
    expect({ status, findings, notChecked }).toEqual({ status: 'healthy', findings: [], notChecked: [] });
    expect(calls.filter((call) => call.includes(':access'))).toEqual([
      'GET /secretmanager/v1/projects/shop/secrets/redis-password/versions/latest:access',
    ]);
  });

  it.each<[string, GoogleProject, string, string, Record<string, string>?]>([
    [
      'no instance has the address',
      { instances: [others] },
      'cloud/instance-missing',
      `gcloud redis instances create api-redis ${scope} --network default --size 1 --tier standard`,
    ],
    [
      'the instance was never created from its file',
      { instances: [others] },
      'cloud/instance-missing',
      'terraform apply -target=google_redis_instance.cache',
      declared,
    ],
    [
      "Memorystore isn't enabled",
      { instances: [], disabled: ['redis.googleapis.com', 'memorystore.googleapis.com'] },
      'cloud/instance-missing',
      'gcloud services enable redis.googleapis.com --project shop',
      declared,
    ],
    [
      'the instance is in another region',
      { instances: [memorystore({ name: place('instances', 'cache', 'us-central1') })] },
      'cloud/region-mismatch',
      `gcloud redis instances create cache ${scope} --network default --size 1 --tier standard`,
    ],
    [
      'the instance is being repaired',
      { instances: [memorystore({ state: 'REPAIRING' })] },
      'cloud/instance-not-ready',
      `gcloud redis operations list ${scope}`,
    ],
    [
      'the service is in no network, and the subnet has a name of its own',
      {
        services: [cloudRun({ env, annotations: {} })],
        subnetworks: [
          { name: 'apps', network: 'https://www.googleapis.com/compute/v1/projects/shop/global/networks/default' },
        ],
      },
      'cloud/no-vpc-access',
      `${update} --network default --subnet apps --vpc-egress private-ranges-only`,
    ],
    [
      "the connector doesn't exist",
      { connectors: [] },
      'cloud/no-vpc-access',
      `${update} --clear-vpc-connector --network default --subnet default --vpc-egress private-ranges-only`,
    ],
    [
      'the subnet of the connector is in another network',
      {
        connectors: [connector({ network: undefined, subnet: { name: 'data-1' } })],
        subnetworks: [
          {
            name: 'data-1',
            selfLink: 'https://www.googleapis.com/compute/v1/projects/shop/regions/europe-west1/subnetworks/data-1',
            network: 'https://www.googleapis.com/compute/v1/projects/shop/global/networks/data',
          },
        ],
      },
      'cloud/egress-not-routed',
      `${update} --clear-vpc-connector --network default --subnet default --vpc-egress private-ranges-only`,
    ],
    [
      'a firewall rule is in the way',
      { firewalls: [...firewalls, { ...blocking, name: 'no-private', priority: 900 }] },
      'cloud/firewall-closed',
      'gcloud compute firewall-rules create allow-cache --project shop --network default --direction EGRESS ' +
        '--action ALLOW --rules tcp:6379 --destination-ranges 10.0.0.3/32 --priority 0',
    ],
    [
      "the secret doesn't exist",
      { secrets: {} },
      'cloud/secret-missing',
      'gcloud secrets create redis-password --project shop',
    ],
    [
      'the newest version of the secret is disabled',
      secret({ versions: [{ state: 'DISABLED' }, { value: password }] }),
      'cloud/secret-missing',
      'gcloud secrets versions add redis-password --project shop --data-file -',
    ],
    [
      "Secret Manager isn't enabled",
      { disabled: ['secretmanager.googleapis.com'] },
      'cloud/secret-missing',
      'gcloud services enable secretmanager.googleapis.com --project shop',
    ],
    [
      'the secret ends with a line break',
      secret({ versions: [{ value: `${password}\n` }] }),
      'cloud/secret-invalid',
      `${update} --update-secrets REDIS_PASSWORD=redis-password:latest`,
    ],
    [
      'the secret is a placeholder',
      secret({ versions: [{ value: 'changeme' }] }),
      'cloud/secret-invalid',
      'gcloud secrets versions add redis-password --project shop --data-file -',
    ],
    [
      'the service may not read the secret',
      secret({ bindings: readBy('user:dev@shop.example') }),
      'cloud/permission-denied',
      `gcloud secrets add-iam-policy-binding redis-password --project shop --member serviceAccount:${account} ` +
        '--role roles/secretmanager.secretAccessor',
    ],
    [
      "the revision with the new address doesn't start",
      {
        services: [
          cloudRun({
            env,
            ready: 'api-00011-abc',
            condition: { type: 'Ready', status: 'False', message: 'It exits.' },
          }),
        ],
        revisions: [
          {
            name: `${place('services', 'api')}/revisions/api-00011-abc`,
            containers: [{ env: [plain('REDIS_HOST', '10.0.0.9'), env[1]] }],
          },
        ],
      },
      'cloud/change-not-deployed',
      `gcloud run revisions describe api-00012-kal ${scope}`,
    ],
  ])('%s', async (_, over, code, command, files = {}) => {
    const { rootCauses } = await diagnose(shop(over), { files });
    expect(rootCauses.map((cause) => cause.code)).toEqual([code]);
    expect(rootCauses[0]?.remedies.flatMap(({ commands }) => commands)).toContain(command);
  });

  it.each<[string, GoogleProject]>([
    ['a virtual machine', { machines: [{ networkInterfaces: [{ networkIP: '10.0.0.3' }] }] }],
    ['an internal load balancer', { balancers: [{ IPAddress: '10.0.0.3' }] }],
  ])('a Redis of your own behind %s is no missing instance', async (_, over) => {
    expect((await diagnose(shop({ instances: [others], ...over }))).findings).toEqual([]);
  });

  it.each<[string, GoogleProject]>([
    ['regions that do not answer', { instances: [], unreachable: ['europe-west1'] }],
    ['lists that the account may not see', { instances: [], denied: ['redis.instances.list'] }],
    [
      'a folder that may allow the service to read the secret',
      { parent: { type: 'folder' }, ...secret({ bindings: [] }) },
    ],
    [
      'a network that other projects share',
      { instances: [], connectors: [connector({ subnet: { name: 'apps', projectId: 'networks' } })] },
    ],
    ['a value that the account may not read', { denied: ['secretmanager.versions.access'] }],
  ])('%s prove nothing', async (_, over) => {
    const { rootCauses, notChecked } = await diagnose(shop(over));
    expect(rootCauses).toEqual([]);
    expect(notChecked).not.toEqual([]);
  });

  it('checks only the services of this app', async () => {
    const metadata = {
      name: 'billing',
      namespace: '480001',
      labels: { 'cloud.googleapis.com/location': 'europe-west1' },
    };
    const billing = { ...cloudRun({ env: [plain('REDIS_HOST', '10.9.9.9')], annotations: {} }), metadata };
    const machines = [{ networkInterfaces: [{ networkIP: '10.9.9.9' }] }];
    const both = shop({ services: [cloudRun({ env }), billing], machines });
    const unclear = await diagnose(both);
    expect(unclear.rootCauses).toEqual([]);
    expect(unclear.notChecked.map(({ what }) => what)).toEqual(['the services api, billing']);
    const named = await diagnose(both, { files: { 'rediscue.yaml': 'cloud:\n  google:\n    services: [billing]\n' } });
    expect(named.rootCauses.map(({ code }) => code)).toEqual(['cloud/no-vpc-access']);
    const { findings, notChecked } = await diagnose(both, {
      files: { 'main.tf': `${declared['main.tf']}`, 'rediscue.yaml': 'cloud:\n  google:\n    services: [api]\n' },
    });
    expect({ findings, notChecked }).toEqual({ findings: [], notChecked: [] });
  });

  it('reads all pages, and tries again when Google limits requests', async () => {
    const pages = await diagnose(shop(), { behaviour: { pageSize: 1 } });
    expect(pages.calls.filter((call) => call.endsWith('/redis/v1/projects/shop/locations/-/instances'))).toHaveLength(
      2,
    );
    const limited = await diagnose(shop(), { behaviour: { refuseFirst: 3 } });
    for (const { status, notChecked } of [pages, limited])
      expect({ status, notChecked }).toEqual({ status: 'healthy', notChecked: [] });
  });

  it.each<[string, Given, string]>([
    ['nobody is logged in', { gcloud: null }, 'run `gcloud auth login`'],
    [
      'the login has expired',
      { gcloud: login('ya29.a0Old-7Hq3Zk9Wm5Rt') },
      'your login has expired: run `gcloud auth login`',
    ],
    ['no project is chosen', { gcloud: { credential: { access_token: token } } }, 'run `gcloud config set project`'],
    ['Google limits requests for long', { behaviour: { refuseFirst: 1000 } }, 'try again in a minute'],
    ['Google does not answer', { behaviour: { isSilent: true }, budget: '1s' }, 'the time limit was reached'],
  ])('%s: nothing is claimed', async (_, given, why) => {
    const { status, rootCauses, notChecked } = await diagnose(shop(), given);
    expect({ status, rootCauses }).toEqual({ status: 'unknown', rootCauses: [] });
    expect(notChecked.map((each) => each.why).join('\n')).toContain(why);
  });
});
