import type { Evaluator } from '../code/evaluate.ts';
import type { Ask } from '../code/language.ts';
import type { Project } from '../code/project.ts';
import type { Shape } from '../code/shape.ts';
import { type Argument, type Call, lastName, type Node, pathOf, type Source } from '../code/syntax/tree.ts';
import type { Use } from '../reading.ts';
import {
  type ClientPart,
  meaningOf,
  textValue,
  usesOfClient,
  usesOfSetting,
  type Value,
  variableValue,
} from '../settings/index.ts';

export const isConfig = (file: string): boolean => /(?:^|\/)config\/[^/]+\.exs$/.test(file);

const nameOf = (node: Node | undefined): string | null => {
  if (!node) return null;
  return node.kind === 'text' ? node.text : pathOf(node);
};

/** Files that are loaded later win: runtime settings first, then those of environments. */
const order = ['runtime', 'releases', 'prod', 'dev', 'config'];
const rankOf = ({ source }: Call): number => {
  const rank = order.findIndex((name) => source.file.endsWith(`/${name}.exs`));
  return rank === -1 ? order.length : rank;
};

const known = new WeakMap<Project, ReadonlyMap<string, Node>>();

/** The values that `config` calls set, by application and key. */
function settingsIn(project: Project): ReadonlyMap<string, Node> {
  const found = known.get(project);
  if (found) return found;
  const settings = new Map<string, Node>();
  known.set(project, settings);
  const add = (app: string, key: string, value: Node) => {
    if (!settings.has(`${app} ${key}`)) settings.set(`${app} ${key}`, value);
  };
  const calls = project
    .callsOf('config')
    .filter(({ source: { file } }) => isConfig(file) && !file.endsWith('/test.exs'));
  for (const { given, source, from, scope } of calls.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const [app, key, ...entries] = given;
    const name = nameOf(app?.value) ?? '';
    for (const each of given) if (each.key !== null) add(name, each.key, each.value);
    if (!key || key.key !== null) continue;
    const [only] = entries;
    const table: Node = { kind: 'table', type: null, entries, scope, holder: null, from, to: from, source };
    add(name, nameOf(key.value) ?? '', only?.key === null ? only.value : table);
  }
  return settings;
}

/** `Application.get_env(:shop, :redis_url)`, by `config :shop, redis_url: …` and `config :shop, :redis, host: …`. */
export function applicationSetting({ given: [app, key, otherwise] }: Call, ask: Ask): Shape | null {
  const set = settingsIn(ask.project).get(`${nameOf(app?.value)} ${nameOf(key?.value)}`) ?? otherwise?.value;
  return set ? ask.shape(set) : null;
}

/** `config :shop, :redis, host: "cache"`, and `{:system, "REDIS_URL"}` under a name that says what it is. */
export function usesOfConfig(source: Source, own: Evaluator): Use[] {
  if (!isConfig(source.file)) return [];
  return source.calls.flatMap((call) => {
    if (lastName(call.callee) !== 'config') return [];
    const names = call.given.slice(1).flatMap(({ key, value }) => (key === null ? (nameOf(value) ?? []) : []));
    return usesIn(call.given, names, own);
  });
}

/** `@redis_host System.get_env("CACHE")`. */
export const usesOfAttributes = (source: Source, own: Evaluator): Use[] =>
  source.calls.flatMap(({ callee, given: [first] }) => {
    const name = lastName(callee);
    const meaning = name.startsWith('@') && first ? meaningOf(name) : null;
    const value = meaning && own.value(first?.value);
    return meaning && value?.kind === 'variable' ? usesOfSetting(meaning, value, null) : [];
  });

function usesIn(given: readonly Argument[], names: readonly string[], own: Evaluator): Use[] {
  const found = given.flatMap(({ key, value }) => {
    const meaning = key === null ? null : meaningOf([...names, key].join('_'));
    return meaning ? [{ meaning, value: systemVariable(value) ?? own.value(value) }] : [];
  });
  const inner = given.flatMap(({ key, value }) =>
    value.kind === 'table' && names.length < 6
      ? usesIn(value.entries, key === null ? names : [...names, key], own)
      : [],
  );
  const parts = found.map(({ meaning, value }): ClientPart => ({ setting: meaning.setting, value }));
  return [...usesOfClient({ parts, use: found[0]?.meaning.use ?? null, library: null }), ...inner];
}

function systemVariable(node: Node): Value | null {
  if (node.kind !== 'table' || nameOf(node.entries[0]?.value) !== 'system') return null;
  const [name, otherwise] = node.entries.slice(1).map(({ value }) => value);
  if (name?.kind !== 'text') return null;
  const place = node.source.at(name);
  return variableValue(name.text, place, otherwise?.kind === 'text' ? textValue(otherwise.text, place) : undefined);
}
