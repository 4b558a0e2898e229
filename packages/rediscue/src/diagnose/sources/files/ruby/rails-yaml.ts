import { asValue, type Shape, type Table } from '../code/shape.ts';
import { sourceOf } from '../code/syntax/parser.ts';
import { type Dialect, type ParsedYaml, readDialect } from '../code/yaml.ts';
import type { Files, ReadingProblem, Use } from '../reading.ts';
import { hasTabs, yamlRefusal } from '../refusal/yaml.ts';
import { linesOf, meaningOf, usesOfSetting, variablesIn } from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import { coverErb, erbValue } from './erb.ts';
import { overridesOf, withOverrides } from './overrides.ts';
import {
  applicationOf,
  environmentOf,
  isFigaroFile,
  isRubyApplication,
  isSource,
  isTest,
  settingsName,
} from './paths.ts';
import { type ClientKind, isRedisAddress, namesServer, usesOfAddress, usesOfOptions } from './settings.ts';

const usual = /^(development|production|test|staging)$/;
/** Sections that others take their settings from. */
const shared = /^(default|defaults|shared|base|common|all)$/;
/** How deep a setting named after Redis is searched. */
const maxDepth = 5;

const plainKey: Dialect['key'] = (name) => name.replace(/^:/, '').toLowerCase();

/** Settings of Ruby: ERB in scalars, symbols as keys. */
export function readYaml(file: string, text: string, key = plainKey): ParsedYaml {
  const covered = coverErb(text);
  const source = sourceOf(file, text);
  const lines = linesOf(file, text);
  const scalar: Dialect['scalar'] = (value, from, to) => erbValue(source, covered, { value, from, to }, lines);
  return readDialect({ text: covered.text, scalar, key }, lines);
}

/** Reads connection settings from a settings file of a Ruby application. */
export function readSettings(file: string, files: Files): { uses: Use[]; problems: ReadingProblem[] } {
  const text = files.text(file);
  const name = settingsName(file);
  const isNamed = /redis|valkey|cable|sidekiq|resque/.test(name);
  if (text === null || (!isNamed && !/redis|valkey/i.test(text))) return { uses: [], problems: [] };
  if (!text.includes('<%') && !isRubyApplication(applicationOf(file), files)) return { uses: [], problems: [] };
  if (name === 'resque' && isLeftOver(applicationOf(file), files)) return { uses: [], problems: [] };
  const { shape, problem } = readYaml(file, text);
  const named = overridesOf(name, applicationOf(file), files);
  const clients = (part: Shape) => usesOf(name, named ? withOverrides(part, named) : part);
  const user = { by: 'the application', starts: true, variant: null };
  const refused = problem === null && !hasTabs(text) ? [] : yamlRefusal(file, text, user);
  const problems = refused.length > 0 || problem === null ? refused : [problem];
  if (shape.kind !== 'table' || isFigaroFile(file, files)) return { uses: [], problems };
  const environments = shape.entries.keys().some((key) => usual.test(key))
    ? [...shape.entries].filter(([key]) => !shared.test(key) && !isTest(key))
    : null;
  if (environments === null) {
    const environment = environmentOf(file);
    if (environment === null || !usual.test(environment)) return { uses: clients(shape), problems };
    return { uses: isTest(environment) ? [] : within(environment, clients(shape)), problems };
  }
  // A file may hold settings beside the sections; those are in each of them.
  const found = environments.flatMap(([environment, section]) => within(environment, clients(section)));
  return { uses: joined(found, environments.length), problems };
}

/** Another gem does the jobs now, and no code names Resque, which reads no file by itself. */
function isLeftOver(application: string, files: Files): boolean {
  const gems = files.text(application === '.' ? 'Gemfile' : `${application}/Gemfile`);
  if (gems === null || !/^\s*gem\s*\(?\s*['"](?:sidekiq|good_job|solid_queue|delayed_job|que|shoryuken)/m.test(gems))
    return false;
  const code = files.paths.filter((path) => isSource(path) && /(?:^|\/)(?:config|lib|Rakefile)(?:\/|$)/.test(path));
  return ![gems, ...code.map((path) => files.text(path) ?? '')].some((text) =>
    /resque/i.test(text.replace(/^\s*#.*$/gm, '')),
  );
}

const within = (environment: string, uses: readonly Use[]): Use[] => uses.map((use) => ({ ...use, environment }));

/** A section that all environments share is reported once, for all of them. */
function joined(found: readonly Use[], count: number): Use[] {
  const groups = Map.groupBy(found, ({ variable, means, place }) =>
    JSON.stringify([variable, means, place.line, place.column]),
  );
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (!first || group.length < count) return group;
    const { environment: _, ...use } = first;
    return use;
  });
}

function usesOf(name: string, shape: Shape): Use[] {
  if (name === 'cable' || name === 'anycable') return cableUses(shape, name);
  if (name === 'resque') return clientUses(shape, { library: 'resque', use: 'QUEUE', hasDefault: false });
  if (name.startsWith('sidekiq'))
    return namedUses(shape, { library: 'sidekiq', use: 'QUEUE', hasDefault: false }, 0, true);
  // `redis.cache.yml`, `redis_session.yml`
  const use =
    /^redis[._-](cache|session|queue|pubsub|lock|cable)s?$/.exec(name)?.[1] ??
    /^(cache|session|queue)s?[._-]redis$/.exec(name)?.[1] ??
    null;
  const kind: ClientKind = { library: null, use: use?.toUpperCase() ?? null, hasDefault: false };
  return /^redis/.test(name) || use !== null ? clientUses(shape, kind) : namedUses(shape, kind, 0, false);
}

function cableUses(shape: Shape, name: string): Use[] {
  if (shape.kind !== 'table') return [];
  const adapter = shape.entries.get('adapter') ?? shape.entries.get('broadcast_adapter');
  const value = adapter === undefined ? null : asValue(adapter);
  const said = value === null ? null : fixedText(value);
  // An adapter that a variable chooses may be Redis' when an address of one is given.
  const isRedis =
    said === 'redis' ||
    (said === null && value !== null && variablesIn(value).length > 0 && shape.entries.has('url')) ||
    (name === 'anycable' && shape.entries.has('redis_url'));
  return isRedis
    ? usesOfOptions(shape, { library: name === 'cable' ? 'actioncable' : 'anycable', use: 'CABLE', hasDefault: true })
    : [];
}

/** A file that is all about Redis: an address, options, or both under the names of uses. */
function clientUses(shape: Shape, kind: ClientKind, depth = 0): Use[] {
  if (shape.kind !== 'table') {
    const value = asValue(shape);
    return value.kind === 'text' && !/^[\w.[\]-]+:\d+|^\w+:\/\//.test(value.text) ? [] : usesOfAddress(shape, kind);
  }
  if (namesServer(shape)) return usesOfOptions(shape, kind);
  if (depth >= maxDepth) return [];
  return [...shape.entries].flatMap(([key, entry]) => {
    const use = /^(cache|session|queue|pubsub|lock|cable|job)s?$/.exec(key)?.[1]?.toUpperCase() ?? kind.use;
    return entry.kind === 'table' || isRedisAddress(asValue(entry))
      ? clientUses(entry, { ...kind, use }, depth + 1)
      : [];
  });
}

/** In a general settings file, only keys named after Redis count. With `isOwn`, an address at its top counts too. */
function namedUses(table: Shape, kind: ClientKind, depth: number, isOwn: boolean): Use[] {
  if (table.kind !== 'table' || depth > maxDepth) return [];
  if (isOwn && namesServer(table)) return usesOfOptions(table, kind);
  return [...table.entries].flatMap(([key, entry]): Use[] => {
    if (!/redis|valkey/.test(key)) return entry.kind === 'table' ? namedUses(entry, kind, depth + 1, false) : [];
    if (entry.kind === 'table')
      return namesServer(entry)
        ? usesOfOptions(entry, kind, key)
        : namedUses(prefixed(key, entry), kind, depth + 1, false);
    const value = asValue(entry);
    const meaning =
      meaningOf(key) ??
      (/^(redis|valkey)$/.test(key) && isRedisAddress(value) ? { setting: 'URL' as const, use: null } : null);
    if (meaning === null || (value.kind === 'text' && meaning.setting === 'URL' && !isRedisAddress(value))) return [];
    return usesOfSetting({ ...meaning, use: kind.use ?? meaning.use }, value, kind.library);
  });
}

/** `redis: { cache: { url: … } }`: the nested keys also belong to Redis. */
const prefixed = (key: string, { entries, ...table }: Table): Table => ({
  ...table,
  entries: new Map([...entries].map(([name, shape]) => [`${key}_${name}`, shape])),
});
