import type { Evaluator } from '../code/evaluate.ts';
import { optionParts } from '../code/options.ts';
import { asValue, type Shape, type Table } from '../code/shape.ts';
import { type Argument, lastName, type Scope, type Source } from '../code/syntax/tree.ts';
import type { Use } from '../reading.ts';
import {
  type ClientPart,
  useOfVariable,
  usesOfClient,
  type Value,
  variablesIn,
  variableValue,
  wordsOf,
} from '../settings/index.ts';
import { fixedText } from '../settings/value.ts';
import { forms } from './forms.ts';
import { isTestClass, type NamedSetting, namedSetting } from './named-settings.ts';
import { isSettingsFile } from './paths.ts';
import { isSettingsClass, lineageOf } from './settings-class.ts';

/** A setting that code declares under a name. */
interface SettingDeclaration {
  setting: NamedSetting;
  shape: Shape;
}

/**
 * Settings by their names: constants, fields of classes, keys of a framework's configuration. `isOpen` selects those
 * that may also name another kind of server.
 */
export function settingsIn(source: Source, own: Evaluator, isOpen: boolean): Use[] {
  const scopes = source.scopes.filter(({ kind, name }) => kind === 'file' || (kind === 'type' && !isTestClass(name)));
  const places = [
    ...scopes.map((scope) => declaredIn(scope, own)),
    [...storedIn(source, own), ...givenIn(source, own)],
  ];
  return places.flatMap((named) => usesOf(named.filter(({ setting }) => setting.isOpen === isOpen)));
}

/** Celery itself asks these before the settings. */
const celeryVariables = new Map([
  ['QUEUE', 'CELERY_BROKER_URL'],
  ['RESULT', 'CELERY_RESULT_BACKEND'],
]);

/** Settings of one connection are read together. */
function usesOf(named: readonly SettingDeclaration[]): Use[] {
  const groups = Map.groupBy(named, ({ setting }) => `${setting.use} ${setting.library}`);
  const primary = named.flatMap(({ setting, shape }) =>
    setting.setting === 'SENTINEL_PASSWORD' && shape.kind === 'table' ? (shape.entries.get('master_name') ?? []) : [],
  )[0];
  return [...groups.values()].flatMap((group) => {
    const parts = group.flatMap(({ setting: { setting, use, library, isOpen }, shape: given }) => {
      const shape = setting === 'URL' && primary ? withPrimary(given, asValue(primary)) : given;
      if (setting === 'SENTINEL_PASSWORD' && shape.kind === 'table') return sentinelLogin(shape);
      const takes = isOpen && setting === 'URL' ? 'any' : setting.toLowerCase();
      const variable = setting === 'URL' && library === 'celery' ? celeryVariables.get(use ?? '') : undefined;
      // The value in the code applies if its variable isn't set.
      const value =
        variable && shape.kind === 'text'
          ? { ...variableValue(variable, shape.place, shape), isSilent: true as const }
          : shape;
      const table: Table = { kind: 'table', entries: new Map([['it', value]]), isOpen, place: { file: '' } };
      return optionParts(table, { it: takes }, forms);
    });
    const [first] = group;
    return first ? usesOfClient({ parts, use: first.setting.use, library: first.setting.library }) : [];
  });
}

/** Celery has the number of a database where others have the name of the primary. */
const withPrimary = (shape: Shape, primary: Value): Shape =>
  shape.kind === 'text' && primary.kind === 'text' && shape.text.startsWith('sentinel://')
    ? { ...shape, text: shape.text.replace(/(?<=^sentinel:\/\/[^/;]*)(?:\/\d*)?$/, `/${primary.text}`) }
    : shape;

/** `{"master_name": "main", "sentinel_kwargs": {"password": "…"}}` */
function sentinelLogin({ entries }: Table): ClientPart[] {
  const login = entries.get('sentinel_kwargs');
  const password = login?.kind === 'table' ? login.entries.get('password') : undefined;
  return password ? [{ setting: 'SENTINEL_PASSWORD', value: asValue(password) }] : [];
}

function declaredIn(scope: Scope, own: Evaluator): SettingDeclaration[] {
  const isType = scope.kind === 'type';
  const isFields = isType && isSettingsClass(scope, own);
  const context = isType && (isFields || isRecord(scope, own)) ? contextOf(scope.name) : null;
  const isCelery = isType || /celery/i.test(scope.source.file);
  return [...scope.names].flatMap(([name, bindings]): SettingDeclaration[] => {
    const last = bindings.at(-1);
    const isValue = last && last.value?.kind !== 'function' && last.value?.kind !== 'type';
    if (!isValue || (!isCelery && /^(?:broker_url|result_backend)$/.test(name))) return [];
    const byName =
      namedSetting(name) ??
      (isFields && /^(?:\w+\.)?(?:Optional\[)?(?:\w+\.)?(?:Redis|Valkey)Dsn\b/.test(last.type) ? dsn(name) : null) ??
      (context !== null && last.type !== '' ? namedSetting([...context, ...wordsOf(name)].join('_')) : null);
    if (byName === null && !isType) return [];
    const shape = own.ofBindings(bindings);
    const setting = byName ?? (shape.kind === 'variable' ? namedSetting(shape.name) : null);
    const isConstant = isType || isSettingsFile(scope.source.file) || /^_*[A-Z]/.test(name);
    return setting && isSetting(setting, shape, isConstant) ? [{ setting, shape }] : [];
  });
}

/** `cache_dsn: RedisDsn`. */
const dsn = (name: string): NamedSetting => ({
  setting: 'URL',
  use: useOfVariable(name),
  library: null,
  isOpen: false,
});

/** The context that a settings class's name gives its fields: `RedisSettings.host`. */
const contextOf = (name: string): string[] | null =>
  /redis|valkey/i.test(name) && /(?:Config|Configuration|Settings|Options|Conf|Params|Parameters)$/i.test(name)
    ? wordsOf(name)
    : null;

/** A class that only holds values. */
const isRecord = (scope: Scope, own: Evaluator): boolean =>
  scope.annotations.some((each) => /dataclass|define|attr/.test(lastName(each.kind === 'call' ? each.callee : each))) ||
  lineageOf(scope, own).some((each) =>
    own.origins
      .basesOf(each)
      .some(({ path = '' }) => /(?:^|\.)(?:BaseModel|NamedTuple|\w*Settings|\w*Config)$/.test(path)),
  );

/** Whether it is a setting, not the name of one, and not only named like one in passing. */
function isSetting({ setting }: NamedSetting, shape: Shape, isConstant: boolean): boolean {
  if (shape.kind === 'table') return /^(?:TLS|SENTINEL_PASSWORD)$/.test(setting) && isConstant;
  const value = asValue(shape);
  const text = value.kind === 'text' ? value.text : null;
  if (text === null) return variablesIn(value).length > 0 || (isConstant && value.kind === 'list');
  return isConstant && !(/^[A-Za-z]+(_[A-Za-z]+)+$/.test(text) && namedSetting(text) !== null);
}

/** Objects that hold a program's settings. */
const holders = /^(?:config|conf|settings|environ)$/;

/** `app.config["CACHE_REDIS_URL"] = …`, `app.conf.broker_url = …`, `self.redis_host = os.getenv(…)`. */
function storedIn(source: Source, own: Evaluator): SettingDeclaration[] {
  return source.stores.flatMap(({ target, value }): SettingDeclaration[] => {
    if (target.kind !== 'member' && target.kind !== 'item') return [];
    const name = target.kind === 'member' ? target.name : (fixedText(own.value(target.key)) ?? '');
    return entry(name, own.shape(value), holders.test(lastName(target.of)));
  });
}

function entry(name: string, shape: Shape, isHolder: boolean): SettingDeclaration[] {
  const setting = namedSetting(name);
  return setting && (isHolder || !setting.isOpen) && isSetting(setting, shape, isHolder) ? [{ setting, shape }] : [];
}

/** `app.conf.update(broker_url=…)`, `Celery(broker=…)`, `CELERY = {"broker_url": …}`, `f(redis_url=…)`. */
function givenIn(source: Source, own: Evaluator): SettingDeclaration[] {
  const named = (entries: readonly Argument[], isHolder: boolean, before = '') =>
    entries.flatMap(({ key, value }) =>
      key !== null && namedSetting(before + key) ? entry(before + key, own.shape(value), isHolder) : [],
    );
  const calls = source.calls.flatMap((call) => {
    const variable = call.given.find(({ key }) => key === 'envvar');
    // `click.option("--redis-url", envvar="REDIS_URL")`.
    if (variable) return entry(fixedText(own.value(variable.value)) ?? '', own.shape(call), false);
    const path = own.origins.calledPath(call);
    if (/(?:^|\.)Celery$/.test(path)) return named(call.given, true, 'celery_');
    const isUpdate =
      /^(?:update|from_mapping)$/.test(lastName(call.callee)) &&
      call.callee.kind === 'member' &&
      holders.test(lastName(call.callee.of));
    return named(call.given, isUpdate || /redis|valkey/i.test(path));
  });
  const tables = source.tables.flatMap(({ entries, scope }) => named(entries, scope.kind !== 'function'));
  return [...calls, ...tables];
}
