import type { ConnectionSettings, ServerAddress } from '../clients/adapter.ts';
import { faultWith } from '../faults/causes.ts';
import { Attempt, type Limits, ProbeFailure, type StepTime } from './attempt.ts';
import { subjectOf } from './explain.ts';
import { ReplyError } from './reply.ts';
import { Session } from './session.ts';
import { isOwnKeyRefused, isScriptRefused, testCommand, writeWithoutKey } from './test-command.ts';

/**
 * Goes through all steps on a connection of its own, as the client would: so a client that hangs is explained, too.
 * Rejects with `ProbeFailure`.
 */
export async function probe(
  settings: ConnectionSettings,
  limits: Limits,
  isWriting: boolean,
): Promise<readonly StepTime[]> {
  // Only the client's own command can show something then.
  if (settings.servers.length === 0) return [];
  if (settings.kind === 'sentinel') return probePrimary(settings, limits, isWriting);
  const { servers, database } = settings;
  const session = await first(servers.map((one) => Session.enter(one, settings.entry(one), database, limits)));
  const moved = await tryOut(session, settings, isWriting);
  if (settings.kind === 'server') return session.done();
  session.close();
  // One node has the key of the test. The client would go there, perhaps with other credentials.
  const node = settings.mapped(moved ?? session.server);
  const owner = await Session.enter(node, settings.named?.(node) ?? settings, 0, limits);
  await tryOut(owner, settings, isWriting);
  return owner.done();
}

/** Does what the application does. In a cluster, another node may have the key: returns its address. */
async function tryOut(
  session: Session,
  { kind, hasKey }: ConnectionSettings,
  isWriting: boolean,
): Promise<ServerAddress | null> {
  const allowed = kind === 'cluster' ? new RegExp(`^MOVED|${isOwnKeyRefused.source}`) : isOwnKeyRefused;
  const reply = await session.send(isWriting ? 'write' : 'ping', testCommand(isWriting, hasKey), allowed);
  if (!(reply instanceof ReplyError)) return null;
  if (isOwnKeyRefused.test(reply.message)) {
    await session.send('write', writeWithoutKey, isScriptRefused);
    // Nothing was written.
    session.renameStep('ping');
    return null;
  }
  const [, host, port] = /^MOVED \d+ (.*):(\d+)$/.exec(reply.message) ?? [];
  return port === undefined ? null : { host: host || session.server.host, port: Number(port) };
}

async function probePrimary(
  settings: ConnectionSettings,
  limits: Limits,
  isWriting: boolean,
): Promise<readonly StepTime[]> {
  // Asking the Sentinels is part of finding the address.
  const attempt = new Attempt(limits);
  const sentinel = await first(settings.servers.map((one) => Session.enter(one, settings.entry(one), 0, limits)));
  const { primaryName = 'mymaster' } = settings;
  const address = await sentinel.send('resolve', ['SENTINEL', 'get-master-addr-by-name', primaryName]);
  if (!Array.isArray(address)) {
    sentinel.close();
    throw sentinel.failure('sentinel/unknown-primary-name');
  }
  // A restricted user may not ask this.
  const state = await sentinel.send('resolve', ['SENTINEL', 'MASTER', primaryName], /./);
  sentinel.close();
  const primary = settings.mapped({ host: String(address[0]), port: Number(address[1]) });
  try {
    const session = await Session.enter(primary, settings, settings.database, attempt);
    await tryOut(session, settings, isWriting);
    return session.done();
  } catch (error) {
    if (!(error instanceof ProbeFailure) || error.fault.meaning !== 'away') throw error;
    const isDown = Array.isArray(state) && /down/.test(String(state[state.indexOf('flags') + 1]));
    const code = isDown ? 'sentinel/primary-down' : 'sentinel/unreachable-announcement';
    throw new ProbeFailure(faultWith(code, error.fault.step, subjectOf(primary)), error.steps);
  }
}

/** The first session that is open. If all fail, a wrong setting says more than a server that is away. */
async function first(sessions: readonly Promise<Session>[]): Promise<Session> {
  try {
    const opened = await Promise.any(sessions);
    for (const session of sessions)
      session.then(
        (other) => other !== opened && other.close(),
        () => undefined,
      );
    return opened;
  } catch (error) {
    const { errors } = error as { errors: ProbeFailure[] };
    throw errors.find(({ fault }) => fault.meaning === 'settings') ?? errors[0];
  }
}
