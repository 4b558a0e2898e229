import { rememberPassword } from '../../../common/secrets/known-secrets.ts';
import type { ConnectionTrace, DeclaredPassword } from '../../../facts/apps/app-trace.ts';
import { clientFrames, faultsOf, hasFailed, isAtDefault } from '../../../facts/apps/connection-state.ts';
import type { ObservedConnection, ObservedFact } from '../../../facts/apps/observed.ts';
import type { FilePlace } from '../../../facts/index.ts';
import { writtenAt, writtenName } from '../../../facts/targets/source-name.ts';
import { buildTarget, type Environment, partsOfTarget, type Target } from '../../../redis/target/index.ts';
import { comparePasswords, type WrittenPassword } from '../files/find-password.ts';
import type { Observation } from './observe.ts';
import type { ProjectSearch } from './project-search.ts';
import { asUnused, freeName, hasAddress, isMiswritten, isUsedAsDeclared, targetOfConnection } from './seen-targets.ts';

/** The targets to check after an app was watched. */
export interface TracedTargets {
  /** The targets that the app used. A declared target is the same object as before. */
  used: Target[];
  /** For each declared target that the app didn't use, its copy that only shows whether it works. */
  unused: Map<Target, Target>;
  connections: ConnectionTrace[];
  clientsAt: FilePlace[];
}

/** Each target is checked with all servers of its group, and a client of a cluster connects to every node. */
const maxTargets = 6;
/** Connections beyond this many are judged without a search of the project. */
const maxSearched = 20;

/**
 * Turns the app's connections into targets, and compares them with what is declared. `defaultsAt`: the lines that give
 * a client no address.
 */
export function traceConnections(
  { fact, passwords, hosts }: Observation,
  declared: readonly Target[],
  search: ProjectSearch,
  environment: Environment,
  defaultsAt: readonly FilePlace[] = [],
): TracedTargets {
  const isBad = (connection: ObservedConnection) => hasFailed(connection, fact) || faultsOf(connection).length > 0;
  const current = fact.connections
    .filter(({ isHealed }) => !isHealed)
    .toSorted((a, b) => Number(isBad(b)) - Number(isBad(a)))
    .slice(0, maxSearched);
  const lacksStack = current.some((each) => isBad(each) && clientFrames(each, fact).length === 0);
  const clientsAt = lacksStack ? search.clients() : [];
  const used: Target[] = [];
  const seen = current.map((connection) => {
    const password = passwords.get(connection.id) ?? null;
    if (password !== null) rememberPassword(password);
    const host = hosts.get(connection.id);
    const lines = search.linesOf(connection, host);
    const databaseAt = connection.database && isBad(connection) ? search.withDatabase(connection.database) : null;
    const [frame] = clientFrames(connection, fact);
    const defaultAt = frame === undefined && isAtDefault(connection) ? defaultsAt[0] : undefined;
    const isUsed = (each: Target) => isUsedAsDeclared(each, connection, password);
    // A setting that has this very address explains the connection better than one that may have been misread.
    const atAddress = declared.filter((each) => hasAddress(each, connection));
    const suspects = atAddress.length > 0 ? atAddress : declared;
    const miswritten = isBad(connection) ? suspects.find((each) => isMiswritten(each, connection, host)) : undefined;
    let target = declared.find(isUsed) ?? miswritten ?? used.find(isUsed) ?? null;
    if (target === null && used.length < maxTargets) {
      const place = lines[0]?.place ?? frame ?? defaultAt ?? clientsAt[0];
      target = targetOfConnection(connection, {
        password,
        place,
        isWritten: lines.length > 0,
        databaseAt,
        declared: atAddress[0],
      });
    }
    if (target !== null && !used.includes(target)) used.push(target);
    return { connection, password, lines, databaseAt, defaultAt, target };
  });
  // That the app works with one of its settings is no evidence against another one that it has read.
  if (
    !fact.run.isTestRun &&
    seen.every(({ target }) => target !== null && declared.includes(target) && wasRead(target, fact))
  )
    used.push(
      ...declared.filter((target) => !used.includes(target) && wasRead(target, fact) && isOtherUse(target, used)),
    );
  const asDeclared = used.filter((target) => declared.includes(target));
  const named = [...asDeclared];
  for (const target of used.filter((each) => !asDeclared.includes(each))) {
    target.fact.name = freeName(target.fact.name, named);
    named.push(target);
  }
  const unused = new Map<Target, Target>();
  const check = (target: Target): string => {
    if (used.includes(target)) return target.fact.name;
    const copy = unused.getOrInsertComputed(target, () =>
      asUnused(target, freeName(target.fact.name, [...used, ...unused.values()])),
    );
    return copy.fact.name;
  };
  for (const target of declared) check(target);
  const connections = seen.map(({ connection, password, lines, databaseAt, defaultAt, target }): ConnectionTrace => {
    const errors = faultsOf(connection).map(({ error }) => error ?? '');
    const login = { connection, password, lines, target, declared, check };
    return {
      id: connection.id,
      target: target?.fact.name ?? null,
      isDeclared: target !== null && declared.includes(target),
      lines,
      ...(defaultAt && { defaultAt }),
      databaseAt,
      password: errors.some((error) => /auth|pass/.test(error))
        ? declaredPassword(login, [...search.passwords(), ...passwordVariables(environment)])
        : null,
    };
  });
  return { used, unused, connections, clientsAt };
}

const wasRead = ({ fact: { sources } }: Target, { variables }: ObservedFact): boolean =>
  variables.some(
    ({ name, action, wasSet, at }) =>
      name === sources[0]?.name && action === 'read' && wasSet && at.frames.length > 0 && at.through === null,
  );

/** REDIS_HOST beside REDIS_URL is only another way to say the same. QUEUE_REDIS_URL isn't. */
function isOtherUse(target: Target, used: readonly Target[]): boolean {
  const useOf = ({ fact }: Target) => fact.sources[0]?.name?.replace(/_?(?:URL|URI|HOST|PORT|ADDR\w*)$/, '');
  return used.every((each) => useOf(each) !== useOf(target));
}

const passwordVariables = (environment: Environment): WrittenPassword[] =>
  Object.entries(environment).flatMap(([name, value]) =>
    value && /(?:redis|valkey).*pass(?:word)?$/i.test(name) ? [{ name, value, place: null }] : [],
  );

interface RefusedLogin {
  connection: ObservedConnection;
  password: string | null;
  lines: ConnectionTrace['lines'];
  target: Target | null;
  declared: readonly Target[];
  /** Has a target checked, and returns the name under which it is. */
  check(target: Target): string;
}

/** A password this close to the address belongs to the same block of settings. */
const nearLines = 4;

/** The declared password that a refused connection was meant to send, and what it sent instead. */
function declaredPassword(login: RefusedLogin, written: readonly WrittenPassword[]): DeclaredPassword | null {
  const { connection, password, lines, target, check } = login;
  const compared = (value: string) => (password === null ? 'not-sent' : comparePasswords(password, value));
  const isNear = ({ file, line = 0 }: FilePlace) =>
    lines.some(({ place }) => place.file === file && Math.abs((place.line ?? 0) - line) <= nearLines);
  const ofRedis = written.filter(({ name, place }) => /redis|valkey/i.test(name ?? '') || (place && isNear(place)));
  const declared = login.declared.find((each) => hasAddress(each, connection) && each.credentials.password);
  if (declared !== undefined && declared !== target) {
    const sources = declared.fact.sources.map((each) => writtenAt(each, 'password'));
    const source = sources.find(({ part, name }) => part === 'password' || /pass/i.test(name ?? '')) ?? sources[0];
    const sent = compared(declared.credentials.password ?? '');
    return { sent, name: source ? writtenName(source) : null, place: source?.place ?? null, target: check(declared) };
  }
  const isLike = ({ value }: WrittenPassword) => !['not-sent', 'other'].includes(compared(value));
  const isSame = ({ value }: WrittenPassword) => compared(value) === 'same';
  const meant = ofRedis.find(isSame) ?? ofRedis.find(isLike) ?? written.find(isSame) ?? ofRedis[0];
  if (meant === undefined) return null;
  const { value, name, place } = meant;
  rememberPassword(value);
  const sent = compared(value);
  // The app itself sent this password there, although damaged. Any other one may be for another server.
  const isMeantForIt = target !== null && hasAddress(target, connection) && isLike(meant) && sent !== 'same';
  const whole = isMeantForIt ? buildTarget({ ...partsOfTarget(target), password: value, problems: [] }) : null;
  return { sent, name, place, target: whole && check(whole) };
}
