import { inSafeOrder } from '../../redis/eviction.ts';
import { type Command, parseConfig, parseInfo, parseSentinelPrimaries, type Reply, text } from '../../redis/index.ts';
import { executableOf } from '../processes/find.ts';
import { profiles } from '../profiles.ts';
import { isSentinel, type Member, primaryName, type Stack } from '../stack.ts';
import type { Edit } from './changes.ts';
import { type Directive, plainValues } from './directives.ts';
import { nodeConfiguration } from './node-configuration.ts';
import { ownedDirectives } from './owned.ts';
import type { Secrets } from './secrets.ts';
import { withTrialServer } from './trial.ts';
import { usersFile, withUsers } from './users.ts';

/** A setting in which a running member differs, and the command that corrects it. The command may hold a secret. */
export interface Deviation extends Edit {
  correction: Command;
}

interface Context {
  stack: Stack;
  secrets: Secrets;
  version: readonly number[];
}
type Ask = (command: Command) => Promise<Reply>;

/** CONFIG GET returns other values for these than were written. That the member answers proves them. */
const notReported = new Set(['dir', 'logfile', 'aclfile', 'unixsocket', 'unixsocketperm', 'daemonize']);

export interface ExpectedSetup {
  /** The directives that are the same for all nodes, with the names of this version. */
  directives: ReadonlyMap<string, string>;
  /** The file that the server program runs, which may be a script or a link. */
  executable: string | null;
  modules: readonly string[];
}

/** The settings that a server would have if it started now. */
export async function expectedOfNodes(
  { stack, secrets, version }: Context,
  signal: AbortSignal,
): Promise<ExpectedSetup> {
  const [first] = stack.nodes;
  if (first === undefined) return { directives: new Map(), executable: null, modules: [] };
  const shared = nodeConfiguration(first, { stack, secrets, version, data: '' }).filter(
    ([name]) => !ownedDirectives.has(name),
  );
  return withTrialServer(
    stack.server,
    shared,
    async ({ ask }) => {
      const said = parseConfig(await ask(['CONFIG', 'GET', '*']));
      const pid = Number(parseInfo(await ask(['INFO', 'server']))?.get('process_id'));
      // CONFIG GET does not know directives that only a file can hold, such as `loadmodule`.
      const directives = new Map(shared.flatMap(([name]) => (said?.has(name) ? [[name, said.get(name) ?? '']] : [])));
      return { directives, executable: executableOf(pid), modules: await modulesOf(ask) };
    },
    signal,
  );
}

async function modulesOf(ask: Ask): Promise<string[]> {
  const reply = await ask(['MODULE', 'LIST']);
  return Array.isArray(reply) ? reply.flatMap((fields) => (Array.isArray(fields) && text(fields[1])) || []) : [];
}

/** A member that still runs another program, or one that was replaced since, for example by an update. */
export function programDeviation({ name }: Member, pid: number, { executable }: ExpectedSetup): Deviation[] {
  const from = executableOf(pid);
  if (from === null || executable === null || from === executable) return [];
  return [{ member: name, isNew: false, what: 'server', from, to: executable, correction: [] }];
}

export async function nodeDeviations(
  node: Member,
  { directives, modules }: ExpectedSetup,
  { stack, secrets, version }: Context,
  ask: Ask,
): Promise<Deviation[]> {
  const live = parseConfig(await ask(['CONFIG', 'GET', '*']));
  if (live === undefined) return [];
  const own = nodeConfiguration(node, { stack, secrets, version, data: '' }).filter(
    ([name]) => ownedDirectives.has(name) && !notReported.has(name),
  );
  const wanted = [...directives, ...own.map((each: Directive) => [each[0], plainValues(each)] as const)];
  const loaded = stack.directives.loadmodule === undefined ? modules : await modulesOf(ask);
  // CONFIG SET refuses this one, so the node restarts.
  if (modules.some((name) => !loaded.includes(name))) wanted.push(['loadmodule', modules.join(' ')]);
  // Corrections are sent one at a time.
  return inSafeOrder(wanted, live).flatMap(([what, to]) => {
    const from = live.get(what) ?? null;
    return from === to
      ? []
      : [{ member: node.name, isNew: false, what, from, to, correction: ['CONFIG', 'SET', what, to] }];
  });
}

export async function sentinelDeviations(sentinel: Member, { profile, quorum }: Stack, ask: Ask): Promise<Deviation[]> {
  const live = parseSentinelPrimaries(await ask(['SENTINEL', 'MASTERS']))?.find(({ name }) => name === primaryName);
  if (live === undefined) return [];
  const { silentMs, failoverTimeoutMs } = profiles[profile];
  const wanted = [
    ['monitor', 'quorum', live.quorum, quorum],
    ['down-after-milliseconds', 'down-after-milliseconds', live.downAfterMs, silentMs],
    ['failover-timeout', 'failover-timeout', live.failoverTimeoutMs, failoverTimeoutMs],
  ] as const;
  return wanted
    .filter(([, , from, to]) => from !== to)
    .map(([line, option, from, to]) => ({
      member: sentinel.name,
      isNew: false,
      what: `sentinel ${line} ${primaryName}`,
      from: String(from),
      to: String(to),
      correction: ['SENTINEL', 'SET', primaryName, option, String(to)],
    }));
}

/** A node reads its certificate again when its path is set. A Sentinel has no such command. */
export const certificateDeviation = (member: string): Deviation => {
  const file = '../../tls/server.crt';
  const what = isSentinel(member) ? 'the certificate' : 'tls-cert-file';
  return {
    member,
    isNew: false,
    what,
    from: 'an older one',
    to: file,
    correction: ['CONFIG', 'SET', 'tls-cert-file', file],
  };
};

/** A user that is missing on a running member, or should not exist there. */
export async function userDeviations(
  member: Member,
  kind: 'node' | 'sentinel',
  { stack, secrets, version }: Context,
  ask: Ask,
): Promise<Deviation[]> {
  const reply = await ask(['ACL', 'LIST']);
  if (!Array.isArray(reply))
    return [
      { member: member.name, isNew: false, what: "the supervisor's credentials", from: null, to: null, correction: [] },
    ];
  const wanted = usersFile(kind, secrets, version, stack.topology);
  const right = withUsers(reply.map(text).join('\n'), wanted);
  return right.edits.map((edit) => {
    const line = right.text.split('\n').find((each) => each.startsWith(`${edit.what} `)) ?? '';
    const [, name, ...rules] = line.split(' ');
    return {
      ...edit,
      member: member.name,
      isNew: false,
      correction: ['ACL', 'SETUSER', name as string, 'reset', ...rules],
    };
  });
}
