import type { PlaceFact, PlaceLook } from '../../facts/index.ts';
import { originOf } from '../../redis/target/compose-origin.ts';
import type { Endpoint, Target } from '../../redis/target/types.ts';
import type { DeclaredTarget, ProjectModel } from '../sources/files/project/index.ts';
import type { ProbeContext } from '../sources/probes/context.ts';
import type { Consumers, SeenFrom } from '../sources/probes/machine.ts';

/**
 * The compose services that use a target. Null for a target that was typed: the environment of the containers shows
 * which ones use it.
 */
export function consumersOf(declared: DeclaredTarget | null, model: ProjectModel | null, root: string): Consumers {
  if (declared === null) return null;
  if (declared.container) return [{ id: declared.container.id }];
  return declared.consumers.flatMap(({ program: subject, variant }) => {
    const program = model?.programs.find((each) => each.subject === subject)?.program;
    if (program === undefined || program.format !== 'compose' || variant !== null) return [];
    return [{ service: program.name, project: originOf(program.group, root) }];
  });
}

/** The result of checking the server from this machine. */
interface OwnView {
  reaches: boolean;
  /** A connection came about. */
  connected: boolean;
  /** Address that it connected to. */
  address: string | null;
}

function seenHere({ subject }: Endpoint, { fact }: Target, context: ProbeContext): OwnView {
  const address = context.get('connect', subject, fact.name)?.used ?? null;
  return { reaches: context.get('speak', subject, fact.name)?.state === 'resp', connected: address !== null, address };
}

/**
 * Whether a container reaches the server. One that is connected to the same address as this machine does. Elsewhere the
 * first answer decides, unless it is only late.
 */
function reaches({ connect, speak, byHostsFile }: SeenFrom, isTls: boolean, here: OwnView | null): boolean {
  if (connect === null || connect.used === null) return false;
  if (here?.reaches && (here.address === connect.used || isTls)) return true;
  return speak?.state === 'resp' || (here?.reaches === true && !byHostsFile && speak?.state === 'silent');
}

/**
 * Records what the application's containers see. Where this machine sees something else, theirs counts. `isCompared`:
 * this machine tried too. Returns whether all of them reach a server; null where none could be asked.
 */
export function recordApplicationView(
  endpoint: Endpoint,
  target: Target,
  seen: readonly SeenFrom[],
  isCompared: boolean,
  context: ProbeContext,
  tick: number,
): boolean | null {
  if (seen.length === 0) return null;
  const here = isCompared ? seenHere(endpoint, target, context) : null;
  const looks = seen.map((one): PlaceLook => ({ ...one, reaches: reaches(one, target.fact.tls, here) }));
  const cutOff = looks.find((one) => !one.reaches);
  const difference = differenceOf(endpoint, target, cutOff !== undefined, here);
  context.record('place', endpoint.subject, target.fact.name, { looks, difference }, tick);
  const [first] = looks;
  const counts = difference === 'none' ? undefined : (cutOff ?? first);
  if (counts !== undefined) recordAsSeen(endpoint, target, counts, context, tick);
  return cutOff === undefined;
}

function differenceOf(
  { via }: Endpoint,
  { fact }: Target,
  isCutOff: boolean,
  here: OwnView | null,
): PlaceFact['difference'] {
  if (here === null) return 'not-compared';
  if (isCutOff) {
    if (here.reaches) return 'only-this-machine';
    // Both fail. This machine used another address than the containers, so its failure says less about the server.
    return via === undefined && !here.connected ? 'only-this-machine' : 'none';
  }
  // Once connected, this machine sees more: the certificate, and whether the credentials work. A published port may
  // lead to another server.
  const isOther = via?.by === 'published-port' && !fact.tls;
  return !here.reaches && (!here.connected || isOther) ? 'only-the-application' : 'none';
}

/**
 * The stages of the connection, as the application sees them: the last of several facts counts. No credentials were
 * sent from there.
 */
function recordAsSeen(
  { subject, path }: Endpoint,
  { fact, credentials }: Target,
  { from, resolve, connect, speak, reaches: isReached }: PlaceLook,
  context: ProbeContext,
  tick: number,
): void {
  if (path === null) context.record('resolve', subject, fact.name, { ...resolve, from }, tick);
  if (connect !== null) context.record('connect', subject, fact.name, { ...connect, from }, tick);
  if (speak !== null) context.record('speak', subject, fact.name, { ...speak, from }, tick);
  if (!isReached || speak === null) return;
  const isOpen = speak.error !== 'NOAUTH' && speak.error !== 'DENIED';
  const given = credentials.password !== null;
  const withoutLogin = isOpen ? 'not-needed' : 'missing';
  const outcome = given ? 'not-judged' : withoutLogin;
  if (speak.state === 'resp' && speak.error !== 'DENIED')
    context.record(
      'auth',
      subject,
      fact.name,
      { openWithoutLogin: isOpen, tries: [], outcome, acceptsAnything: false, userSeen: null },
      tick,
    );
  if (given)
    context.skip(
      { what: `the password for ${fact.name}, as ${from} would use it`, target: fact.name },
      'only the application can reach that server, and Rediscue sends no password from there',
    );
}
