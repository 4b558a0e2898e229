import { dirname } from 'node:path/posix';
import { type Node, parseTree } from 'jsonc-parser';
import type { FilePlace } from '../../../../facts/index.ts';
import type { Files, ReadingProblem } from '../reading.ts';
import { jsonRefusal } from '../refusal/json.ts';
import { linesOf, tooDeepJsonAt } from '../settings/index.ts';
import { environmentOfFile } from './settings-file.ts';

/** A value of a settings file. */
interface Setting {
  /** As the file spells it: `Redis:Host`. */
  key: string;
  text: string;
  place: FilePlace;
}

/** Settings by their keys in lower case: .NET knows no case in them. */
export type Settings = ReadonlyMap<string, Setting>;

/** The settings files of one application. */
export interface Application {
  folder: string;
  /** By environment in lower case; '' for those that always count. */
  files: Map<string, Settings>;
}

const maxSettings = 5_000;

export function applicationsIn(paths: readonly string[], files: Files, problems: ReadingProblem[]): Application[] {
  const byFolder = new Map<string, Application>();
  for (const path of paths) {
    const text = files.text(path);
    if (text === null) continue;
    const environment = environmentOfFile(path) ?? '';
    const folder = dirname(path);
    const application = byFolder.getOrInsert(folder, { folder, files: new Map<string, Settings>() });
    application.files.set(environment, settingsIn(path, text, environment, problems));
  }
  return [...byFolder.values()];
}

/** The settings of an environment: its own file, merged over the common one. */
export const settingsFor = ({ files }: Application, environment: string): Settings =>
  new Map([...(files.get('') ?? []), ...(files.get(environment) ?? [])]);

function settingsIn(file: string, text: string, environment: string, problems: ReadingProblem[]): Settings {
  const found = new Map<string, Setting>();
  const lines = linesOf(file, text);
  const deep = tooDeepJsonAt(text);
  if (deep !== null) {
    problems.push({ place: lines.at(deep), why: 'this is nested too deeply to be read' });
    return found;
  }
  const user = { by: 'the application', starts: true, variant: environment || null };
  if (/redis|valkey/i.test(text)) problems.push(...jsonRefusal(file, text, user, { isStrict: false }));
  const add = (key: string, said: string, at: number) => {
    if (found.size < maxSettings) found.set(key.toLowerCase(), { key, text: said, place: lines.at(at) });
  };
  const visit = (node: Node, key: string): void => {
    const children = node.children ?? [];
    const below = (name: unknown) => (key === '' ? `${name}` : `${key}:${name}`);
    if (node.type === 'object') {
      for (const { children: [name, value] = [] } of children) if (name && value) visit(value, below(name.value));
    } else if (node.type === 'array') {
      const texts = children.flatMap((each) => (each.type === 'string' ? [String(each.value)] : []));
      if (texts.length > 0 && texts.length === children.length) add(key, texts.join(','), node.offset);
      for (const [index, each] of children.entries()) visit(each, below(index));
    } else if (node.type !== 'null' && node.value !== undefined) add(key, String(node.value), node.offset);
  };
  const root = parseTree(text, [], { allowTrailingComma: true });
  if (root) visit(root, '');
  return found;
}
