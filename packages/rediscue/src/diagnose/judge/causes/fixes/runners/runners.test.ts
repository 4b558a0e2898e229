// What every runner has to do. A new one is a new row.
import { describe, expect, test } from 'vitest';
import type { EndpointExample } from '../../example-facts.ts';
import { compose } from '../../examples/compose.ts';
import { containers, exampleContainer, serverProcess } from '../../examples/parts.ts';
import { configFileOf, deadServer } from '../../examples/servers.ts';
import { debianUnit, failedUnit } from '../../examples/units.ts';
import { fix } from '../steps.ts';
import { changeAndStart, changeSettings, runnerOf } from './index.ts';
import type { Runner } from './runner.ts';
import { finished, inPod, kubectl, type Setting, serverWith } from './runners.fixture.ts';

interface Row extends Setting {
  kind: Runner['kind'];
  running: EndpointExample;
  stopped: EndpointExample;
  start: string[];
  restart: string[];
  /** In the title or the commands of a change of `maxmemory-samples`: what makes it last. */
  lasts: string;
  /** In the commands for a memory limit of 256 MiB. Without it, the runner has no such limit. */
  limits?: string;
}

const withFile = (file: string) => ({ configFile: { ...configFileOf(), file } });
const inContainer = (state: 'running' | 'exited', service: string | null) => ({
  containers: containers(exampleContainer({ state, service })),
});
const ofStack = withFile('/srv/shop/.rediscue/node-1/redis.conf');

const rows: Row[] = [
  {
    kind: 'process',
    running: { process: serverProcess(), ...withFile('/srv/app/redis.conf') },
    stopped: {
      ...withFile('/srv/app/redis.conf'),
      target: {
        username: null,
        password: { set: false },
        sources: [{ kind: 'environment', name: 'REDIS_URL', place: null }],
      },
    },
    start: ['redis-server /srv/app/redis.conf --daemonize yes'],
    restart: [],
    lasts: 'CONFIG REWRITE',
  },
  {
    kind: 'unit',
    running: { unit: debianUnit({ command: ['/usr/bin/redis-server', '--maxmemory-samples', '5'] }) },
    stopped: { unit: failedUnit({ exitCode: 1 }) },
    start: ['systemctl reset-failed redis-server.service', 'systemctl start redis-server.service'],
    restart: ['systemctl restart redis-server.service'],
    lasts: 'systemctl daemon-reload',
    limits: 'MemoryMax=256M',
  },
  {
    kind: 'homebrew',
    subject: '127.0.0.1:6379',
    platform: 'darwin',
    running: { info: { value: { executable: '/opt/homebrew/opt/redis/bin/redis-server' } } },
    stopped: withFile('/opt/homebrew/etc/redis.conf'),
    start: ['brew services start redis'],
    restart: ['brew services restart redis'],
    lasts: 'CONFIG REWRITE',
  },
  {
    kind: 'container',
    running: { ...inContainer('running', null), info: { value: { config_file: '' } } },
    stopped: inContainer('exited', null),
    start: ['docker start shop-redis-1'],
    restart: ['docker restart shop-redis-1'],
    lasts: 'add `maxmemory-samples 7` to the command that starts the server',
    limits: 'docker update --memory 256m',
  },
  {
    kind: 'compose',
    files: compose({ redis: '' }),
    running: inContainer('running', 'redis'),
    stopped: inContainer('exited', 'redis'),
    start: ['docker start shop-redis-1'],
    restart: ['docker restart shop-redis-1'],
    lasts: 'rediscue run recreate-container',
    limits: 'docker update --memory 256m',
  },
  {
    kind: 'pod',
    running: inPod(),
    stopped: inPod({}, { state: 'restarting' }),
    start: [`${kubectl} rollout restart statefulset/redis`, `${kubectl} delete pod --ignore-not-found redis-0`],
    restart: [`${kubectl} rollout restart statefulset/redis`],
    lasts: `${kubectl} patch statefulset/redis`,
    limits: '--limits=memory=256Mi',
  },
  {
    kind: 'stack',
    running: { ...ofStack, info: { value: { config_file: ofStack.configFile.file } } },
    stopped: ofStack,
    start: ['rediscue up --detach'],
    restart: [],
    lasts: '`maxmemory-samples: 7` to `stack.directives`',
  },
  {
    kind: 'provider',
    subject: 'c.abc123.ng.0001.use1.cache.amazonaws.com:6379',
    running: {},
    stopped: {},
    start: [],
    restart: [],
    lasts: 'ParameterName=maxmemory-samples,ParameterValue=7',
  },
];

describe.each(rows)('$kind', (row) => {
  const running = () => serverWith(row.running, row);
  const stopped = () => serverWith({ ...deadServer, ...row.stopped }, row);
  const change = async () => {
    const at = await running();
    return finished(at, ...changeSettings(at, { 'maxmemory-samples': '7' }, { title: 'Sample more keys' }));
  };

  test('is recognized, whether its server runs or not', async () => {
    expect([runnerOf(await running()).kind, runnerOf(await stopped()).kind]).toEqual([row.kind, row.kind]);
  });

  test('starts a stopped server, and deletes nothing', async () => {
    const at = await stopped();
    const { commands, risk } = finished(at, fix('Start it', runnerOf(at).start));
    expect(commands).toEqual(row.start);
    expect(risk).not.toBe('destructive');
  });

  test('restarts a running server once, however often a cause asks for it', async () => {
    const at = await running();
    const { restart } = runnerOf(at);
    expect(finished(at, fix('Restart it', [restart, restart])).commands).toEqual(row.restart);
  });

  test('changes a setting where it lasts', async () => {
    const { title, commands } = await change();
    expect([title, ...commands].join('\n')).toContain(row.lasts);
    expect(title).toMatch(/^Sample more keys/);
  });

  test('sets a memory limit if it has one', async () => {
    const at = await running();
    const steps = runnerOf(at).limitMemory(256);
    if (row.limits === undefined) expect(steps).toEqual([]);
    else expect(finished(at, fix('Limit it', steps)).commands.join('\n')).toContain(row.limits);
  });

  test.runIf(row.limits)('sends a stopped server no command before its start', async () => {
    const at = await stopped();
    const { steps } = changeAndStart(at, { maxmemory: '48mb' }, { title: 'Limit it' });
    expect(steps[0]?.do).toMatch(/run|edit/);
  });

  test('needs at most three commands for that, and none twice', async () => {
    const { commands, risk } = await change();
    expect(commands).toEqual([...new Set(commands)].slice(0, 3));
    expect(risk).not.toBe('destructive');
  });
});
