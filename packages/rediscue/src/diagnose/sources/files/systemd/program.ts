import { dirname, isAbsolute } from 'node:path/posix';
import type { FilePlace } from '../../../../facts/index.ts';
import { makeProgram } from '../program.ts';
import type { Files, Mount, PlacedValue, Program, ReadingProblem, Variable, VariableLayer } from '../reading.ts';
import { readEnvironmentFile } from './environment-file.ts';
import type { Entry } from './unit-file.ts';
import type { Unit } from './units.ts';
import { bytesOf, splitUnitWords, withoutDoubledPercent } from './words.ts';

const maxCommandLength = 64 * 1024;

/**
 * The settings of a unit's entries, by section: the last one of a key, and those of a list, which an empty value
 * clears.
 */
interface Settings {
  last(section: string, key: string): PlacedValue<string> | null;
  list(section: string, key: string): Entry[];
}

function settingsOf(entries: readonly Entry[]): Settings {
  const byKey = new Map<string, Entry[]>();
  for (const entry of entries) {
    const key = `${entry.section} ${entry.key}`;
    const before = byKey.get(key) ?? [];
    if (entry.value === '') before.length = 0;
    else before.push(entry);
    byKey.set(key, before);
  }
  const list = (section: string, key: string): Entry[] => byKey.get(`${section} ${key}`) ?? [];
  return {
    list,
    last: (section, key) => {
      const entry = list(section, key).at(-1);
      return entry === undefined ? null : { value: entry.value, place: placeOf(entry) };
    },
  };
}

const placeOf = (entry: Entry): FilePlace => entry.at(0);

/** A unit as something that runs on a host. */
export function programOf(unit: Unit, files: Files, problems: ReadingProblem[]): Program {
  const settings = settingsOf(unit.entries);
  const layers = layersOf(unit, settings, files, problems);
  const command = commandOf(settings, layers, problems);
  const memory = settings.last('Service', 'MemoryMax') ?? settings.last('Service', 'MemoryLimit');
  const memoryBytes = memory === null ? null : bytesOf(memory.value);
  return makeProgram({
    name: unit.name,
    format: 'systemd',
    place: command?.place ?? { file: unit.file, line: 1 },
    group: dirname(unit.file),
    command,
    layers,
    restart: settings.last('Service', 'Restart'),
    memoryLimitBytes: memory !== null && memoryBytes !== null ? { value: memoryBytes, place: memory.place } : null,
    user: settings.last('Service', 'User'),
    dependsOn: dependenciesOf(settings),
    mounts: ownFolders(settings),
  });
}

/** With `PrivateTmp`, the service's temporary folders are isolated from all others. */
function ownFolders(settings: Settings): Mount[] {
  const isPrivate = settings.last('Service', 'PrivateTmp');
  if (isPrivate === null || !/^(?:yes|true|on|1|disconnected)$/i.test(isPrivate.value)) return [];
  if (settings.last('Unit', 'JoinsNamespaceOf') !== null) return [];
  return ['/tmp', '/var/tmp'].map((target) => ({
    kind: 'tmpfs',
    source: null,
    target,
    readOnly: false,
    place: isPrivate.place,
  }));
}

function layersOf(unit: Unit, settings: Settings, files: Files, problems: ReadingProblem[]): VariableLayer[] {
  const removed = new Set(
    settings
      .list('Service', 'UnsetEnvironment')
      .flatMap(({ value }) => splitUnitWords(value)?.map(({ text }) => text) ?? []),
  );
  const layers: VariableLayer[] = [];
  for (const entry of settings.list('Service', 'EnvironmentFile')) {
    const path = entry.value.replace(/^-/, '').replace(/^(["'])(.*)\1$/, '$2');
    if (!isAbsolute(path) && !path.startsWith('%')) {
      problems.push({
        place: entry.at(0),
        why: 'an `EnvironmentFile=` needs an absolute path, so systemd ignores this one',
      });
      continue;
    }
    // Mostly a file of the host, which is no part of the project.
    const text = files.text(path);
    if (text !== null)
      layers.push({
        origin: { kind: 'env-file', file: path, setting: 'EnvironmentFile' },
        variables: readEnvironmentFile(path, text),
      });
  }
  // Files are read when the service starts, over `Environment=`, the later ones over the earlier.
  layers.reverse();
  const own = new Map<string, Variable>();
  for (const entry of settings.list('Service', 'Environment'))
    for (const variable of variablesOf(entry, problems)) own.set(variable.name, variable);
  if (own.size > 0)
    layers.push({
      origin: { kind: 'entry', name: 'Environment', of: `${unit.name}.service` },
      variables: [...own.values()],
    });
  return layers
    .map((layer) => ({
      ...layer,
      variables: layer.variables.filter(({ name, value }) => !removed.has(name) && !removed.has(`${name}=${value}`)),
    }))
    .filter(({ variables }) => variables.length > 0);
}

function variablesOf(entry: Entry, problems: ReadingProblem[]): Variable[] {
  const words = splitUnitWords(entry.value);
  if (words === null) {
    problems.push({
      place: entry.at(0),
      why: 'a quote of this `Environment=` is not closed, so systemd ignores the whole line',
    });
    return [];
  }
  return words.flatMap(({ text, from }) => {
    const [, name, value = ''] = /^([A-Za-z_][A-Za-z0-9_]*)=(.*)$/s.exec(text) ?? [];
    if (name === undefined) {
      problems.push({
        place: entry.at(from),
        why:
          'this word of `Environment=` is no assignment, so systemd ignores it: `NAME=value` is expected, in ' +
          'quotes as a whole when the value holds blanks',
      });
      return [];
    }
    const start = from + (/^["']/.test(entry.value.slice(from)) ? 1 : 0) + name.length + 1;
    const opening = /^["']/.test(entry.value.slice(start)) ? 1 : 0;
    return [{ name, value: withoutDoubledPercent(value), place: entry.at(start + opening) }];
  });
}

/** The words of the last `ExecStart=`; only units of the type `oneshot` have several. */
function commandOf(
  settings: Settings,
  layers: readonly VariableLayer[],
  problems: ReadingProblem[],
): PlacedValue<string[]> | null {
  const entry = settings.list('Service', 'ExecStart').at(-1);
  if (entry === undefined) return null;
  const prefix = /^[-@:+!|]*/.exec(entry.value)?.[0] ?? '';
  const words = splitUnitWords(entry.value.slice(prefix.length).replace(/\s;(\s.*)?$/s, ''));
  if (words === null) {
    problems.push({
      place: entry.at(0),
      why: 'a quote of this `ExecStart=` is not closed, so systemd refuses the unit',
      refusal: { by: 'systemd', format: 'unit', fault: 'unclosed', starts: true, variant: null },
    });
    return null;
  }
  // With `@` the second word is the name that the process shows itself under.
  if (prefix.includes('@')) words.splice(1, 1);
  const texts = words.map(({ text }) => withoutDoubledPercent(text));
  const value = prefix.includes(':') ? texts : expanded(texts, layers);
  return value.length === 0 ? null : { value, place: entry.at(prefix.length) };
}

/**
 * `${NAME}` anywhere becomes its value, `$NAME` as a word its words. Variables that the project doesn't set stay as
 * they are.
 */
function expanded(texts: readonly string[], layers: readonly VariableLayer[]): string[] {
  const known = new Map<string, string>();
  for (const { variables } of layers.toReversed())
    for (const { name, value } of variables) if (value !== null) known.set(name, value);
  let left = maxCommandLength;
  const value = (name: string): string | undefined => {
    const found = known.get(name);
    left -= found?.length ?? 0;
    return left < 0 ? undefined : found;
  };
  return texts.flatMap((text) => {
    const alone = /^\$([A-Za-z_][A-Za-z0-9_]*)$/.exec(text)?.[1];
    const words = alone === undefined ? undefined : value(alone);
    if (words !== undefined) return words.split(/\s+/).filter((word) => word !== '');
    return [
      text.replace(/\$\$|\$\{([A-Za-z_][A-Za-z0-9_]*)\}/g, (whole, name: string | undefined) =>
        name === undefined ? '$' : (value(name) ?? whole),
      ),
    ];
  });
}

function dependenciesOf(settings: Settings): Program['dependsOn'] {
  const found = new Map<string, Program['dependsOn'][number]>();
  for (const key of ['Requires', 'BindsTo', 'Requisite', 'Wants', 'After']) {
    for (const entry of settings.list('Unit', key)) {
      for (const { text, from } of splitUnitWords(entry.value) ?? []) {
        const name = /^(.+)\.service$/.exec(text)?.[1];
        if (name !== undefined && !found.has(name))
          found.set(name, { name, condition: key.toLowerCase(), place: entry.at(from) });
      }
    }
  }
  return [...found.values()];
}
