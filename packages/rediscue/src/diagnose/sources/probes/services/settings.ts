import { basename } from 'node:path';
import { pairsInFile } from '../../files/by-value/pairs.ts';
import { type Clues, settingsByValue, type ValueSetting } from '../../files/by-value/settings.ts';
import { argumentsOf, type Value, variablesOf } from '../../files/by-value/values.ts';
import type { Service } from './list.ts';
import type { Local, LocalFiles } from './local-files.ts';
import { settingsFilesOf } from './settings-files.ts';

/** It holds secrets. */
export interface SearchedSettings {
  settings: ValueSetting<Value>[];
  /** The files that were read, those with a setting first. */
  files: Local[];
  /** A setting beside these switches TLS on. */
  mayUseTls: boolean;
}

const namesRedis = /redis(?!tribut|cover|play)|valkey/i;
const parentOf = (name: string): string => name.slice(0, Math.max(0, name.lastIndexOf('.')));
const keyOf = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

/** Without the sections that are switched off. Many packages ship one for Redis. */
function switchedOn(values: readonly Value[]): Value[] {
  const off = values
    .filter(({ value }) => /^(?:false|no|off|0)$/i.test(value))
    .flatMap(
      ({ name }) =>
        /^(.+[._])enabled?$/i.exec(name)?.[1] ?? /^(?:.*\.)?(?:use|enable)_?(redis)$/i.exec(name)?.[1] ?? [],
    );
  return values.filter(({ name }) => !off.some((start) => name.toLowerCase().startsWith(start.toLowerCase())));
}

/** A file's name, or a section's `driver = redis`, says what `host` means there. */
function withSubject(values: readonly Value[], file: string): (Value & { written?: Value })[] {
  const isChoice = ({ name, value }: Value) =>
    /(?:handler|type|driver|backend|adapter|provider|class|engine|store)$/i.test(name) &&
    /^(?:php)?redis\w*$/i.test(value);
  const chosen = new Set(values.filter(isChoice).map(({ name }) => parentOf(name)));
  return values.map((each) => {
    const parent = parentOf(each.name);
    const isOfRedis = namesRedis.test(basename(file)) || (parent !== '' && chosen.has(parent));
    if (!isOfRedis || namesRedis.test(each.name)) return each;
    const key = keyOf(each.name).replace(/^(?:save_path|location)$/i, 'url');
    return { ...each, name: `${parent}.redis.${key}`, written: each };
  });
}

function settingsAmong(values: readonly Value[], file: string, clues: Clues): ValueSetting<Value>[] {
  return settingsByValue(withSubject(switchedOn(values), file), clues)
    .filter(({ isCertain }) => isCertain)
    .map(({ of, port, password, ...setting }) => ({
      ...{ ...setting, of: of.written ?? of },
      port: port && { ...port, of: port.of.written ?? port.of },
      password: password && { ...password, of: password.of.written ?? password.of },
    }));
}

const switchesTls = ({ name, value }: Value): boolean =>
  /(?:redis|valkey).*(?:ssl|tls|scheme)/i.test(name) && /^(?:true|yes|on|1|tls|rediss)$/i.test(value);

/** The settings in these files. */
export async function settingsInFiles(
  all: readonly Local[],
  clues: Clues,
  files: LocalFiles,
): Promise<SearchedSettings> {
  const hint = new RegExp([namesRedis.source, ...[6379, ...clues.ports].map((port) => `\\b${port}\\b`)].join('|'), 'i');
  const found: SearchedSettings = { settings: [], files: [], mayUseTls: false };
  for (const file of all.filter((each) => files.mayRead(each))) {
    if (!(await files.mayGoOn())) break;
    const text = files.text(file);
    const mayHave = hint.test(`${basename(file.path)} ${text}`) || clues.sockets?.some((path) => text.includes(path));
    const pairs = mayHave ? pairsInFile(file.path, text) : [];
    const values = pairs.map(
      ({ name, value, line }): Value => ({ name, value, source: 'file', places: [{ file: file.path, line }] }),
    );
    const settings = settingsAmong(values, file.path, clues);
    found.settings.push(...settings);
    found.mayUseTls ||= values.some(switchesTls);
    if (settings.length > 0) found.files.unshift(file);
    else found.files.push(file);
  }
  return found;
}

export const hasAddress = ({ settings }: SearchedSettings): boolean => settings.some(({ host }) => host !== null);

export const joined = (one: SearchedSettings, other: SearchedSettings): SearchedSettings => ({
  settings: [...one.settings, ...other.settings],
  files: hasAddress(other) ? [...other.files, ...one.files] : [...one.files, ...other.files],
  mayUseTls: one.mayUseTls || other.mayUseTls,
});

/** What it is given comes first. Its other files may only have defaults, and are read if that has no address. */
export async function settingsOf(
  service: Service,
  webRoots: readonly Local[],
  clues: Clues,
  files: LocalFiles,
): Promise<SearchedSettings> {
  const { command, commandAt, variables, layers, processes } = service;
  const given = { command, commandAt, variables, declared: layers.flatMap((layer) => layer.variables) };
  const ofProcesses = processes.map(({ words }) => argumentsOf({ ...given, command: words, commandAt: null }));
  const [ofVariables = [], ...ofArguments] = [variablesOf(given), argumentsOf(given), ...ofProcesses].map((values) =>
    settingsAmong(values, '', clues),
  );
  const settings = [...ofVariables, ...(ofArguments.find(({ length }) => length > 0) ?? [])];
  let found: SearchedSettings = { settings, files: [], mayUseTls: variablesOf(given).some(switchesTls) };
  for await (const next of settingsFilesOf(service, webRoots, files)) {
    const unread = next.filter(({ path }) => !found.files.some((each) => each.path === path));
    found = joined(found, await settingsInFiles(unread, clues, files));
    if (hasAddress(found)) break;
  }
  return found;
}
