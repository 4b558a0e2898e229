import type { FilePlace } from '../../../../facts/index.ts';
import type { Setting } from '../environment/names.ts';
import type { AlteredValue, Use, Yields } from '../reading.ts';

/** The value of an expression in code, or in a settings file, as far as files show it. */
export type Value =
  | { kind: 'text'; text: string; place: FilePlace; altered?: AlteredValue }
  /**
   * A variable of the environment, and what counts where it is not set. `yields`: when that counts; absent: which of
   * two comes first is not known. `isSilent`: only the library asks for it, and no code names it. `isCut`: code changes
   * the text, such as by taking off a scheme.
   */
  | {
      kind: 'variable';
      name: string;
      otherwise: Value;
      place: FilePlace;
      yields?: Yields | undefined;
      isSilent?: true;
      isCut?: true;
    }
  /** Texts in a row: `"redis://" + host`. */
  | { kind: 'joined'; parts: Value[]; place: FilePlace }
  | { kind: 'list'; items: Value[]; place: FilePlace }
  /** Nothing is given: `null`, `nil`. */
  | { kind: 'none' }
  /** It is only known while the program runs. */
  | { kind: 'unknown' };

/** One part of a connection, as code or a settings file gives it. */
export interface ClientPart {
  setting: Setting;
  value: Value;
  form?: Use['form'];
  isOpen?: Use['isOpen'];
  /** The only part given here of a URL that code takes apart. */
  taken?: { setting: Setting; place: FilePlace | null };
  /** It is the library's own default. */
  isDefault?: true;
  /** This value applies because the library ignores the one that it is given. */
  ignored?: Use['ignored'];
}

export const none: Value = { kind: 'none' };
export const unknown: Value = { kind: 'unknown' };

export const textValue = (text: string, place: FilePlace): Value => ({ kind: 'text', text, place });
export const variableValue = (name: string, place: FilePlace, otherwise: Value = none): Value => ({
  kind: 'variable',
  name,
  otherwise,
  place,
  yields: 'unset',
});

/** The most parts of a chain or a joined text. A longer one isn't an address. */
const maxParts = 64;

/** Texts in a row, neighbours made one; beside variables each keeps its line. */
export function joinedValue(parts: readonly Value[], place: FilePlace): Value {
  const flat: Value[] = [];
  const all = parts.flatMap((each) => (each.kind === 'joined' ? each.parts : [each]));
  const isFixed = all.every(({ kind }) => kind === 'text');
  for (const part of all) {
    const last = flat.at(-1);
    const isBeside = part.kind === 'text' && last?.kind === 'text' && (isFixed || last.place.line === part.place.line);
    if (isBeside) flat[flat.length - 1] = { ...last, text: last.text + part.text };
    else flat.push(part.kind === 'none' || part.kind === 'list' ? unknown : part);
  }
  const [only] = flat;
  if (flat.length > maxParts) return unknown;
  return flat.length === 1 && only ? only : { kind: 'joined', parts: flat, place };
}

const isNothing = (value: Value): boolean =>
  value.kind === 'none' || value.kind === 'unknown' || (value.kind === 'text' && value.text === '');

/**
 * The first value; if it is a variable that isn't set, or an empty text, the second. `yields`: whether an empty
 * variable is replaced, too.
 */
export const orElse = (value: Value, otherwise: Value, yields: Yields = 'empty'): Value =>
  chain(value, otherwise, yields);

function chain(value: Value, otherwise: Value, yields: Yields | undefined, depth = 0): Value {
  if (isNothing(value)) return otherwise;
  if (value.kind !== 'variable' || depth > maxParts) return value;
  const own = isNothing(value.otherwise) ? { yields: yields && value.yields === 'empty' ? 'empty' : yields } : {};
  return { ...value, ...own, otherwise: chain(value.otherwise, otherwise, yields, depth + 1) };
}

/**
 * Several values that one name may have, in no order that files show: variables count first, because code that reads
 * one beside a fixed value falls back to the latter. Two different fixed values leave open which of them counts, and so
 * does a fixed value beside an unknown one.
 */
export function anyOf(values: readonly Value[]): Value {
  const known = values.filter(
    (each) => each.kind !== 'unknown' && each.kind !== 'none' && !(each.kind === 'text' && each.text === ''),
  );
  const whole = known.find((each) => hasLogin(each) && known.every((other) => isPartOf(other, each)));
  if (whole && known.length > 1) return whole;
  const all = known.filter((each) => each.kind === 'variable');
  const isRepeated = ({ name, otherwise }: (typeof all)[number], index: number) =>
    isNothing(otherwise) &&
    all.some((each, at) => each.name === name && (at < index || (at > index && !isNothing(each.otherwise))));
  const variables = all.filter((each, index) => !isRepeated(each, index)).slice(0, maxParts);
  // `f"{url}/0"` adds nothing to `url` beside it, and neither does a text made of unknown parts.
  const isMade = (each: Value) =>
    each.kind === 'joined' &&
    variables.length > 0 &&
    each.parts.every(
      (part) =>
        part.kind === 'text' ||
        part.kind === 'unknown' ||
        variables.some((one) => variablesIn(part).includes(one.name)),
    );
  const fixed = known.filter((each) => each.kind !== 'variable' && !isMade(each));
  const [first] = fixed;
  const isOne = fixed.every((each) => each.kind === 'text' && first?.kind === 'text' && each.text === first.text);
  const other = fixed.length > 1 ? unknown : (values.find((each) => each.kind === 'text') ?? none);
  const last = first !== undefined && (fixed.length === 1 || isOne) ? first : other;
  const chained = variables.reduceRight<Value>((otherwise, each) => chain(each, otherwise, undefined), last);
  const isReplaced = values.some((each) => each.kind === 'unknown') && variablesIn(chained).length === 0;
  return isReplaced ? unknown : chained;
}

/** `password@host`, as a row. */
export const hasLogin = (value: Value): boolean =>
  value.kind === 'joined' && value.parts.some((part) => part.kind === 'text' && part.text.includes('@'));

/** An address without a login beside the same with one. */
const isPartOf = (value: Value, whole: Value): boolean => {
  const names = variablesIn(value);
  const all = variablesIn(whole);
  return (
    value === whole || (names.length > 0 && names.length < all.length && names.every((name) => all.includes(name)))
  );
};

/** The variables that a value reads, the stronger first. */
export function variablesIn(value: Value): string[] {
  const names: string[] = [];
  const pending: Value[] = [value];
  for (let each = pending.pop(); each; each = pending.pop()) {
    if (each.kind === 'variable') {
      names.push(each.name);
      pending.push(each.otherwise);
    } else if (each.kind === 'joined') pending.push(...each.parts.toReversed());
    else if (each.kind === 'list') pending.push(...each.items.toReversed());
  }
  return names;
}

/** As a port's default, these numbers mean "not given". */
export const isNoPort = (text: string | null): boolean => text === '0' || text === '-1';

/** The text that counts when no variable is set; null when there is none. */
export function fixedText(value: Value): string | null {
  if (value.kind === 'text') return value.text;
  return value.kind === 'variable' ? fixedText(value.otherwise) : null;
}
