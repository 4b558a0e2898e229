import { isMap, isScalar, isSeq, type Pair, type ParsedNode, type Scalar } from 'yaml';
import { edited } from '../../diagnose/judge/actions/edit.ts';
import { type ParsedYaml, parseYaml } from '../../diagnose/sources/files/yaml/parse.ts';
import { environmentEdits } from './environment-edits.ts';

export type LineEdits = ({ line: number } & ({ find: string; replace: string } | { insertBelow: string }))[];
type Node = ParsedNode | null | undefined;

const entry = (map: Node, key: string): Pair<ParsedNode, ParsedNode | null> | undefined =>
  isMap(map)
    ? (map.items.find((pair) => isScalar(pair.key) && String(pair.key.value) === key) as
        | Pair<ParsedNode, ParsedNode | null>
        | undefined)
    : undefined;

const lineAt = ({ lines }: ParsedYaml, offset: number): number => lines.linePos(offset).line;
const sourceOf = ({ text }: ParsedYaml, { range }: ParsedNode): string => text.slice(range[0], range[1]);

/** What is plain in YAML and can be nothing but a text. */
const yamlText = (value: string): string =>
  /^[A-Za-z][\w.-]*$/.test(value) || /^\d+([kmg]b?)?$/.test(value) ? value : JSON.stringify(value);

/** How `stack.directives` of a rediscue.yaml gets a value. Null: it is written in a way that a person has to change. */
export function stackDirective(text: string, name: string, value: string): LineEdits | null {
  const yaml = parseYaml(text);
  const [root] = yaml.documents;
  const line = `${name}: ${yamlText(value)}`;
  if (yaml.problems.length > 0 || yaml.documents.length > 1) return null;
  if (!isMap(root)) return root == null || sourceOf(yaml, root) === '' ? belowComments(text, line) : null;
  const stack = entry(root, 'stack');
  const [first] = root.items;
  if (stack === undefined) {
    if (root.flow || first === undefined || !isScalar(first.key)) return null;
    const key = sourceOf(yaml, first.key as ParsedNode);
    const added = `stack:\n  directives:\n    ${line}\n\n`;
    return [{ line: lineAt(yaml, first.key.range[0]), find: `${key}:`, replace: `${added}${key}:` }];
  }
  const directives = entry(stack.value, 'directives');
  const stackLine = lineAt(yaml, stack.key.range[0]);
  if (directives === undefined)
    return isBlock(stack.value)
      ? [
          { line: stackLine, insertBelow: '  directives:' },
          { line: stackLine + 1, insertBelow: `  ${line}` },
        ]
      : null;
  const present = entry(directives.value, name);
  if (present !== undefined) return isScalar(present.value) ? replaced(yaml, present, yamlText(value)) : null;
  const [other] = isMap(directives.value) && directives.value.flow ? directives.value.items : [];
  if (other !== undefined && isScalar(other.key)) {
    const key = sourceOf(yaml, other.key as ParsedNode);
    return [{ line: lineAt(yaml, other.key.range?.[0] ?? 0), find: `${key}:`, replace: `${line}, ${key}:` }];
  }
  return isBlock(directives.value) ? [{ line: lineAt(yaml, directives.key.range[0]), insertBelow: `  ${line}` }] : null;
}

/** Each entry has a line of its own, or there is none yet. */
const isBlock = (node: Node): boolean =>
  node == null || (isScalar(node) && node.value === null) || (isMap(node) && !node.flow) || isEmptyText(node);

const isEmptyText = (node: Node): boolean => isScalar(node) && node.value === '' && node.type === 'PLAIN';

function replaced(
  yaml: ParsedYaml,
  { key, value }: Pair<ParsedNode, ParsedNode | null>,
  text: string,
): LineEdits | null {
  if (value === null) return null;
  const find = yaml.text.slice(key.range[0], value.range[1]);
  const before = yaml.text.slice(key.range[0], value.range[0]);
  return find.includes('\n') ? null : [{ line: lineAt(yaml, key.range[0]), find, replace: `${before}${text}` }];
}

/** A file that has nothing but comments. */
function belowComments(text: string, line: string): LineEdits | null {
  const last = text.trimEnd().split('\n').length;
  return ['stack:', '  directives:', `  ${line}`].map((insertBelow, index) => ({ line: last + index, insertBelow }));
}

/** Where a compose service takes options. */
export interface ServiceOptions {
  service: string;
  /** `redis-server`, where the service has no command yet. Null: its image has a start script of its own. */
  program: string | null;
  /** It takes them from here, and not from its command. `isSet`: by any file. */
  variable?: { name: string; isSet: boolean };
}

interface CommandOption extends ServiceOptions {
  name: string;
  value: string;
}

export const serviceIn = (yaml: ParsedYaml, service: string): Node =>
  entry(entry(yaml.documents[0], 'services')?.value, service)?.value;

export function optionsNode(yaml: ParsedYaml, { service, variable }: ServiceOptions): Node {
  const node = entry(serviceIn(yaml, service), variable ? 'environment' : 'command')?.value;
  if (variable === undefined) return node;
  return isSeq(node)
    ? node.items.find((item) => String(item).startsWith(`${variable.name}=`))
    : entry(node, variable.name)?.value;
}

/** How a compose service gets an option. Null: it is written in a way that a person has to change. */
export function commandOption(text: string, option: CommandOption): LineEdits | null {
  const yaml = parseYaml(text);
  const plain = option.name === 'replicaof' ? /^[\w.:-]+ \d+$/ : /^[\w.%-]+$/;
  if (!isMap(serviceIn(yaml, option.service)) || !plain.test(option.value)) return null;
  const node = optionsNode(yaml, option);
  const edits = node === undefined ? firstOption(yaml, option) : inCommand(yaml, node, option);
  return edits !== null && hasOption(withEdits(text, edits), option) ? edits : null;
}

function firstOption(yaml: ParsedYaml, { service, program, variable, name, value }: CommandOption): LineEdits | null {
  const text = `--${name} ${value}`;
  if (variable === undefined) return newCommand(yaml, serviceIn(yaml, service), program, text);
  // A new entry would hide the options of an env file.
  if (variable.isSet) return null;
  const edits = environmentEdits('', yaml.text, service, [{ name: variable.name, from: () => ({ text, edits: [] }) }]);
  return edits.map(({ file: _, ...edit }) => edit);
}

function newCommand(yaml: ParsedYaml, settings: Node, program: string | null, words: string): LineEdits | null {
  const image = entry(settings, 'image');
  if (program === null || image === undefined || (isMap(settings) && settings.flow)) return null;
  return [{ line: lineAt(yaml, image.key.range[0]), insertBelow: `command: ${program} ${words}` }];
}

function inCommand(yaml: ParsedYaml, command: Node, { name, value }: CommandOption): LineEdits | null {
  if (isScalar(command)) return inLine(yaml, command, name, value);
  if (!isSeq(command)) return null;
  const items = command.items.filter((item): item is Scalar.Parsed => isScalar(item));
  const flag = items.findIndex((item) => item.value === `--${name}`);
  const present = items[flag + 1];
  if (flag >= 0)
    return present === undefined
      ? null
      : [{ line: lineAt(yaml, present.range[0]), ...spanned(yaml, items[flag] as Scalar.Parsed, present, value) }];
  // `sh -c 'redis-server --save ""'`
  const line =
    items.find((item) => String(item.value).startsWith(`--${name} `)) ??
    items.find((item) => /(redis|valkey)-server\s|\s\S*(redis|valkey)-server$/.test(String(item.value)));
  if (line !== undefined) return inLine(yaml, line, name, value);
  const first = items.find((item) => String(item.value).startsWith('--'));
  const beside = first ?? items.at(-1);
  if (beside === undefined) return null;
  const source = sourceOf(yaml, beside);
  const at = lineAt(yaml, beside.range[0]);
  const quote = quoteOf(source);
  const values = value.split(' ').map((each) => `${quote}${each}${quote}`);
  const words = [command.flow ? `${quote}--${name}${quote}` : `--${name}`, ...values];
  const all = first === undefined ? [source, ...words] : [...words, source];
  const { col } = yaml.lines.linePos(beside.range[0]);
  // The dash is two columns before its item.
  return [
    { line: at, find: source, replace: all.join(command.flow ? ', ' : `\n${' '.repeat(Math.max(0, col - 3))}- `) },
  ];
}

/** As the words around it have. A number needs quotes: compose takes only texts. */
const quoteOf = (source: string): string => (source.startsWith("'") ? "'" : '"');

/** An option and its value may be on one line, where the value alone could be there twice. */
function spanned(yaml: ParsedYaml, flag: Scalar.Parsed, present: Scalar.Parsed, value: string) {
  const quote = quoteOf(sourceOf(yaml, present));
  const isOneLine = lineAt(yaml, flag.range[0]) === lineAt(yaml, present.range[0]);
  const from = isOneLine ? flag.range[0] : present.range[0];
  return {
    find: yaml.text.slice(from, present.range[1]),
    replace: `${yaml.text.slice(from, present.range[0])}${quote}${value}${quote}`,
  };
}

/** In a command that is one text. What follows an option may be secret, and is not repeated. */
function inLine(yaml: ParsedYaml, command: Scalar.Parsed, name: string, value: string): LineEdits | null {
  const source = sourceOf(yaml, command);
  const at = (index: number) => lineAt(yaml, command.range[0] + index);
  const present = new RegExp(`(--${name}(?:[ =]+))([\\w.%-]+|""|'')(?![\\w.%$-])`).exec(source);
  if (present !== null) return [{ line: at(present.index), find: present[0], replace: `${present[1]}${value}` }];
  if (new RegExp(`--${name}[\\s=]`).test(source)) return null;
  const first = /--[a-z][\w-]*/.exec(source);
  if (first !== null) return [{ line: at(first.index), find: first[0], replace: `--${name} ${value} ${first[0]}` }];
  const last = /([\w./-]+)["']?\s*$/.exec(source);
  return last?.[1] === undefined
    ? null
    : [{ line: at(last.index), find: last[1], replace: `${last[1]} --${name} ${value}` }];
}

/** The text with these edits; null if one doesn't fit. */
export function withEdits(text: string, edits: LineEdits): string | null {
  let bytes: Buffer | string = Buffer.from(text);
  for (const edit of edits) if (typeof bytes !== 'string') bytes = edited(bytes, { file: '', ...edit });
  return typeof bytes === 'string' ? null : bytes.toString('utf8');
}

function hasOption(text: string | null, { name, value, ...where }: CommandOption): boolean {
  const yaml = parseYaml(text ?? '');
  const command = optionsNode(yaml, where);
  const items = isSeq(command) ? command.items : [command];
  const words = items.flatMap((item) => (isScalar(item) ? String(item.value).split(/[\s="']+/) : []));
  // The last one wins.
  const at = words.lastIndexOf(`--${name}`);
  // In a shell script, it must not be the option of another program.
  const isServer = (word = '') => /(redis|valkey)-server$/.test(word);
  const start = words.slice(0, at).findLast((word) => isServer(word) || /^[&|]+$|;$/.test(word));
  if (words.some((word) => isServer(word)) && !isServer(start)) return false;
  return yaml.problems.length === 0 && at >= 0 && `${words.slice(at + 1).join(' ')} `.startsWith(`${value} `);
}
