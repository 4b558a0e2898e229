import { stopwatch } from '../../../../common/time/own-time.ts';
import { accessPart } from '../../../../facts/diagnosis/not-checked.ts';
import type { AuthFact, SpeakFact } from '../../../../facts/index.ts';
import { withheldPasswordText } from '../../../../facts/targets/withheld-password.ts';
import { isTooManyClients } from '../../../../redis/errors/reply.ts';
import { type Connection, ConnectionLost, RedisError, text } from '../../../../redis/index.ts';
import { parseAclUser } from '../../../../redis/replies/acl-list.ts';
import type { Credentials } from '../../../../redis/target/index.ts';
import type { ReachedServer } from '../interface.ts';
import { noteStall } from '../stall.ts';
import { authenticate, hasNone, type LoggedIn, userFrom, withheldLogin, withoutLogin } from './auth.ts';
import { foreseeRefusal } from './foreseen-login.ts';
import { openAgain } from './login.ts';
import type { OwnTls } from './own-files.ts';
import { errorCode, replyText } from './reply-text.ts';
import { type Role, roleFrom } from './role.ts';
import { pause, type Stage } from './stage.ts';
import { unwritten, write } from './write.ts';

type Session = Pick<ReachedServer, 'speaks' | 'connection' | 'adminConnection'>;

/** The server accepts commands without a login: its answer to PING was no demand for one. */
export const isOpen = ({ error, reply }: SpeakFact): boolean =>
  error !== 'NOAUTH' &&
  error !== 'DENIED' &&
  !/operation not permitted/i.test(reply ?? '') &&
  !isTooManyClients(reply ?? '');

/**
 * Everything after the first answer: login, role, database, a test write and the time of a PING. `isTrusted`: the
 * application would trust this server's certificate, so the server may get the password.
 */
export async function startSession(
  connection: Connection,
  spoken: SpeakFact,
  { own, isTrusted }: { own: OwnTls | null; isTrusted: boolean },
  stage: Stage,
): Promise<Session> {
  const { clock } = stage.context;
  const open = isOpen(spoken);
  const given = credentialsFor(stage, open);
  const refusesAll = spoken.error === 'DENIED' || isTooManyClients(spoken.reply ?? '');
  if (refusesAll || !isTrusted) {
    if (!refusesAll) stage.record('auth', withoutLogin(open, given, false) as AuthFact, clock.tick());
    connection.close();
    return { connection: null, adminConnection: null, speaks: 'nothing' };
  }
  let tick = clock.tick();
  if (spoken.error === 'LOADING') {
    // While it loads, each answer takes long, and INFO has the rest.
    stage.record('auth', withoutLogin(open, given, false) as AuthFact, tick);
    return { connection, adminConnection: null, speaks: 'data' };
  }
  const admin = openAdmin(own, open, stage);
  const roleBefore = open ? await askRole(connection, stage, tick) : null;
  tick = clock.tick();
  const { fact, ready } = await logIn(connection, open, given, roleBefore, admin, stage);
  const adminConnection = await admin;
  if (fact.outcome === 'rejected')
    await readUser(fact, given, connection, open || fact.tries.some(({ ok }) => ok), adminConnection, stage);
  stage.record('auth', fact, tick);
  // Reading the user may have shown that the server has no password at all.
  if (!ready && fact.outcome !== 'server-has-none') {
    connection.close();
    return { connection: null, adminConnection, speaks: 'data' };
  }
  const role = roleBefore ?? (await askRoleUnlessLoading(connection, stage));
  if (role === 'loading') return { connection, adminConnection, speaks: 'data' };
  if (isSentinel(role)) return { connection: await measure(connection, stage), adminConnection, speaks: 'sentinel' };
  const isSelected = await select(connection, stage);
  if (stage.context.options.onlyConnects) return { connection, adminConnection, speaks: 'data' };
  const skip = isSelected ? skipReason(role, stage) : "the application's database was refused";
  const usable = await writeOn(connection, skip, own, given, stage);
  return { connection: usable && (await measure(usable, stage)), adminConnection, speaks: 'data' };
}

const isSentinel = (role: Role | null): boolean => role?.state === 'ok' && role.value.role === 'sentinel';

async function openAdmin(own: OwnTls | null, open: boolean, stage: Stage): Promise<Connection | null> {
  const { admin } = stage.target;
  if (!admin) return null;
  if (admin.password === null) return open ? openAsDefault(own, stage) : null;
  const connection = await openAgain(stage, own, admin, null);
  if (!connection)
    stage.context.skip(
      `${stage.endpoint.subject} with the admin credential`,
      'the login by REDIS_ADMIN_URL was refused or did not work',
    );
  return connection;
}

/** Null unless the default user may do everything: otherwise the app's own user may be the better one. */
async function openAsDefault(own: OwnTls | null, stage: Stage): Promise<Connection | null> {
  const connection = await openAgain(stage, own, null, null);
  const limits = { timeoutMs: stage.deadline(1), signal: stage.context.signal };
  const reply = await connection?.call(['ACL', 'GETUSER', 'default'], limits).catch(() => null);
  const user = parseAclUser('default', reply ?? null);
  if (user?.allCommands && user.allKeys) return connection;
  connection?.close();
  return null;
}

function isEntry({ endpoint, target }: Stage): boolean {
  return endpoint.path !== null
    ? endpoint.path === target.fact.path
    : target.fact.addresses.some(({ host, port }) => host === endpoint.host && port === endpoint.port);
}

/**
 * A server that asks for no password doesn't get the one of redis-cli, which may be another server's. Sentinels have
 * credentials of their own, or none. If none were declared for a Sentinel that requires a login, it gets
 * those of the servers.
 */
function credentialsFor(stage: Stage, open: boolean): Credentials {
  const { target } = stage;
  if (open && target.logsInIfAsked && target.credentials.username === null) return { username: null, password: null };
  if (target.fact.kind !== 'sentinel' || !isEntry(stage)) return target.credentials;
  return target.sentinelCredentials ?? (open ? { username: null, password: null } : target.credentials);
}

async function askRole(connection: Connection, stage: Stage, tick: number): Promise<Role> {
  const role = roleFrom(
    await connection.call(['ROLE'], { timeoutMs: stage.deadline(1), signal: stage.context.signal }),
  );
  stage.record('role', role, tick);
  return role;
}

/** The role after a login. A server that requires one says only now that it is still loading. */
async function askRoleUnlessLoading(connection: Connection, stage: Stage): Promise<Role | 'loading'> {
  const { clock, signal } = stage.context;
  const tick = clock.tick();
  const [pinged, role] = await Promise.all([
    connection.call(['PING'], { timeoutMs: stage.deadline(1), signal }),
    askRole(connection, stage, tick),
  ]);
  if (errorCode(pinged) !== 'LOADING') return role;
  const reply = replyText(pinged, []);
  const refused = { state: 'refused', error: 'LOADING', reply, readError: 'LOADING', readReply: reply } as const;
  stage.record('write', { ...unwritten, ...refused }, tick);
  return 'loading';
}

async function logIn(
  connection: Connection,
  open: boolean,
  given: Credentials,
  role: Role | null,
  admin: Promise<Connection | null>,
  stage: Stage,
): Promise<LoggedIn> {
  const isDeclaredSentinel = stage.target.fact.kind === 'sentinel' && isEntry(stage);
  // The credentials are meant for data servers, and an open Sentinel needs none.
  if (isSentinel(role) && !isDeclaredSentinel)
    return {
      fact: { openWithoutLogin: open, tries: [], outcome: 'not-judged', acceptsAnything: false, userSeen: null },
      ready: true,
    };
  const known = withoutLogin(open, given, true);
  const provider = stage.target.fact.credentialsProvider;
  if (known?.outcome === 'missing' && provider !== undefined) {
    stage.context.skip(
      accessPart(stage.target.fact.name, "with your app's credentials"),
      `the app gets them from a credentials provider (${provider.file}:${provider.line}). To log in the same way, ` +
        'set `passwordFrom` or `passwordCommand` for this target in rediscue.yaml',
    );
    return { fact: withheldLogin(false), ready: false };
  }
  const withheld = stage.target.fact.withheldPassword;
  if (known?.outcome === 'missing' && withheld) {
    const { why, fix } = withheldPasswordText(withheld);
    stage.context.skip(accessPart(stage.target.fact.name, "with your app's password"), `${why}. ${fix}`);
    return { fact: withheldLogin(false), ready: false };
  }
  if (known) return { fact: known, ready: open };
  const failsOnce = isAnnouncedReplica(stage);
  const foreseen = failsOnce ? await askBeforeLogin(connection, open, given, await admin, stage) : null;
  if (foreseen) return { fact: foreseen, ready: false };
  return authenticate(connection, open, given, () => stage.deadline(1), stage.context.signal, { failsOnce });
}

/** The app doesn't log in there, so every failed login in its log would be ours. */
function isAnnouncedReplica({ context, endpoint, target }: Stage): boolean {
  const learned = context.get('learned', endpoint.subject, target.fact.name);
  if (learned?.as !== 'node') return learned?.as === 'replica';
  const cluster = context.get('cluster', learned.by, target.fact.name);
  return (cluster?.state === 'ok' ? cluster.value.nodes : []).some(
    ({ role, host, hostname, port }) =>
      role === 'replica' && port === endpoint.port && [host, hostname].includes(endpoint.host),
  );
}

const nameAsker = (admin: Connection | null, { target }: Stage): string =>
  (admin && target.admin?.username) ?? 'default';

/** The refusal that a login would get, if the admin or an open server can tell. */
async function askBeforeLogin(
  connection: Connection,
  open: boolean,
  { username, password }: Credentials,
  admin: Connection | null,
  stage: Stage,
): Promise<AuthFact | null> {
  const asking = admin ?? (open ? connection : null);
  if (asking === null || password === null) return null;
  const limits = { timeoutMs: stage.deadline(1), signal: stage.context.signal };
  const reply = await asking.call(['ACL', 'GETUSER', username ?? 'default'], limits);
  return foreseeRefusal(reply, password, open, nameAsker(admin, stage));
}

/** Reads the refused user: as the admin, or over this connection if the server accepts commands on it anyway. */
async function readUser(
  fact: AuthFact,
  given: Credentials,
  connection: Connection,
  mayAsk: boolean,
  admin: Connection | null,
  stage: Stage,
): Promise<void> {
  const user = given.username ?? 'default';
  const asking = admin ?? (mayAsk ? connection : null);
  if (asking) {
    const reply = await asking.call(['ACL', 'GETUSER', user], {
      timeoutMs: stage.deadline(1),
      signal: stage.context.signal,
    });
    fact.userSeen = userFrom(reply, nameAsker(admin, stage));
    const hasNoPassword = fact.tries.some(hasNone) || (fact.openWithoutLogin && isAnnouncedReplica(stage));
    if (fact.userSeen?.exists === false && hasNoPassword) {
      const users = await asking.call(['ACL', 'USERS'], { timeoutMs: stage.deadline(1), signal: stage.context.signal });
      // There is only the open default user: the whole login was never set up, not just this user.
      if (Array.isArray(users) && users.length === 1)
        Object.assign(fact, { outcome: 'server-has-none', userSeen: null });
    }
    if (fact.outcome !== 'rejected') return;
  }
  if (fact.userSeen === null)
    stage.context.skip(
      `whether the user ${user} exists and is enabled on ${stage.endpoint.subject}`,
      'Redis answers the same if the user or the password is wrong. Set REDIS_ADMIN_URL to find out',
    );
}

/** Whether the application's database is selected. Keys are only read there. */
async function select(connection: Connection, stage: Stage): Promise<boolean> {
  const database = stage.target.fact.database ?? 0;
  const tick = stage.context.clock.tick();
  // Every connection begins with database 0, so clients send no SELECT for it.
  if (database === 0) {
    stage.record('select', { database, state: 'not-asked', reply: null }, tick);
    return true;
  }
  const reply = await connection.call(['SELECT', String(database)], {
    timeoutMs: stage.deadline(1),
    signal: stage.context.signal,
  });
  const isRefused = reply instanceof RedisError;
  stage.record('select', { database, state: isRefused ? 'refused' : 'ok', reply: replyText(reply, []) }, tick);
  return !isRefused;
}

/** Why no test key is written here; null to write one. */
function skipReason(role: Role, stage: Stage): string | null {
  const { fact } = stage.target;
  if (fact.readOnly) return 'the application only reads here';
  const isReplica = role.state === 'ok' && role.value.role === 'replica';
  const isGroup = fact.kind === 'sentinel' || fact.kind === 'cluster';
  if (isGroup && isReplica) return 'the application does not write to a replica';
  if (!isGroup && !isEntry(stage)) return 'the application was not told this server';
  if (stage.context.options.write && !fact.isSurveyed) return null;
  // INFO says whether a replica accepts writes.
  if (!isReplica)
    stage.context.skip(
      { what: `whether ${fact.name} accepts your app's writes`, target: fact.name },
      'this needs a test key. `rediscue diagnose` writes one if it has a URL, unless you add --no-write',
    );
  return 'this check only reads';
}

async function writeOn(
  connection: Connection,
  skip: string | null,
  own: OwnTls | null,
  given: Credentials,
  stage: Stage,
): Promise<Connection | null> {
  const tick = stage.context.clock.tick();
  const { signal } = stage.context;
  const attempt = (on: Connection) =>
    write(on, { timeoutMs: stage.deadline(1), signal, skip, asCluster: stage.target.fact.kind === 'cluster' });
  using waited = stopwatch();
  const first = await attempt(connection);
  if (!connection.lost) {
    stage.record('write', first, tick);
    return connection;
  }
  // A write that hangs closes its connection. If it hangs again, a second connection shows whether only writes wait, or
  // the whole server.
  const wait = waited();
  const reopen = () => openAgain(stage, own, given, stage.target.fact.database);
  const [writer, witness] = await Promise.all([reopen(), reopen()]);
  const writing = writer ? attempt(writer) : Promise.resolve(first);
  const [fact, answers] = await Promise.all([writing, witness ? pingsDuring(writing, witness, stage) : 0]);
  if (writer && !writer.lost) {
    witness?.close();
    stage.record('write', fact, tick);
    noteStall(wait, true, stage.endpoint.subject, stage.target.fact.name, stage.context);
    return writer;
  }
  stage.record('write', { ...fact, othersAnswered: answers > writeRoundTrips }, tick);
  return witness?.lost ? null : witness;
}

/** A server that is merely slow has answered all of a test write after this many answers to another client. */
const writeRoundTrips = 3;

/** How many PINGs the server answers while the work goes on. It stops counting when that is more than a write needs. */
async function pingsDuring(work: Promise<unknown>, connection: Connection, stage: Stage): Promise<number> {
  const { signal } = stage.context;
  let isOver = false;
  const end = () => {
    isOver = true;
  };
  work.then(end, end);
  let answers = 0;
  while (answers <= writeRoundTrips) {
    await pause(stage.deadline(1) / 10, signal);
    if (!isOver) await connection.ask([['PING']], { timeoutMs: stage.deadline(1), signal });
    if (isOver || connection.lost) break;
    answers += 1;
  }
  return answers;
}

const pings = 3;

async function measure(connection: Connection, stage: Stage): Promise<Connection | null> {
  const { clock, signal } = stage.context;
  const tick = clock.tick();
  const rttMs: number[] = [];
  try {
    for (let n = 0; n < pings; n += 1) {
      const start = clock.tick();
      const reply = await connection.call(['PING'], { timeoutMs: stage.deadline(1), signal });
      if (reply instanceof RedisError || text(reply) !== undefined)
        rttMs.push(Math.round((clock.tick() - start) * 1000) / 1000);
    }
  } catch (error) {
    if (!(error instanceof ConnectionLost)) throw error;
  }
  stage.record('ping', { rttMs, lost: pings - rttMs.length }, tick);
  return connection.lost ? null : connection;
}
