import type { ObjectOf } from '../../../../facts/index.ts';
import type { ConfigMap, Program } from '../reading.ts';

type StartScript = ObjectOf<'start-script'>;

/** Behaviour of start scripts that a chart's values don't show: in commands, and in ConfigMaps that pods run. */
export function startScripts(programs: readonly Program[], configMaps: readonly ConfigMap[]): StartScript[] {
  const commands = programs.flatMap(({ name, command }) =>
    command === null ? [] : scriptObject(name, command.value.join('\n'), command.place),
  );
  const inMaps = configMaps.flatMap(({ name, texts }) =>
    texts.flatMap(({ key, text, place }) => scriptObject(`${key} in the ConfigMap ${name}`, text, place)),
  );
  return [...commands, ...inMaps];
}

function scriptObject(name: string, text: string, place: StartScript['place']): StartScript[] {
  const data = {
    printedSecret: printedSecret(text),
    asksSentinel: /get-master-addr-by-name/.test(text) && /\breplicaof\b|\bslaveof\b/i.test(text),
    assumesPrimary:
      /REPLICATION_MODE="?master\b/.test(text) ||
      /\b(?:POD_ORDINAL|ORDINAL|POD_INDEX|INDEX)\}?"?\s*(?:!=|==?|-eq|-ne)\s*"?0\b/.test(text),
  };
  return data.printedSecret !== null || data.asksSentinel ? [{ kind: 'start-script', name, place, data }] : [];
}

/** `cat FILE` on a line of its own, after a password was written there. */
function printedSecret(text: string): string | null {
  const written = new Set<string>();
  for (const line of text.split('\n')) {
    const [, into] =
      /\b(?:auth-pass|requirepass|masterauth|sentinel-pass)\b.*>>?\s*"?([\w./${}-]+)"?\s*$/.exec(line) ?? [];
    if (into !== undefined) written.add(into);
    const [, shown] = /^\s*cat\s+"?([\w./${}-]+)"?\s*;?\s*$/.exec(line) ?? [];
    if (shown !== undefined && written.has(shown)) return shown;
  }
  return null;
}
