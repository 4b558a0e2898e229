import { commandFor, projectsRedis } from '../../common/printed-command.ts';
import { quoted } from '../../common/quoted.ts';
import type { CauseCode } from '../../diagnose/causes/catalogue.ts';
import type { RootCause } from '../../diagnose/report/contract.ts';
import { runbookCommand, withoutPassword } from '../../diagnose/report/run-command.ts';
import { firstFix } from '../../diagnose/report/same-cause.ts';
import { configuredName } from '../../facts/source-name.ts';
import type { PlannedServer } from '../agent/plan.ts';
import { listed } from './rule-sentence.ts';
import { advice, commandStep, runbookStep, type Step } from './step.ts';

type Cause = Pick<RootCause, 'remedies' | 'question'> & Partial<Pick<RootCause, 'target'>>;

/** The first step: a runbook with its target, if there is one. */
export function nextStep(cause: Cause, servers: readonly PlannedServer[] = []): Step | null {
  const remedy = firstFix(cause);
  if (remedy === undefined) return cause.question ? advice(cause.question.text) : null;
  const { title, places, commands, runbook, given = {}, rights, needs } = remedy;
  const [place] = places;
  const where = place && `${place.file}${place.line === undefined ? '' : `:${place.line}`}`;
  const what = where === undefined || title.includes(where) ? title : `${title} (${where})`;
  const target = targetOf(servers, cause.target ?? null);
  if (runbook !== null) {
    const command = runbookCommand(runbook, given, target);
    const text = what.replace(/[.:]$/, '');
    return needs.includes('root') ? advice(`${text}. Runbook, as root`, command) : runbookStep(text, command);
  }
  // Unlike the fix's own commands, this one finds the password, and changes every server.
  if (rights !== undefined) {
    const command = `rediscue acl apply ${[rights.user, ...rights.rules].map(quoted).join(' ')}`;
    return advice(what, commandFor(command, { ...projectsRedis, target }));
  }
  const [command] = commands;
  if (where !== undefined || commands.length > 1 || command === undefined) return advice(what);
  // Its title has the warning.
  return remedy.risk === 'destructive' ? advice(what.replace(/[.:]$/, ''), command) : commandStep(command);
}

/** The name under which a command finds the target in the project, with its password. */
export function targetOf(servers: readonly PlannedServer[], name: string | null): string | null {
  const fact = servers.find(({ target }) => target.fact.name === name)?.target.fact;
  if (fact === undefined) return name;
  return configuredName(fact) ?? (fact.sources[0]?.kind === 'argument' ? withoutPassword(fact.name) : fact.name);
}

const top = 'rediscue top';
const logs = advice("Read why in the server's log", 'rediscue logs search');
const traffic = (first = ''): Step => advice(`${first}See which commands and clients are behind it`, top);
const keys = (first = ''): Step => advice(`${first}See what takes the memory`, 'rediscue keys');
const byRunbook = (text: string, name: string): Step => runbookStep(text, `rediscue run ${name}`);
const raise = byRunbook('Give it more memory', 'raise-memory-limit');

/** For each cause that an alert rule names. */
export const usualSteps: Partial<Record<CauseCode, Step>> = {
  'app/endpoint-failing': advice('Read the errors in the logs of the app and the server', 'rediscue logs search'),
  'app/pool-exhausted': advice('Enlarge the pool, or find the commands that hold its connections', top),
  'backup/stale': commandStep('rediscue backup create'),
  'backup/unverified': commandStep('rediscue backup verify latest'),
  'cluster/no-replica': advice('Start the missing replica, or add one with `CLUSTER REPLICATE`'),
  'cluster/slots-uncovered': byRunbook('Start the missing node, or let its replica take over', 'promote-replica'),
  'container/oom-killed': keys('Give the container or machine more memory, or lower `maxmemory`. '),
  'latency/cpu-saturated': traffic(),
  'latency/disk-sync': advice('Stop other work on its disk, or move the append-only file to a faster one'),
  'latency/fork': keys('Save less often, or keep less data. '),
  'latency/slow-command': traffic(),
  'memory/eviction-churn': raise,
  'memory/fragmentation': commandStep('rediscue config plan activedefrag=yes'),
  'memory/full-noeviction': raise,
  'memory/near-limit': keys(),
  'memory/no-fork-headroom': keys('Stop other programs on the machine, or give it more memory. '),
  'monitoring/no-receiver': advice("Read why in Alertmanager's log, and check the URL and key of that receiver"),
  'monitoring/target-missing': advice(
    'Check that it is running, and that the machine of `rediscue watch` can reach it',
  ),
  'network/connection-limit': advice('Restart the app that holds the most connections. See which one', top),
  'network/slow-path': traffic('Check the network between the app and Redis. '),
  'persistence/disk-full': byRunbook('Free some space on that disk', 'free-disk-space'),
  'persistence/fork-failed': logs,
  'persistence/writes-blocked': logs,
  'process/crashed': logs,
  'process/loading': advice('Wait: a restart would begin the loading again. `INFO persistence` shows how far it is'),
  'queue/backlog': advice('Start more workers. See the queue', top),
  'queue/no-worker': advice('Start the workers of this queue. See the queue', top),
  'queue/unacknowledged': advice('Check that its consumers run and send XACK. See the queue', top),
  'replication/lagging': traffic("Check the replica's processor and network. "),
  'replication/link-down': logs,
  'replication/not-enough-replicas': byRunbook(
    'Start the missing replicas, or accept writes without them',
    'allow-writes',
  ),
  'replication/resync-loop': logs,
  'security/denied-attempts': advice('Find the client in `ACL LOG`, and correct its credentials or its rights'),
  'sentinel/no-replica-to-promote': advice('Start the replica again, or add one'),
  'sentinel/primary-down': byRunbook('Start the primary again, or let a replica take over', 'promote-replica'),
  'sentinel/quorum-unreachable': advice('Start the Sentinels that are down'),
  'sentinel/tilt': advice("Check the clock and the load of that Sentinel's machine. TILT ends after 30 quiet seconds"),
  'tls/expires-soon': advice(
    'Renew the certificate. Redis loads it without a restart after `CONFIG SET tls-cert-file`',
  ),
};

/** The usual step for a cause that an alert names, until a diagnosis knows more. Null if it has none. */
export function usualStep(cause: string | null, servers: readonly PlannedServer[]): Step | null {
  const step = usualSteps[cause as CauseCode];
  return step === undefined ? null : withTarget(step, servers);
}

/** For a server that a client keeps too busy to answer. A restart would not help: the client comes back. */
export const stopClientStep = (servers: readonly PlannedServer[]): Step =>
  withTarget(advice('Stop the app that sends this command. See whether it goes on', top), servers);

function withTarget(step: Step, servers: readonly PlannedServer[]): Step {
  const target = targetOf(servers, servers[0]?.target.fact.name ?? null);
  return { ...step, command: step.command && commandFor(step.command, { ...projectsRedis, target }) };
}

interface Symptom {
  rule: string | null;
  host: string | null;
  affected: readonly string[];
  servers: readonly PlannedServer[];
}

/** The step for a symptom with an unknown cause. The agent has already run a diagnosis. */
export function symptomStep({ rule, host, affected, servers }: Symptom): Step {
  if (host !== null)
    return advice(`Check that the machine ${host} is running, and the network and firewall on the way to it`);
  if (rule?.startsWith('budget-burns')) return advice('See which outages took that time', 'rediscue incidents');
  const hit = servers.filter(({ subject }) => affected.includes(subject.instance));
  const withData = hit.filter(({ isSentinel }) => !isSentinel);
  const suspects = rule === 'unavailable' && withData.length > 0 ? withData : hit;
  const [first] = suspects;
  if (first === undefined) return { ...logs, command: `${logs.command} --since 1h` };
  const names = listed(suspects.map(({ subject }) => subject.instance));
  if (suspects.length === 1)
    return advice(`Check that ${names} is running, and what it answers`, redisCli(first, 'PING'));
  const question = redisCli(first, rule === 'unavailable' ? 'ROLE' : 'PING');
  return advice(`Check that ${names} are running, and what each answers`, question);
}

/** The command line that sends `command` to a server. It asks for the password. */
export function redisCli({ endpoint, target }: PlannedServer, command: string): string {
  const address = endpoint.path === null ? ['-h', endpoint.host, '-p', String(endpoint.port)] : ['-s', endpoint.path];
  const { tls, password, username } = target.fact;
  const login = password.set ? [...(username ? ['--user', username] : []), '--askpass'] : [];
  return `${['redis-cli', ...address, ...(tls ? ['--tls'] : []), ...login].map(quoted).join(' ')} ${command}`;
}
