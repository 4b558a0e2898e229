import { type Bench, bench } from './bench.ts';
import { ruleNames } from './watch/rules/names.ts';

const flags = <Name extends string>(names: readonly Name[], about: string) =>
  Object.fromEntries(names.map((name) => [name, { default: false, about }])) as Record<
    Name,
    { default: false; about: string }
  >;

const alternating = { runs: { default: 9, about: 'runs of each command, in turns' } };

/** Each benchmark is loaded only when it runs. */
export const benches: Readonly<Record<string, Bench>> = {
  'start-up': bench('time of `--version`, `--help` and a healthy `diagnose`', async () =>
    (await import('./start-up.ts')).startUp(),
  ),
  'server-cost': bench('what `diagnose` costs a healthy server and its clients', async () =>
    (await import('./server-cost.ts')).serverCost(),
  ),
  top: bench(
    "a saturated server's throughput under `top` and under MONITOR, the first screen, and memory",
    async (values) => (await import('./top.ts')).topBench(values),
    {
      rounds: { default: 2, about: 'rounds of throughput' },
      clients: { default: 10_000, about: 'connected clients, for the memory' },
    },
  ),
  'dead-ends': bench('time until the reason for a fault is shown', async () =>
    (await import('./dead-ends.ts')).deadEnds(),
  ),
  'watched-app': bench(
    "an app's start under `diagnose -- COMMAND`, and the time from its failure to the report",
    async ({ runs }) => (await import('./watched-app.ts')).watchedApp(runs),
    alternating,
  ),
  overload: bench(
    'what `diagnose` says of a healthy server on an overloaded core',
    async (values) => (await import('./overload.ts')).overload(values),
    {
      runs: { default: 20, about: 'number of diagnoses' },
      busy: { default: 40, about: 'number of busy processes' },
      budget: { default: '10s', about: 'the budget of each diagnosis' },
    },
  ),
  ready: bench('what an app says about a fault, and when', async () => (await import('./ready.ts')).readyBench()),
  reading: bench('`audit` of a repository with 2,000 files', async () => (await import('./reading.ts')).reading()),
  sizes: bench('`audit` and `diagnose` of a project, and of larger ones', async () =>
    (await import('./sizes.ts')).sizes(),
  ),
  keys: bench(
    '`rediscue keys` on a million keys',
    async ({ runs }) => (await import('./keys.ts')).keysBench(runs),
    alternating,
  ),
  'change-keys': bench(
    'work on keys by size and distance, beside a plain loop',
    async ({ runs }) => (await import('./change-keys.ts')).changeKeys(runs),
    alternating,
  ),
  restart: bench(
    "how long an app can't write during a restart with a million keys",
    async ({ runs, other }) => (await import('./restart.ts')).restart(runs, other),
    { ...alternating, other: { default: '', about: 'the program of another release, to compare with' } },
  ),
  restore: bench(
    'how long writers wait during a restore of a million keys',
    async ({ runs }) => (await import('./restore.ts')).restore(runs),
    alternating,
  ),
  snapshots: bench('reading a snapshot of a million keys', async () => (await import('./snapshots.ts')).snapshots()),
  backup: bench(
    '`backup create` of a million keys',
    async ({ runs }) => (await import('./backup.ts')).backup(runs),
    alternating,
  ),
  archive: bench('a server at full write load with an archive', async () => (await import('./archive.ts')).archive()),
  'archive-loss': bench(
    'what a restore lacks after a server is killed under load',
    async (values) => (await import('./archive-loss.ts')).archiveLoss(values),
    {
      runs: { default: 20, about: 'number of kills' },
      shards: { default: 1, about: 'with more than one, the server is a cluster' },
      seed: { default: 1, about: 'the same seed makes the same choices' },
      'with-archive': { default: false, about: 'kill the archive, too' },
    },
  ),
  'first-write': bench('`rediscue up`, cold: time until the first write', async () =>
    (await import('./first-write.ts')).firstWrite(),
  ),
  watch: bench('a scrape of the agent, and the p99 of a watched server', async () =>
    (await import('./watch/index.ts')).watch(),
  ),
  'watch-rules': bench(
    'alert rules that need a slow machine or a real application: each must fire',
    async (values) => (await import('./watch/rules/index.ts')).watchRules(ruleNames.filter((name) => values[name])),
    flags(ruleNames, 'only this rule, and others that are named'),
  ),
  'watch-faults': bench(
    'the messages for twenty real faults of a group with Sentinels and a BullMQ app',
    async ({ only }) => (await import('./watch/pager.ts')).watchFaults(only),
    {
      only: {
        default: '',
        about: 'the faults that are made',
        choices: async () => Object.keys((await import('../packages/rediscue/test/watch/pager/faults.ts')).faults),
      },
    },
  ),
  'watch-busy-machine': bench(
    'the messages about a healthy group on an overloaded machine',
    async ({ minutes, processes }) => (await import('./watch/pager.ts')).watchBusyMachine(minutes, processes),
    {
      minutes: { default: 10, about: 'how long it watches' },
      processes: { default: 40, about: 'number of busy processes' },
    },
  ),
  'watch-weeks': bench(
    'the agent in two simulated weeks with faults',
    async ({ messages }) => (await import('./watch/weeks/index.ts')).watchWeeks(messages),
    { messages: { default: false, about: 'print all messages' } },
  ),
  'watch-latency': bench("p99 of a server's clients with `rediscue watch`", async () =>
    (await import('./watch/latency.ts')).watchLatency(),
  ),
  'watch-memory': bench(
    'memory of the agent, while two pages of the dashboard are open',
    async ({ minutes }) => (await import('./watch/memory.ts')).watchMemory(minutes),
    { minutes: { default: 10, about: 'how long it measures' } },
  ),
  'watch-fleet': bench(
    'many targets on 50 servers and one core',
    async ({ targets, pictures }) => (await import('./watch/fleet.ts')).watchFleet(targets, pictures),
    {
      targets: { default: 1000, about: 'number of targets' },
      pictures: { default: '', about: 'folder in which to save what the dashboard shows' },
    },
  ),
  dashboard: bench('100,000 points in the charts of the dashboard', async () =>
    (await import('./dashboard.ts')).dashboard(),
  ),
  proxy: bench(
    'writes per second with `REDIS_URL`, and how long such a client waits',
    async ({ runs }) => (await import('./proxy/index.ts')).proxy(runs),
    { runs: { default: 20, about: 'failures of each kind' } },
  ),
  failover: bench(
    "how long clients can't write when the primary fails, and what they lose",
    async (values) => (await import('./failover/index.ts')).failover(values),
    {
      runs: { default: 3, about: 'trials of each kind' },
      subject: {
        default: '',
        about: 'what is tried',
        choices: async () => Object.keys((await import('./failover/subjects/index.ts')).subjects),
      },
      fault: {
        default: '',
        about: 'what happens to the primary',
        choices: async () => Object.keys((await import('./failover/faults.ts')).faults),
      },
      record: { default: '', about: 'file in which the results of several runs add up' },
    },
  ),
  client: bench(
    'calls per second with `protect` and metrics',
    async ({ rounds, only }) => (await import('./client/index.ts')).clientBench(rounds, only),
    {
      rounds: { default: 40, about: 'turns of each client' },
      only: {
        default: '',
        about: 'the clients that are compared',
        choices: async () => Object.keys((await import('./client/variants.ts')).variants),
      },
    },
  ),
};
