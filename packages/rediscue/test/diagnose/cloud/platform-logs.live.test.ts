import { describe, expect, it } from 'vitest';
import { cloudRun, connector, memorystore, plain } from '../../../../../gauntlet/harness/cloud.ts';
import { World } from '../../../../../testbed/index.ts';
import { googleCloud } from '../../../src/diagnose/sources/cloud/google/google-cloud.fixture.ts';
import { logEntry } from '../../../src/diagnose/sources/cloud/google/logging.fixture.ts';
import type { GoogleProject } from '../../../src/diagnose/sources/cloud/google/project.fixture.ts';
import { RailwayServer } from '../../../src/diagnose/sources/cloud/railway/server.fixture.ts';
import { type Asking, diagnose } from './diagnose.ts';

const refused = (address: string) => `[ioredis] Unhandled error event: Error: connect ECONNREFUSED ${address}`;
const noPassword = 'ReplyError: NOAUTH Authentication required.';

describe.concurrent('the log of Cloud Run', () => {
  async function diagnosed(project: GoogleProject, asking: Asking = {}) {
    await using world = new World();
    const whole = { instances: [memorystore()], services: [cloudRun()], connectors: [connector()], ...project };
    const { environment, server } = await googleCloud(world, whole, { behaviour: { pageSize: 3 } });
    return { ...(await diagnose(world, 'google', { ...asking, environment })), calls: server.calls };
  }

  it("shows an app that connects to the client's default, and the line that made the client", async () => {
    const trace = [refused('127.0.0.1:6379'), '    at open (/app/cache.js:3:9)', 'listening on 8080', 'GET /'];
    const report = await diagnosed({ logEntries: trace.map((line) => logEntry(line)), emptyPages: 1 });
    expect(report).toMatchObject({ status: 'down', app: 'fails', loggedError: { log: 'api on Cloud Run' } });
    expect(report.rootCauses.map(({ summary }) => summary)).toEqual([
      "api on Cloud Run connects to 127.0.0.1:6379, the client's default, although its REDIS_HOST is set to " +
        '10.0.0.3:6379.',
    ]);
    expect(report.text).toContain('/app/cache.js');
    expect(report.commands).toEqual(['gcloud run services logs read api --region europe-west1 --project shop']);
  });

  it('counts no error that is old, healed, of another revision, of a request or of another server', async () => {
    const report = await diagnosed({
      logEntries: [
        logEntry(noPassword, { minutesAgo: 3000 }),
        logEntry(refused('10.0.0.3:6379'), { minutesAgo: 3 }),
        logEntry({ message: 'Redis connected' }, { minutesAgo: 2 }),
        logEntry(noPassword, { revision: 'api-00011-old' }),
        logEntry(noPassword, { log: 'run.googleapis.com/requests' }),
        logEntry('Error: connect ECONNREFUSED 10.0.0.9:5432'),
      ],
    });
    expect(report).toMatchObject({ status: 'healthy', findings: [], notChecked: [] });
  });

  it('only warns of an error that stopped an hour ago', async () => {
    const report = await diagnosed({ logEntries: [logEntry(refused('10.0.0.3:6379'), { minutesAgo: 60 })] });
    expect(report).toMatchObject({ status: 'healthy', rootCauses: [{ severity: 'warning' }] });
  });

  it("has the provider's fault as the cause of the error", async () => {
    const logEntries = [logEntry({ message: 'redis failed', err: { message: 'connect ETIMEDOUT 10.0.0.3:6379' } })];
    const report = await diagnosed({ services: [cloudRun({ annotations: {} })], logEntries });
    expect(report).toMatchObject({ codes: ['cloud/no-vpc-access'], app: 'fails' });
  });

  it('says why the newest revision failed, while an earlier one runs', async () => {
    const condition = { type: 'Ready', status: 'False', message: 'The container failed to start.' };
    const report = await diagnosed({
      services: [cloudRun({ latest: 'api-00013-new', ready: 'api-00012-kal', condition })],
      logEntries: [logEntry(noPassword, { revision: 'api-00013-new', minutesAgo: 3000 })],
    });
    expect(report).toMatchObject({ status: 'degraded', codes: ['app/logged-error', 'cloud/change-not-deployed'] });
    expect(report.rootCauses[0]?.summary).toContain('An earlier one still runs');
  });

  it('is read for the only service, although it has no variable for Redis', async () => {
    const services = [cloudRun({ env: [plain('PORT', '8080')] })];
    const report = await diagnosed({ services, logEntries: [logEntry(refused('127.0.0.1:6379'))] });
    expect(report.rootCauses[0]?.summary).toContain('The service has no variable for Redis');
  });

  it.each<[GoogleProject, string]>([
    [{ denied: ['logging.logEntries.list'] }, '--member user:dev@shop.example --role roles/logging.viewer'],
    [{ disabled: ['logging.googleapis.com'] }, 'gcloud services enable logging.googleapis.com'],
    [{ emptyPages: 9 }, "hasn't finished its search"],
  ])('says why it could not be read: %j', async (project, why) => {
    const { notChecked } = await diagnosed(project);
    expect(notChecked).toEqual([{ what: 'the log of api-00012-kal on Cloud Run', why: expect.stringContaining(why) }]);
  });

  it("isn't read beside --log", async () => {
    const { calls } = await diagnosed({}, { files: { 'app.log': 'started\n' }, args: ['--log', 'app.log'] });
    expect(calls.filter((call) => call.includes('logging'))).toEqual([]);
  });
});

describe.concurrent('the log of Railway', () => {
  const variables = { REDIS_URL: '${{Redis.REDIS_URL}}' };

  async function diagnosed(prepare: (railway: RailwayServer) => void, asking: Asking = {}) {
    await using world = new World();
    const railway = await RailwayServer.open(world);
    railway.addRedis();
    prepare(railway);
    return await diagnose(world, 'railway', { ...asking, environment: railway.environment });
  }

  it('shows why an app crashed days ago, and none of its secrets', async () => {
    const report = await diagnosed((railway) => {
      const web = railway.add('web', { variables: { ...variables, SIGNING_SECRET: 'plainwords' }, status: 'CRASHED' });
      const message = 'kQ3vT9xWm2Zr7bNc plainwords: WRONGPASS invalid username-password pair';
      railway.logs.write(web.deployments[0], { message: 'redis failed', err: { message } }, 5000);
    });
    expect(report).toMatchObject({ status: 'down', codes: ['app/logged-error'], app: 'fails' });
    expect(report.rootCauses[0]?.summary).toContain("It isn't running");
    expect(report.text).not.toMatch(/kQ3vT9|plainwords/);
  });

  it('finds the address in the code, and names each service that fails', async () => {
    const files = { 'worker.js': "const queue = new Queue('mail', {\n  connection: { host: 'redis' },\n});\n" };
    const report = await diagnosed(
      (railway) => {
        const [web, worker] = [railway.add('web', { variables }), railway.add('worker', { variables })];
        railway.logs.write(web.deployments[0], noPassword);
        railway.logs.write(worker.deployments[0], 'Error: getaddrinfo ENOTFOUND redis');
      },
      { files },
    );
    expect(report.rootCauses.map(({ summary }) => summary).toSorted()).toEqual([
      expect.stringMatching(/^web on Railway: /),
      expect.stringMatching(/^worker on Railway connects to redis, although its REDIS_URL .* in worker\.js:2\.$/),
    ]);
  });

  it('counts nothing of a deployment that was replaced', async () => {
    const report = await diagnosed((railway) => {
      const { deployments } = railway.add('web', { variables });
      const [current] = deployments;
      if (current) deployments.unshift({ ...current, id: 'old', status: 'REMOVED' });
      railway.logs.write({ id: 'old' }, noPassword);
    });
    expect(report).toMatchObject({ status: 'healthy', findings: [], notChecked: [] });
  });

  it('has an empty variable as the cause of the error', async () => {
    const report = await diagnosed((railway) => {
      const web = railway.add('web', { variables: { REDIS_URL: '${{Cache.REDIS_URL}}' } });
      railway.logs.write(web.deployments[0], refused('127.0.0.1:6379'));
    });
    expect(report).toMatchObject({ codes: ['cloud/wrong-variable'], app: 'fails' });
  });

  it('says that it may not be read', async () => {
    const { notChecked } = await diagnosed((railway) => {
      railway.add('web', { variables });
      railway.logs.isDenied = true;
    });
    expect(notChecked).toEqual([{ what: 'the log of web on Railway', why: expect.stringContaining('Not Authorized') }]);
  });
});
