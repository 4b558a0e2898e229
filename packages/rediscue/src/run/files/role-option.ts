import { isMap, isScalar, isSeq } from 'yaml';
import { optionsIn } from '../../diagnose/judge/causes/config/server-start.ts';
import { parseYaml } from '../../diagnose/sources/files/yaml/parse.ts';
import { commandOption, optionsNode, type ServiceOptions, serviceIn, withEdits } from './yaml-directives.ts';

// `--replicaof` in the text of a file that declares a server's command. A role is `host port`, or empty for a primary.

type Range = readonly [from: number, to: number];

export interface CommandSyntax {
  /** The part of the file that belongs to this server. */
  findPart(text: string): Range | null;
  readCommand(text: string): string[];
  /** Both return null if a person has to do it. */
  removeRole(text: string): string | null;
  addRole(text: string, role: string): string | null;
}

const word = String.raw`(?!--)[\w.:$\{\}-]+`;
const gap = String.raw`(?:\s|\\\r?\n)`;
const roleOption = new RegExp(
  `${gap}*--(?:replicaof|slaveof)${gap}+(?:"${word} +${word}"|'${word} +${word}'|${word}${gap}+${word})(?![^\\s"';&|])`,
  'g',
);

const splice = (text: string, [from, to]: Range, part: string): string => text.slice(0, from) + part + text.slice(to);
const removeIn = (text: string, range: Range): string =>
  splice(text, range, text.slice(...range).replace(roleOption, ''));

/** Systemd skips the comments between the lines of one command. */
const continuation = /\\\r?\n(?:[ \t]*[#;].*\r?\n)*/g;

/** Null if it has such a comment, which an edit could join to the next line. */
function findEditableStart(text: string): Range | null {
  const range = findExecStart(text);
  return range && /\n[ \t]*[#;]/.test(text.slice(...range)) ? null : range;
}

function findExecStart(text: string): Range | null {
  const line = [
    ...text.matchAll(new RegExp(String.raw`^[ \t]*ExecStart[ \t]*=(?:${continuation.source}|.)*`, 'gm')),
  ].at(-1);
  return line ? [line.index, line.index + line[0].length] : null;
}

export const unitSyntax: CommandSyntax = {
  findPart: findExecStart,
  readCommand: (text) => [text.slice(...(findExecStart(text) ?? [0, 0])).replaceAll(continuation, ' ')],
  removeRole: (text) => {
    const range = findEditableStart(text);
    return range && removeIn(text, range);
  },
  addRole: (text, role) => {
    const range = findEditableStart(text);
    // A shell or a script may not pass it on.
    if (range === null || !/^[^=]*=\s*\S*-server(\s|$)/.test(text.slice(...range))) return null;
    return splice(text, [range[1], range[1]], ` --replicaof ${role}`);
  },
};

/** `program`: the server of its image. */
export const serviceSyntax = (options: ServiceOptions, program: string): CommandSyntax => ({
  findPart: (text) => {
    const node = serviceIn(parseYaml(text), options.service);
    return isMap(node) ? [node.range[0], node.range[1]] : null;
  },
  readCommand: (text) => readService(text, options),
  removeRole: (text) => removeFromService(text, options, program),
  addRole: (text, value) => {
    if (!endsInServer(readService(text, options).join(' ').trim())) return null;
    const edits = commandOption(text, { ...options, name: 'replicaof', value });
    return edits && withEdits(text, edits);
  },
});

function readService(text: string, options: ServiceOptions): string[] {
  const node = optionsNode(parseYaml(text), options);
  const words = (isSeq(node) ? node.items : [node]).flatMap((item) => (isScalar(item) ? `${item.value ?? ''}` : []));
  return words.map((each) => each.replace(/^\w+=/, '').replaceAll(/\\\n/g, ' '));
}

/** Only then does an added option reach the server. Its image takes options or a redis.conf for the server's. */
function endsInServer(command: string): boolean {
  const [, ...after] = command.split(/(?:redis|valkey)-server\b/);
  return after.length === 0
    ? /^(?:$|-|\S+\.conf(?:\s|$))/.test(command)
    : after.length === 1 && !/[;&|]/.test(String(after));
}

function removeFromService(text: string, options: ServiceOptions, program: string): string | null {
  const node = optionsNode(parseYaml(text), options);
  if (node == null) return text;
  const range = [node.range[0], node.range[1]] as const;
  const items = isSeq(node) ? node.items : [];
  const first = items.findIndex((item) => /^--(replicaof|slaveof)( |$)/.test(String(item)));
  const next = items.findIndex((item, index) => index > first && String(item).startsWith('--'));
  // An empty command would take the image's own away.
  if (first === 0 && next === -1) return splice(text, [items[0]?.range[0] ?? 0, items.at(-1)?.range[1] ?? 0], program);
  if (!options.variable && isScalar(node) && String(node.value).replace(roleOption, '').trim() === '')
    return splice(text, range, text.slice(...range).replace(/--[^"']*\w\}?/, program));
  if (first === -1) return removeIn(text, range);
  const [from, to] =
    next === -1
      ? [items[first - 1]?.range[1], items.at(-1)?.range[1]]
      : [items[first]?.range[0], items[next]?.range[0]];
  return from === undefined || to === undefined ? null : splice(text, [from, to], '');
}

/** A variable that is no option's value may stand for whole options. */
export const mayHideOptions = (command: readonly string[]): boolean =>
  command
    .join(' ')
    .replaceAll(/--[\w-]+\s+(?!--)\S+/g, '')
    .includes('$');

export const readRole = (text: string, syntax: CommandSyntax): string =>
  optionsIn(syntax.readCommand(text)).get('replicaof') ?? '';

const readOthers = (text: string, syntax: CommandSyntax): string =>
  String([...optionsIn(syntax.readCommand(text))].filter(([name]) => name !== 'replicaof'));

function setRole(text: string, syntax: CommandSyntax, role: string): string | null {
  if (readRole(text, syntax) === role) return text;
  const bare = syntax.removeRole(text);
  if (bare === null || readRole(bare, syntax) !== '') return null;
  return role === '' ? bare : syntax.addRole(bare, role);
}

/**
 * The file with this role; null if a person has to write it. `original`: the file before our first edit, so that an
 * undo brings back the user's own spelling, unless they have edited this server since.
 */
export function withRole(text: string, syntax: CommandSyntax, role: string, original = text): string | null {
  const readPart = (whole: string | null) => {
    const range = whole === null ? null : syntax.findPart(whole);
    return range && (whole as string).slice(...range);
  };
  const isOurs = readPart(setRole(original, syntax, readRole(text, syntax))) === readPart(text);
  const [range, part] = [syntax.findPart(text), readPart(setRole(isOurs ? original : text, syntax, role))];
  if (range === null || part === null) return null;
  const next = splice(text, range, part);
  return readRole(next, syntax) === role && readOthers(next, syntax) === readOthers(text, syntax) ? next : null;
}
