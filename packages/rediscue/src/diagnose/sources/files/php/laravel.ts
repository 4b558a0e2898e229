import { dirname, join } from 'node:path/posix';
import { Evaluator } from '../code/evaluate.ts';
import { projectOf } from '../code/project.ts';
import { asValue, type Shape, type Table } from '../code/shape.ts';
import { parse } from '../code/syntax/parser.ts';
import type { DeclaredObject, Files, ReadingProblem, Use } from '../reading.ts';
import { none, variablesIn } from '../settings/index.ts';
import { fixedText, joinedValue, orElse, textValue } from '../settings/value.ts';
import { addressValue } from './forms.ts';
import { php } from './language.ts';
import { prefixedChannels } from './laravel-channels.ts';
import { entry, tableAt, textHere } from './laravel-values.ts';
import { namesServer, partsOf, useOfName, usesOfParts, usesOfShape } from './settings.ts';

/**
 * Which driver Laravel takes for one of its parts. The connections of its template count only where a driver is Redis':
 * it declares them, used or not.
 */
interface Driver {
  /** Variables that choose it, the stronger first. */
  variables: string[];
  /** The fallback if none is set. */
  fallback: string | null;
  /** Names of the stores or connections that are Redis'. */
  redis: string[];
}

export const laravelFile = /(?:^|\/)[cC]onfig\/(database|cache|session|queue|broadcasting)\.php$/;

interface LaravelReading {
  uses: Use[];
  objects: DeclaredObject[];
  problems: ReadingProblem[];
  /** Files that are Laravel's own settings. */
  files: Set<string>;
}

/**
 * Variables that choose the drivers where a file is left out, as Laravel lets it be. None of them is Redis' by default.
 */
const usualDrivers: Readonly<Record<string, string[]>> = {
  cache: ['CACHE_STORE', 'CACHE_DRIVER'],
  session: ['SESSION_DRIVER'],
  queue: ['QUEUE_CONNECTION', 'QUEUE_DRIVER'],
  broadcasting: ['BROADCAST_CONNECTION', 'BROADCAST_DRIVER'],
};

interface Application {
  uses: Use[];
  objects: DeclaredObject[];
  /** By the file that chooses it. */
  drivers: Map<string, Driver>;
  /** The section `redis` of database.php. */
  redis?: Table;
  /** That file has no SQL connections, so Redis isn't there just because Laravel's template has it. */
  hasOnlyRedis?: boolean;
}

/** Reads the settings of all Laravel applications. `usesFacade`: folders of files that call Redis directly. */
export function readLaravel(
  paths: readonly string[],
  files: Files,
  usesFacade: (folder: string) => boolean,
): LaravelReading {
  const reading: LaravelReading = { uses: [], objects: [], problems: [], files: new Set() };
  const applications = new Map<string, Application>();
  for (const path of paths) {
    const name = laravelFile.exec(path)?.[1];
    const text = name === undefined ? null : files.text(path);
    if (name === undefined || text === null) continue;
    const table = returned(path, text, reading.problems);
    if (table === null) continue;
    const folder = dirname(dirname(path));
    const application = applications.get(folder) ?? { uses: [], objects: [], drivers: new Map() };
    if (!(name === 'database' ? readDatabase(table, application, folder, files) : readDriver(name, table, application)))
      continue;
    applications.set(folder, application);
    reading.files.add(path);
  }
  for (const [folder, { uses, objects, drivers, redis, hasOnlyRedis }] of applications) {
    const usual = Object.entries(usualDrivers)
      .filter(([name]) => !drivers.has(name))
      .map(([, variables]): Driver => ({ variables, fallback: null, redis: ['redis'] }));
    const all = [...drivers.values(), ...usual];
    const isUsed = hasOnlyRedis || usesFacade(folder) || all.some((driver) => isRedis(driver, folder, files));
    reading.uses.push(...(isUsed ? uses : uses.flatMap(unused)));
    if (!isUsed) reading.objects.push(...unusedRedis(uses, all));
    else if (objects.length > 0 && !isRedis(predis, folder, files)) reading.objects.push(...objects);
    if (redis) reading.objects.push(...prefixedChannels(redis, folder, paths, files));
  }
  return reading;
}

/** The client is chosen like a driver. */
const predis: Driver = { variables: ['REDIS_CLIENT'], fallback: null, redis: ['predis'] };

/** A package may still use it, so the user should learn why it isn't checked. */
function unusedRedis([first]: readonly Use[], drivers: readonly Driver[]): DeclaredObject[] {
  if (first === undefined) return [];
  const driver = drivers.find(({ variables, redis }) => variables.length > 0 && redis.includes('redis'));
  const data = { variable: driver?.variables[0] ?? null };
  return [{ kind: 'unused-redis', name: 'Laravel', place: first.place, data }];
}

/** Nothing connects with it, so what its variables say doesn't matter. */
const unused = ({ variable, place, means }: Use): Use[] =>
  variable === null
    ? []
    : [
        {
          variable,
          means,
          place,
          fallback: null,
          library: null,
          ignored: { name: variable, place, variables: [variable] },
        },
      ];

/** The file's return value, if that is an array. */
function returned(path: string, text: string, problems: ReadingProblem[]): Table | null {
  const source = parse(path, text, php.grammar);
  if (source.tooDeepAt !== null)
    problems.push({ place: source.at({ from: source.tooDeepAt }), why: 'it is nested too deeply to be read' });
  const shape = new Evaluator(
    projectOf([source], (owner) => owner),
    php,
  ).shape(source.scope.returns.at(-1));
  return shape.kind === 'table' ? shape : null;
}

/** `'redis' => ['client' => …, 'options' => …, 'default' => […], 'cache' => […], 'clusters' => […]]` */
function readDatabase(table: Table, application: Application, folder: string, files: Files): boolean {
  const redis = tableAt(table, 'redis');
  const hasOnlyRedis = !table.entries.has('connections');
  if (redis === null || (hasOnlyRedis && !files.kind(join(folder, 'artisan')))) return false;
  application.redis = redis;
  application.hasOnlyRedis = hasOnlyRedis;
  const localText = (shape: Shape) => textHere(asValue(shape), folder, files);
  const unread: Use[] = [];
  for (const [name, connection] of redis.entries) {
    if (connection.kind !== 'table' || name === 'options' || name === 'client') continue;
    if (name === 'clusters')
      for (const [own, members] of connection.entries) {
        application.uses.push(...clusterUses(own, members));
        application.objects.push(...unreadLogin(redis, members));
      }
    else {
      const usesOf = (own: Table) =>
        namesServer(own)
          ? usesOfShape(own, { library: 'laravel', use: connectionUse(name) }).map((use) => neutral(use, name))
          : [];
      const isSocket =
        localText(entry(connection, 'scheme')) === 'unix' && localText(entry(redis, 'client')) === 'predis';
      application.uses.push(...usesOf(isSocket ? atSocket(connection) : connection));
      if (isSocket) unread.push(...usesOf(connection));
    }
  }
  const isRead = ({ variable }: Use) => application.uses.some((use) => use.variable === variable);
  application.uses.push(...unread.filter((use) => !isRead(use)).flatMap(unused));
  return true;
}

/** With the scheme `unix`, Predis reads `path` instead of the host and the port. */
function atSocket(connection: Table): Table {
  const path = asValue(entry(connection, 'path'));
  if (!('place' in path)) return connection;
  const url = joinedValue([textValue('unix://', path.place), path], path.place);
  const entries = new Map([...connection.entries].filter(([key]) => !/^(?:host|port|path|scheme)$/.test(key)));
  return { ...connection, entries: entries.set('url', orElse(asValue(entry(connection, 'url')), url)) };
}

const connectionUse = (name: string): string | null => (name === 'default' ? null : useOfName(name));

/** For the default connection, the names of its variables don't imply another use. */
const neutral = (use: Use, name: string): Use =>
  name === 'default'
    ? { ...use, means: use.means.replace(/^REDIS_(?:.*_)?(URL|HOST|PORT|DB|USERNAME|PASSWORD|TLS)$/, 'REDIS_$1') }
    : use;

function clusterUses(name: string, members: Shape): Use[] {
  const list = members.kind === 'items' ? members.items : [];
  const [first] = list;
  if (first?.kind !== 'table') return [];
  const login = partsOf(first).filter(({ setting }) => setting === 'PASSWORD' || setting === 'USERNAME');
  return usesOfParts([{ setting: 'CLUSTER_NODES', value: addressValue(asValue(members)) }, ...login], {
    library: 'laravel',
    use: connectionUse(name),
  });
}

/**
 * The extension of PHP is given the password of a cluster from the options alone, and those of its nodes are not read.
 */
function unreadLogin(redis: Table, members: Shape): DeclaredObject[] {
  const client = fixedText(asValue(entry(redis, 'client'))) ?? 'phpredis';
  const options = [tableAt(redis, 'options'), tableAt(tableAt(redis, 'clusters') ?? redis, 'options')];
  const isGiven = options.some((each) => each?.isOpen || each?.entries.has('password') || each?.entries.has('context'));
  const [node] = members.kind === 'items' ? members.items : [];
  const password = node?.kind === 'table' ? asValue(entry(node, 'password')) : none;
  if (isGiven || client === 'predis' || !('place' in password)) return [];
  const [variable = null] = variablesIn(password);
  const data = { variable, instead: "'options' => ['password' => …]" };
  return [{ kind: 'cluster-login', name: `Laravel with ${client}`, place: password.place, data }];
}

function readDriver(name: string, table: Table, application: Application): boolean {
  const choice = asValue(entry(table, name === 'session' ? 'driver' : 'default'));
  if (choice.kind !== 'variable' && choice.kind !== 'text') return false;
  const stores = tableAt(table, name === 'cache' ? 'stores' : 'connections');
  if (stores === null && name !== 'session') return false;
  const redis =
    name === 'session'
      ? ['redis']
      : [...(stores?.entries ?? [])].flatMap(([own, store]) =>
          store.kind === 'table' && fixedText(asValue(entry(store, 'driver'))) === 'redis' ? [own] : [],
        );
  application.drivers.set(name, { variables: variablesIn(choice), fallback: fixedText(choice), redis });
  return true;
}

/** Files that may set a driver's variable: env files and what starts programs, no templates. */
const setters =
  /(^|\/)(\.env(\.[\w.-]+)?|[\w.-]*compose[\w.-]*\.ya?ml|Dockerfile[\w.-]*|[\w.-]+\.(env|ya?ml|tf|service|toml|conf))$/;
const templates = /(example|sample|template|dist|testing|\btest\b)/i;
const maxSetters = 300;

/** Whether the driver is Redis' by default, or one of the project's files or the environment makes it so. */
function isRedis({ variables, fallback, redis }: Driver, folder: string, files: Files): boolean {
  if (fallback !== null && redis.includes(fallback)) return true;
  if (variables.some((name) => redis.includes(files.environment[name] ?? ''))) return true;
  if (variables.length === 0 || redis.length === 0) return false;
  const names = [...variables, ...redis].every((word) => /^[\w-]+$/.test(word))
    ? { set: variables.join('|'), to: redis.join('|') }
    : null;
  if (names === null) return false;
  const sets = new RegExp(
    `^[\\s-]*(?:export |ENV )?["']?(?:${names.set})["']?\\s*[:= ]\\s*["']?(?:${names.to})\\b`,
    'm',
  );
  const candidates = files.paths.filter(
    (path) =>
      setters.test(path) &&
      !templates.test(path) &&
      (folder === '.' || path.startsWith(`${folder}/`) || !path.includes('/') || /compose|\.env/.test(path)),
  );
  return candidates.slice(0, maxSetters).some((path) => mentions(files.text(path), sets));
}

function mentions(text: string | null, pattern: RegExp): boolean {
  return text?.includes('redis') === true && pattern.test(text);
}
