import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  type Client,
  can,
  capabilities,
  KeyboardUser,
  projectFolder,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import type { RunbooksDocument, RunDocument } from '../../src/run/contract/documents.ts';
import type { Overview } from '../../src/watch/overview/contract.ts';
import type { Status } from '../../src/watch/server/api/contract.ts';
import { AgentOfTest, askUntil, overfill } from './agent.ts';

if (!can('chromium')) console.warn(`skipped: ${capabilities.chromium.how}`);

let world: World;
let client: Client;
let folder: string;
let agent: AgentOfTest;

/** Waits for a file between its two steps. */
const deploy = `runbooks:
  deploy:
    what: Deploy
    owner: us
    reviewed: "2026-12-21"
    steps:
      - { run: "until test -e go; do sleep 0.1; done; touch one", check: test -e one, undo: rm one }
      - { run: touch two, check: test -e two, undo: rm two }
`;

/** An application whose writes fail: Redis has reached its limit. Each test leaves it like that. */
beforeAll(async () => {
  world = new World();
  const server = await startServer(world, { config: { maxmemory: '8mb' } });
  client = await server.client();
  await overfill(client, 'cart');
  folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${server.port}/0\n`,
    'rediscue.yaml': `watch: { notify: [{ service: file, path: messages.jsonl }] }\n${deploy}`,
  });
  agent = await AgentOfTest.start(world, folder);
});
afterAll(() => world.end());

const plan = async (runbook: string, values: Record<string, string> = {}) =>
  (await agent.post<RunDocument>('plans', { runbook, values })).document;
const ended = (id: string | null) =>
  askUntil('the run has ended', async () => {
    const run = (await agent.get<RunDocument>(`runs/${id}`)).document;
    return run.outcome === 'running' ? null : run;
  });

test.runIf(can('chromium'))(
  'somebody with a keyboard alone lets a full Redis take writes again, and undoes it',
  async () => {
    await using desk = new World();
    const user = await KeyboardUser.open(desk, agent.loginUrl);
    await user.press('Runbooks');
    await user.press('Show the plan');
    await user.press('Run 1 step');
    await user.reads('Done. Checked: each change');
    expect(await client.refusal('SET', 'cart:new', '1')).toBe(null);
    await user.press('Undo');
    await user.reads('Undone. Checked: each change');
    expect(await client.refusal('SET', 'cart:newer', '1')).toContain('OOM');
  },
);

test('a plan is done as it was read, once for all who press at the same time, and undone', async () => {
  const list = await askUntil('a runbook fits', async () => {
    const { document } = await agent.get<RunbooksDocument>('runbooks');
    return document.runbooks[0]?.isFitting ? document : null;
  });
  expect([list.problems, list.runbooks[0]?.name]).toEqual([[expect.stringContaining('OOM')], 'raise-memory-limit']);
  const planned = await plan('raise-memory-limit', { to: '20MiB' });
  expect(planned).toMatchObject({ outcome: 'planned', steps: [{ changes: [{ what: 'maxmemory', to: '20 MiB' }] }] });
  const both = await Promise.all([1, 2].map(() => agent.post<RunDocument>('runs', { plan: planned.plan })));
  const begun = both.find(({ status }) => status === 201)?.document;
  for (const { status, document } of both)
    if (status === 201) expect(document.id).toMatch(/^raise-memory-limit-\d+$/);
    else expect(document).toMatchObject({ error: { code: expect.stringMatching(/^run\/(busy|plan-)/) } });
  expect(await ended(begun?.id ?? null)).toMatchObject({ outcome: 'done', can: ['undo'] });
  expect(await client.refusal('SET', 'cart:new', '1')).toBe(null);
  await agent.post(`runs/${begun?.id}/undo`, {});
  expect(await ended(begun?.id ?? null)).toMatchObject({ outcome: 'undone' });
  expect(await client.refusal('SET', 'cart:newer', '1')).toContain('OOM');
});

test('what has changed since the plan was made is said, and nothing is done', async () => {
  const planned = await plan('raise-memory-limit');
  const { document: earlier } = await agent.get('runs');
  await client.call('CONFIG', 'SET', 'maxmemory', '9mb');
  await overfill(client, 'order');
  expect(await agent.post('runs', { plan: planned.plan })).toMatchObject({
    status: 409,
    document: { error: { code: 'run/plan-outdated', message: expect.stringContaining('is 9.0 MiB now') } },
  });
  expect((await agent.get('runs')).document).toEqual(earlier);
  await client.call('CONFIG', 'SET', 'maxmemory', '8mb');
});

test('a run goes on without the agent, and the next one finds it', async () => {
  const { id } = (await agent.post<RunDocument>('runs', { plan: (await plan('deploy')).plan })).document;
  await askUntil('the first step runs', async () => {
    const { steps } = (await agent.get<RunDocument>(`runs/${id}`)).document;
    return steps[0]?.state === 'begun';
  });
  await agent.kill();
  agent = await AgentOfTest.start(world, folder);
  expect((await agent.get(`runs/${id}`)).document).toMatchObject({ outcome: 'running', can: ['stop'] });
  await agent.post(`runs/${id}/stop`, {});
  writeFileSync(join(folder, 'go'), '');
  expect(await ended(id)).toMatchObject({ outcome: 'stopped', can: ['resume', 'undo'] });
  expect([existsSync(join(folder, 'one')), existsSync(join(folder, 'two'))]).toEqual([true, false]);
  await agent.post(`runs/${id}/resume`, {});
  expect(await ended(id)).toMatchObject({ outcome: 'done' });
});

test('what a person types is never part of a shell line, and other pages and people change nothing', async () => {
  const mark = join(folder, 'typed');
  for (const typed of [`$(touch ${mark})`, `; touch ${mark}`, '--yes', '--dry-run=false'])
    for (const asked of [{ runbook: 'raise-memory-limit', values: { to: typed } }, { runbook: typed }])
      expect((await agent.post('plans', asked)).status).toBeGreaterThanOrEqual(400);
  expect(existsSync(mark)).toBe(false);
  for (const target of ['redis://:hunter2@127.0.0.1:1', 'redis://127.0.0.1:1?password=hunter2'])
    expect(await agent.post('plans', { runbook: 'deploy', target })).toMatchObject({
      status: 400,
      document: { error: { code: 'run/bad-parameter', message: 'the URL has a password' } },
    });
  expect((await agent.post('plans', { runbook: 'deploy', values: { 'a\0': 'b' } })).status).toBe(400);
  const body = { plan: 'any' };
  expect((await agent.post('runs', body, { origin: 'https://example.com' })).status).toBe(403);
  expect((await agent.post('runs', body, { 'sec-fetch-site': 'cross-site' })).status).toBe(403);
  expect((await agent.post('runs', body, { authorization: 'Bearer wrong' })).status).toBe(401);
  expect((await agent.post('runs', body, { 'content-type': 'text/plain' })).status).toBe(415);
});

test('silences and pauses are the same on the page and on the command line', async () => {
  const silenced = await agent.post('silences', { rule: 'memory-full', for: '2h', reason: 'known' });
  expect(silenced.document).toMatchObject({
    silences: [{ says: 'memory-full', by: 'the dashboard', reason: 'known' }],
  });
  const { id } = (silenced.document as { silences: { id: string }[] }).silences[0] as { id: string };
  expect(await agent.command('silence')).toContain(`${id}  memory-full is silenced until`);
  expect(await agent.command('silence', 'end', 'other')).toContain('there is no silence other');
  await agent.command('silence', 'end', id);
  await agent.command('silence', '--cause', 'memory/*', '--for', '1d');
  await agent.command('pause', '--reason', 'upgrade');
  expect((await agent.get('alerts')).document).toMatchObject({
    silences: [{ says: 'memory/*' }],
    pauses: [{ group: null, reason: 'upgrade' }],
  });
  expect((await agent.post('pauses/end', {})).document).toMatchObject({ pauses: [] });
  expect(await agent.command('pause', 'end')).toContain('Nothing is paused');
  const { silences } = (await agent.get<{ silences: { id: string }[] }>('alerts')).document;
  for (const each of silences) await agent.command('silence', 'end', each.id);

  const ofRuns = { by: 'the dashboard', reason: 'we do it by hand' };
  const paused = await agent.post('pauses', { only: 'runs', for: '2h', reason: ofRuns.reason });
  expect(paused.document).toMatchObject({ pauses: [], runsPaused: ofRuns });
  await askUntil('the agent knows it', async () => {
    const { document } = await agent.get<Status>('status');
    return document.runsPaused !== null && document.pauses.length === 0;
  });
  const { pauses } = (await agent.get<Overview>('overview')).document;
  expect(pauses.join()).toMatch(/Automatic runs are paused until \S+, by the dashboard: we do it by hand\./);
  expect(await agent.command('alerts')).toContain('Automatic runs are paused until');
  expect(JSON.parse(await agent.command('pause', 'end', '--runs', '--json'))).toEqual({
    schema: 1,
    pauses: [],
    runsPaused: null,
  });
  expect(await agent.command('pause', '--runs')).toContain('Alerts are still sent.');
  expect(await agent.command('pause', 'cache', '--runs')).toContain('A run may change any server');
  expect((await agent.post('pauses/end', { only: 'runs' })).document).toMatchObject({ runsPaused: null });
  expect((await agent.post('pauses', { only: 'alerts' })).status).toBe(400);
  for (const wrong of [{}, { rule: 'x', for: 'never' }, { rule: 'x', until: '2030' }, { rule: ['x'] }])
    expect((await agent.post('silences', wrong)).status).toBe(400);
  expect((await agent.post('pauses', { group: 'elsewhere' })).status).toBe(400);
  expect((await agent.post('channels/test', { channel: 'file' })).document).toMatchObject({
    channels: [{ name: 'file', isAccepted: true }],
  });
  expect(readFileSync(join(folder, 'messages.jsonl'), 'utf8')).toContain('This is a test of Rediscue');
});
