import { renameValue } from '../../common/text/shown-value.ts';
import { traitsOf } from '../../diagnose/judge/causes/traits.ts';
import { configuredName } from '../../facts/targets/source-name.ts';
import type { Member } from '../agent/members.ts';
import type { Overview } from './contract.ts';

const maxLength = 90;

/** Splits a long headline. `hit`: the servers that it is about. */
export function headingOf(sentence: string, cause: string | null, hit: readonly Member[]): Overview['heading'] {
  // If the server can't be reached, its address matters more than its name.
  const only = hit.length === 1 && traitsOf(cause).effect === 'writes-fail' ? hit[0]?.planned : undefined;
  const name = only && configuredName(only.target.fact);
  const text = name ? renameValue(sentence, only.subject.instance, name) : sentence;
  // The title needs some words, and a cut inside parentheses would leave them open.
  const cut = text.length > maxLength ? /(?<=.{40})(?:\. |(?<=\)), (?=and ))(?![^(]*\))/.exec(text) : null;
  if (cut === null) return { title: text, more: null };
  return { title: text.slice(0, cut.index), more: `${text.slice(cut.index + 2).replace(/^and /, 'And ')}.` };
}
