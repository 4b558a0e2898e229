import { maskSecrets } from './mask-text.ts';
import { isVariableName } from './placeholder.ts';
import { hideRestIn } from './rest-of-password.ts';
import { isSecretName, secretOptionNames } from './secret-names.ts';

/** A name and what leads to its value: `NAME=`, `"name": `, `'name' => `, `name: NAME, value: `. */
const assignment = /(?<![\w.-])([\w.-]+)(?:["']?,\s*["']?value)?["'\]]{0,2}[ \t]*(?:=>|:=|=|:(?!\/\/))[ \t]*/g;
const instruction = /^(?:ENV|ARG)[ \t]+(\w+)[ \t]+/g;
const options = `(?<![\\w-])--?(?:${secretOptionNames})|-cli\\b.{0,200}?[\\s"']-a`;
/** An option whose value is the next word, or the next item of a list. */
const option = new RegExp(`(?:${options})["']?[,\\s]+`, 'gi');
const optionAtEnd = new RegExp(`(?:${options}|^\\s*- ["']?-a)["']?[,\\s\\\\]*$`, 'i');

const quoted = /^(["'`])(?:\\.|(?!\1).|\1(?=\w))*\1?/;
/** Without quotes, a value may have spaces: it goes on to the next setting or option. */
const words = /^.+?(?=,?\s["']?[\w.-]+["']? ?[=:]|\s--?\w|$)/;
/** In a file, the password of a URL may have spaces, too. */
const login = /(:\/\/[^\s/@:]*:)(?!\d{1,5}(?:\/\d*)?(?:[\s"',?]|$))(?:(?!:\/\/).){1,500}@/g;
const referenceInUrl = /:\/\/[^\s/@:]*:\$\{(\w+)\}@/;

/** `name: REDIS_PASSWORD` and `variable "password"` have their values on a line below. */
const entry = /^[\s-]*(?:["']?name["']?\s*[:=]\s*|variable\s+)["']?([\w.-]+)["']?\s*[,{]?\s*$/;
const entryValue = /^\s*["']?(?:value|default)["']?\s*[:=]\s*/;

/**
 * The lines of a file, for a screen. A file has more forms than a sentence: a password may be several ordinary words,
 * or be on the line below its name.
 */
export function maskLines(text: string): string[] {
  let isAfterOption = false;
  let isInEntry = false;
  /** Lines that are deeper than this are a secret. */
  let blockDepth = Number.POSITIVE_INFINITY;
  return text.split(/\r?\n/).map((line) => {
    const depth = line.search(/\S/);
    if (depth === -1) return line;
    if (depth > blockDepth) return `${line.slice(0, depth)}***`;
    const ofEntry = isInEntry ? entryValue.exec(line) : null;
    const lead = isAfterOption ? /^\s*(?:- )?/.exec(line) : ofEntry;
    const values = [...(lead === null ? [] : [{ at: lead[0].length, form: words }]), ...valuesIn(line)];
    const name = entry.exec(line)?.[1];
    isInEntry = name === undefined ? isInEntry && !/^\s*[-}]/.test(line) : isSecretName(name);
    isAfterOption = optionAtEnd.test(line);
    const isBlock = values.some(({ at }) => /^[|>][+-]?\s*$/.test(line.slice(at)));
    blockDepth = isBlock ? depth : Number.POSITIVE_INFINITY;
    const masked = hideRestIn(maskSecrets(hidden(line, values).replace(login, '$1***@')));
    const variable = line.split('@').length === 2 ? referenceInUrl.exec(line)?.[1] : undefined;
    return variable && isVariableName(variable) ? masked.replace(':***@', () => `:\${${variable}}@`) : masked;
  });
}

/** The offset of a secret, and the pattern that matches it if it isn't quoted. */
interface Value {
  at: number;
  form: RegExp;
}

function valuesIn(line: string): Value[] {
  const named = [...line.matchAll(assignment), ...line.matchAll(instruction)];
  const after = (form: RegExp) => (match: RegExpExecArray) => ({ at: match.index + match[0].length, form });
  return [
    ...named.filter(([, name = '']) => isSecretName(name)).map(after(words)),
    ...[...line.matchAll(option)].map(after(/^(?!--)\S+/)),
  ].sort((one, other) => one.at - other.at);
}

function hidden(line: string, values: readonly Value[]): string {
  let shown = '';
  let from = 0;
  for (const { at, form } of values) {
    if (at < from) continue;
    const [value] = quoted.exec(line.slice(at)) ?? form.exec(line.slice(at)) ?? [];
    if (value === undefined || isReference(value)) continue;
    shown += `${line.slice(from, at)}***`;
    from = at + value.length;
  }
  return shown + line.slice(from);
}

const isReference = (value: string): boolean => isVariableName(/^["'\\]*\$+[{(]?(\w+)\W*$/.exec(value)?.[1] ?? '');
