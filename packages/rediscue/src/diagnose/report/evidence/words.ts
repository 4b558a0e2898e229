import { clean, milliseconds } from '../../../common/text/layout.ts';
import type { AskedProbe, FactData, ProbeName } from '../../../facts/index.ts';

/** Says in a few words, with the numbers, what a probe saw. `family` is that of the cause that cites it. */
export type Describers = { [K in ProbeName]: (data: FactData<K>, family: string) => string | null };
type Ok<K extends AskedProbe> = Extract<FactData<K>, { state: 'ok' }>['value'];

/** An answer, or how it was withheld. */
export function answered<K extends AskedProbe>(data: FactData<K>, say: (value: Ok<K>) => string): string {
  const answer = data as { state: string; value?: unknown; reply?: string; afterMs?: number; why?: string };
  switch (answer.state) {
    case 'ok':
      return say(answer.value as Ok<K>);
    case 'timed-out':
      return `no answer after ${milliseconds(answer.afterMs ?? 0)}`;
    case 'refused':
    case 'unknown-command':
      return `refused: ${answer.reply}`;
    default:
      return answer.why ?? answer.state;
  }
}

export const list = (parts: readonly (string | null | undefined | false)[], between = ', '): string =>
  parts.filter(Boolean).join(between);
export const quoted = (text: string | null): string | null => (text === null ? null : `"${clean(text)}"`);
export const fields = (values: Readonly<Record<string, string>>, names: readonly string[]): string =>
  list(names.map((name) => values[name] !== undefined && `${name} ${values[name]}`));
