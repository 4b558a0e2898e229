import type { Evaluator } from '../code/evaluate.ts';
import type { Source } from '../code/syntax/tree.ts';
import type { Use } from '../reading.ts';
import { type Meaning, meaningOf, usesOfSetting, variableValue } from '../settings/index.ts';
import { canonical, meaningOfKey } from '../spring/keys.ts';
import { variableOfKey } from '../spring/placeholders.ts';
import { filledIn, type SettingsOf } from './language.ts';

/** `@Value("${redis.host:localhost}") String host`. */
export function annotatedFields(own: Evaluator, source: Source): Use[] {
  return source.scopes.flatMap(({ names }) =>
    [...names].flatMap(([name, bindings]) => {
      const filled = bindings.flatMap(({ annotations }) => annotations.flatMap((each) => filledIn(each) ?? []))[0];
      if (!filled) return [];
      const key = /^\$\{\s*([\w.[\]-]+)/.exec(filled.text)?.[1] ?? '';
      const meaning: Meaning | null =
        meaningOfKey(canonical(key), key) ??
        (/^[A-Z0-9_]+$/.test(key) ? meaningOf(key) : null) ??
        (/spring|management|logging/.test(key) ? null : meaningOf(name));
      return meaning ? usesOfSetting(meaning, own.local(bindings), 'spring') : [];
    }),
  );
}

/** Fields of a class that settings are bound to, where no file of settings says otherwise: their first values count. */
export function boundFields(own: Evaluator, source: Source, settingsOf: SettingsOf): Use[] {
  return source.scopes.flatMap(({ annotations, names }) => {
    const bound = annotations.find(
      (each) => each.kind === 'call' && /\bConfigurationProperties$/.test(source.text.slice(each.from, each.callee.to)),
    );
    const given =
      bound?.kind === 'call'
        ? bound.given.find(({ key }) => key === null || /^(?:prefix|value)$/.test(key))
        : undefined;
    const prefix = given?.value.kind === 'text' ? given.value.text : null;
    if (prefix === null || /^(?:spring|management|logging)\b/.test(prefix)) return [];
    const settings = settingsOf(source);
    return [...names].flatMap(([name, bindings]) => {
      const key = `${prefix}.${name}`;
      const meaning = meaningOfKey(canonical(key), key);
      const first = bindings.find(({ value }) => value !== null && value.kind !== 'function');
      if (!meaning || !first?.value || settings.has(canonical(key))) return [];
      const value = own.local(bindings);
      return value.kind === 'text' || value.kind === 'variable'
        ? usesOfSetting(meaning, variableValue(variableOfKey(key, ''), source.at(first.value), value), 'spring')
        : [];
    });
  });
}
