import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { can, type Engine, eventually, startEngine, World } from '../../../../../../testbed/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { doAndUndo, type Trial, targetAt } from '../../engine/crashes.fixture.ts';
import { EngineClient } from '../../runners/containers/engine-client.ts';
import { replaceContainer } from './replace-container.ts';
import { putBack } from './swap.ts';

const world = new World();
let engine: Engine;
beforeAll(async () => {
  if (can('containers')) engine = await startEngine(world);
});
afterAll(() => world.end());
afterEach(() => void vi.restoreAllMocks());

const cli = (...words: string[]): Promise<string> => engine.inside('shop', ['redis-cli', ...words]);
const untilReady = (): Promise<unknown> => eventually('it answers', async () => (await cli('PING')) === 'PONG');
const containers = (): Promise<string> =>
  engine.podman('ps', '--all', '--no-trunc', '--format', '{{.Names}} {{.ID}} {{.State}}');
const nothing = async (): Promise<void> => undefined;

/** A server with a key that it hasn't saved yet, and the run that publishes its port. */
async function shop(options: readonly string[] = []): Promise<Trial> {
  await engine.remove('--all');
  await engine.run('shop', ['--volume=/data', ...options], ['--dir', '/data']);
  await untilReady();
  await cli('SET', 'order', 'old');
  const id = await engine.podman('inspect', '--format', '{{.Id}}', 'shop');
  const publish = [{ hostAddress: '127.0.0.1', hostPort: 6399, containerPort: 6379 }];
  const same = { isOpened: false, volume: null, canLogIn: false, compose: null, loadsLog: null };
  const operation = replaceContainer({
    engine: engine.host,
    id,
    name: 'shop',
    server: null,
    how: '',
    publish,
    ...same,
  });
  return { target: targetAt('redis://127.0.0.1:6379'), operations: [operation] };
}

const { send } = EngineClient.prototype;

/** The engine refuses the first such request. With `exits`, it creates a container whose server exits at once. */
function failAt(step: RegExp, exits: boolean): void {
  let hasFailed = false;
  vi.spyOn(EngineClient.prototype, 'send').mockImplementation(async function (
    this: EngineClient,
    method,
    path,
    body,
    isDone,
  ) {
    if (hasFailed || !step.test(path)) return send.call(this, method, path, body, isDone);
    hasFailed = true;
    if (exits) return send.call(this, method, path, { ...body, Cmd: ['--no-such-setting', '1'] });
    throw runErrors.failed({ program: 'the container engine', why: 'it is out of order' });
  });
}

const steps: [string, RegExp, boolean][] = [
  ['stop', /\/stop/, false],
  ['rename', /\/rename/, false],
  ['create', /\/create\?name=shop$/, false],
  ['start', /\/start$/, false],
  ['server', /\/create\?name=shop$/, true],
];

async function expectRunning(before: string, order: string): Promise<void> {
  await untilReady();
  const withoutTime = (list: string): string => list.replace(/ Up .*/gi, ' running');
  expect([withoutTime(await containers()), await cli('GET', 'order')]).toEqual([withoutTime(before), order]);
}

test.skipIf(!can('containers')).each([['trial', /\/create/, false], ['commit', /^\/commit/, false], ...steps])(
  'if the %s fails in a replacement, the old container runs again',
  async (_, step, exits) => {
    const trial = await shop(['--restart=unless-stopped']);
    const before = await containers();
    failAt(step, exits);
    await expect(doAndUndo(trial, nothing, nothing)).rejects.toThrow(/it stopped: .*(out of order|exited at once)/);
    await expectRunning(before, 'old');
  },
);

test.skipIf(!can('containers'))('a successor that runs again after its stop is removed all the same', async () => {
  await shop();
  const [before, id] = [await containers(), await engine.podman('inspect', '--format', '{{.Id}}', 'shop')];
  await engine.podman('stop', 'shop');
  await engine.podman('rename', 'shop', 'shop-before');
  await engine.run('shop', [], []);
  let isFirst = true;
  // As between two starts of a restart loop, the first stop has nothing to do.
  vi.spyOn(EngineClient.prototype, 'send').mockImplementation(async function (this: EngineClient, ...request) {
    if (!isFirst || !request[1].includes('/stop')) return send.apply(this, request);
    isFirst = false;
  });
  await putBack(await EngineClient.open(engine.host, AbortSignal.timeout(120_000)), id, 'shop', true);
  await expectRunning(before, 'old');
});

test.skipIf(!can('containers'))("the old container isn't started while its successor can't be stopped", async () => {
  await shop();
  const id = await engine.podman('inspect', '--format', '{{.Id}}', 'shop');
  await engine.podman('stop', 'shop');
  await engine.podman('rename', 'shop', 'shop-before');
  await engine.run('shop', [], []);
  vi.spyOn(EngineClient.prototype, 'send').mockImplementation(async function (this: EngineClient, ...request) {
    return request[1].includes('/stop') ? null : send.apply(this, request);
  });
  const client = await EngineClient.open(engine.host, AbortSignal.timeout(120_000));
  await expect(putBack(client, id, 'shop', true)).rejects.toThrow();
  expect(await engine.podman('ps', '--format', '{{.Names}}')).toBe('shop');
});

test.skipIf(!can('containers')).each(steps.slice(0, 3))(
  'after Ctrl-C at the %s of a replacement, the old container runs again',
  async (_, step) => {
    const [trial, interrupt] = [await shop(), new AbortController()];
    const before = await containers();
    vi.spyOn(EngineClient.prototype, 'send').mockImplementation(function (this: EngineClient, ...request) {
      const answer = send.apply(this, request);
      if (step.test(request[1])) interrupt.abort();
      return answer;
    });
    await expect(doAndUndo({ ...trial, signal: interrupt.signal }, nothing, nothing)).rejects.toThrow();
    await expectRunning(before, 'old');
  },
);

test.skipIf(!can('containers')).each(steps)(
  'if the %s fails in an undo, the new container runs again',
  async (_, step, exits) => {
    let before = '';
    const afterChange = async (): Promise<void> => {
      await untilReady();
      await cli('SET', 'order', 'new');
      before = await containers();
      failAt(step, exits);
    };
    await expect(doAndUndo(await shop(), afterChange, nothing)).rejects.toThrow(
      /(out of order|exited at once).* stays/,
    );
    await expectRunning(before, 'new');
  },
);

test
  .skipIf(!can('containers'))
  .each([
    [['--cpus=1', '--device=/dev/null:/dev/other']],
    [['--memory=128m', '--memory-swap=192m', '--cpu-period=50000', '--cpu-quota=25000']],
  ])('Podman takes the settings of a container with %j', async (options) => {
  const trial = await shop(options);
  const format = '{{with .HostConfig}}{{.CpuQuota}} {{.CpuPeriod}} {{.Memory}} {{.MemorySwap}} {{.Devices}}{{end}}';
  const limits = (): Promise<string> => engine.podman('inspect', '--format', format, 'shop');
  const before = await limits();
  const isSame = async (): Promise<void> => expect(await limits()).toBe(before);
  await doAndUndo(trial, isSame, isSame);
});
