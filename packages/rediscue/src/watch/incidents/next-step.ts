import { quoted } from '../../common/quoted.ts';
import type { CauseCode } from '../../diagnose/causes/catalogue.ts';
import type { RootCause } from '../../diagnose/report/contract.ts';
import { runbookCommand, withoutPassword } from '../../diagnose/report/run-command.ts';
import { firstFix } from '../../diagnose/report/same-cause.ts';
import { configuredName } from '../../facts/source-name.ts';
import type { Planned } from '../agent/plan.ts';
import { listed } from './say.ts';

type Cause = Pick<RootCause, 'remedies' | 'question'> & Partial<Pick<RootCause, 'target'>>;

/** What to do first, as one line: a runbook with its target where there is one. */
export function nextStep(cause: Cause, servers: readonly Planned[] = []): string | null {
  const remedy = firstFix(cause);
  if (remedy === undefined) return cause.question?.text ?? null;
  const { title, places, commands, runbook, given = {}, rights, needs } = remedy;
  const [place] = places;
  const where = place && `${place.file}${place.line === undefined ? '' : `:${place.line}`}`;
  const what = where === undefined || title.includes(where) ? title : `${title} (${where})`;
  const target = targetOf(servers, cause.target ?? null);
  if (runbook !== null) {
    const command = runbookCommand(runbook, given, target);
    return `${what.replace(/[.:]$/, '')}. Runbook${needs.includes('root') ? ', as root' : ''}: ${command}`;
  }
  // Unlike the fix's own commands, this one finds the password, and changes every server.
  if (rights !== undefined) {
    const words = [rights.user, ...rights.rules, ...(target === null ? [] : ['--target', target])];
    return `${what}: rediscue acl apply ${words.map(quoted).join(' ')}`;
  }
  const [command] = commands;
  return where === undefined && commands.length === 1 && command !== undefined ? command : what;
}

/** The sentences of a step, and the command at its end. */
export function partsOf(step: string): { text: string; command: string | null } {
  const [text = '', command = null] = step.split(/(?:\. Runbook)?: (?=rediscue |redis-cli )/);
  return { text, command };
}

/** The name under which a command finds the target in the project, with its password. */
export function targetOf(servers: readonly Planned[], name: string | null): string | null {
  const fact = servers.find(({ target }) => target.fact.name === name)?.target.fact;
  if (fact === undefined) return name;
  return configuredName(fact) ?? (fact.sources[0]?.kind === 'argument' ? withoutPassword(fact.name) : fact.name);
}

const top = 'See which commands and clients are behind it: rediscue top TARGET';
const keys = 'See what takes the memory: rediscue keys TARGET';
const logs = "Read why in the server's log: rediscue logs search";
const raise = 'Give it more memory. Runbook: rediscue run raise-memory-limit --target TARGET';

/** For each cause that an alert rule names. */
export const usualSteps: Partial<Record<CauseCode, string>> = {
  'app/endpoint-failing': 'Read the errors in the logs of the app and the server: rediscue logs search',
  'app/pool-exhausted': 'Enlarge the pool, or find the commands that hold its connections: rediscue top TARGET',
  'backup/stale': 'rediscue backup create TARGET',
  'backup/unverified': 'rediscue backup verify latest',
  'cluster/no-replica': 'Start the missing replica, or add one with `CLUSTER REPLICATE`',
  'cluster/slots-uncovered':
    'Start the missing node, or let its replica take over. Runbook: rediscue run promote-replica --target TARGET',
  'container/oom-killed': `Give the container or machine more memory, or lower \`maxmemory\`. ${keys}`,
  'latency/cpu-saturated': top,
  'latency/disk-sync': 'Stop other work on its disk, or move the append-only file to a faster one',
  'latency/fork': `Save less often, or keep less data. ${keys}`,
  'latency/slow-command': top,
  'memory/eviction-churn': raise,
  'memory/fragmentation': 'rediscue config plan activedefrag=yes --target TARGET',
  'memory/full-noeviction': raise,
  'memory/near-limit': keys,
  'memory/no-fork-headroom': `Stop other programs on the machine, or give it more memory. ${keys}`,
  'monitoring/no-receiver': "Read why in Alertmanager's log, and check the URL and key of that receiver",
  'monitoring/target-missing': 'Check that it is running, and that the machine of `rediscue watch` can reach it',
  'network/connection-limit': 'Restart the app that holds the most connections. See which one: rediscue top TARGET',
  'network/slow-path': `Check the network between the app and Redis. ${top}`,
  'persistence/disk-full': 'Free some space on that disk. Runbook: rediscue run free-disk-space --target TARGET',
  'persistence/fork-failed': logs,
  'persistence/writes-blocked': logs,
  'process/crashed': logs,
  'process/loading': 'Wait: a restart would begin the loading again. `INFO persistence` shows how far it is',
  'queue/backlog': 'Start more workers. See the queue: rediscue top TARGET',
  'queue/no-worker': 'Start the workers of this queue. See the queue: rediscue top TARGET',
  'queue/unacknowledged': 'Check that its consumers run and send XACK. See the queue: rediscue top TARGET',
  'replication/lagging': `Check the replica's processor and network. ${top}`,
  'replication/link-down': logs,
  'replication/not-enough-replicas':
    'Start the missing replicas, or accept writes without them. Runbook: rediscue run allow-writes --target TARGET',
  'replication/resync-loop': logs,
  'security/denied-attempts': 'Find the client in `ACL LOG`, and correct its credentials or its rights',
  'sentinel/no-replica-to-promote': 'Start the replica again, or add one',
  'sentinel/primary-down':
    'Start the primary again, or let a replica take over. Runbook: rediscue run promote-replica --target TARGET',
  'sentinel/quorum-unreachable': 'Start the Sentinels that are down',
  'sentinel/tilt': "Check the clock and the load of that Sentinel's machine. TILT ends after 30 quiet seconds",
  'tls/expires-soon': 'Renew the certificate. Redis loads it without a restart after `CONFIG SET tls-cert-file`',
};

/** What helps with a cause that an alert has named, while no diagnosis says more. Null if it has no usual step. */
export function usualStep(cause: string | null, servers: readonly Planned[]): string | null {
  const step = usualSteps[cause as CauseCode];
  return step === undefined ? null : withTarget(step, servers);
}

/** For a server that a client keeps too busy to answer. A restart would not help: the client comes back. */
export const stopClientStep = (servers: readonly Planned[]): string =>
  withTarget('Stop the app that sends this command. See whether it goes on: rediscue top TARGET', servers);

function withTarget(step: string, servers: readonly Planned[]): string {
  const target = targetOf(servers, servers[0]?.target.fact.name ?? null);
  // Without a server, the command takes the project's Redis.
  return step.replace(/( --target)? TARGET/, (_, flag = '') => (target ? `${flag} ${quoted(target)}` : ''));
}

interface Symptom {
  rule: string | null;
  host: string | null;
  affected: readonly string[];
  servers: readonly Planned[];
}

/** What to do about a symptom whose cause isn't known. The agent has already run a diagnosis. */
export function symptomStep({ rule, host, affected, servers }: Symptom): string {
  if (host !== null) return `Check that the machine ${host} is running, and the network and firewall on the way to it`;
  if (rule?.startsWith('budget-burns')) return 'See which outages took that time: rediscue incidents';
  const hit = servers.filter(({ subject }) => affected.includes(subject.instance));
  const withData = hit.filter(({ isSentinel }) => !isSentinel);
  const suspects = rule === 'unavailable' && withData.length > 0 ? withData : hit;
  const [first] = suspects;
  if (first === undefined) return `${logs} --since 1h`;
  const names = listed(suspects.map(({ subject }) => subject.instance));
  if (suspects.length === 1) return `Check that ${names} is running, and what it answers: ${redisCli(first, 'PING')}`;
  const question = redisCli(first, rule === 'unavailable' ? 'ROLE' : 'PING');
  return `Check that ${names} are running, and what each answers: ${question}`;
}

/** The command line that sends `command` to a server. It asks for the password. */
export function redisCli({ endpoint, target }: Planned, command: string): string {
  const address = endpoint.path === null ? ['-h', endpoint.host, '-p', String(endpoint.port)] : ['-s', endpoint.path];
  const { tls, password, username } = target.fact;
  const login = password.set ? [...(username ? ['--user', username] : []), '--askpass'] : [];
  return `${['redis-cli', ...address, ...(tls ? ['--tls'] : []), ...login].map(quoted).join(' ')} ${command}`;
}
