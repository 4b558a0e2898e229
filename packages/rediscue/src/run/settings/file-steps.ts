import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { bytesOf } from '../../common/bytes-of.ts';
import { decodeText } from '../../common/text-file.ts';
import { configName, configNames } from '../../config/load.ts';
import { oldFileName } from '../old-files.ts';
import type { Operation } from '../operation.ts';
import { createFile } from '../operations/create-file.ts';
import { editFile } from '../operations/edit-file.ts';
import { written } from './kinds.ts';
import type { Lasting } from './lasting.ts';
import { confEdits } from './mounted-conf.ts';
import { commandOption, type LineEdits, stackDirective, withEdits } from './yaml-directives.ts';

/** A setting that a file of the project has to say. */
export interface FileWish {
  lasting: Extract<Lasting, { by: 'line' | 'mount' | 'command' }>;
  name: string;
  value: string;
  /** The same run changes it on the server. */
  isChanged?: boolean;
}

interface FileSteps {
  operations: Operation[];
  /** What a person has to write. */
  byHand: string[];
}

/** Changes each file once, whatever it has to say for how many servers. */
export function fileSteps(wishes: readonly FileWish[], project: string): FileSteps {
  const files = new Map<string, { text: string; edits: LineEdits }>();
  const byHand: string[] = [];
  for (const { lasting, name, value } of wishes) {
    const { file } = lasting;
    const { text, edits } = files.get(file) ?? { text: textOf(file, project), edits: [] };
    const more = editsFor(text, { lasting, name, value });
    const next = more === null ? null : withEdits(text, more);
    if (next === text) continue;
    if (more !== null && next !== null) files.set(file, { text: next, edits: [...edits, ...more] });
    else byHand.push(handText(lasting, name, value));
  }
  const switchesLog = (file: string) =>
    wishes.some(({ lasting, name, isChanged }) => isChanged && name === 'appendonly' && lasting.file === file);
  return {
    operations: [...files].map(([file, { edits }]) => edit(file, edits, project, switchesLog(file))),
    byHand: [...new Set(byHand)],
  };
}

function editsFor(text: string, { lasting, name, value }: FileWish): LineEdits | null {
  if (lasting.by === 'mount') return confEdits(text, name, value);
  return lasting.by === 'line'
    ? lineEdit(text, lasting.line, name, value)
    : commandOption(text, { ...lasting, name, value: written(name, value) });
}

/** Writes directives of a stack into rediscue.yaml, which `rediscue up` reads. */
export function stackFileSteps(settings: readonly { name: string; value: string }[], project: string): FileSteps {
  const file = configNames.find((name) => existsSync(join(project, name)));
  if (file === undefined) {
    const lines = settings.map(({ name, value }) => `    ${name}: ${JSON.stringify(written(name, value))}\n`);
    return {
      operations: [createFile({ file: configName, text: `stack:\n  directives:\n${lines.join('')}` })],
      byHand: [],
    };
  }
  let text = textOf(file, project);
  const edits: LineEdits = [];
  const byHand: string[] = [];
  for (const { name, value } of settings) {
    const more = stackDirective(text, name, written(name, value));
    const next = more === null ? null : withEdits(text, more);
    if (next === text) continue;
    if (more === null || next === null)
      byHand.push(`Add \`${name}: ${written(name, value)}\` to stack.directives in ${file}`);
    else {
      edits.push(...more);
      text = next;
    }
  }
  return { operations: edits.length === 0 ? [] : [edit(file, edits, project)], byHand };
}

const textOf = (file: string, project: string): string =>
  decodeText(bytesOf(join(project, file)) ?? Buffer.alloc(0)).text;

/** A line of a redis.conf, also inside another file: `maxmemory 1gb`. */
function lineEdit(text: string, line: number, name: string, value: string): LineEdits | null {
  const now = text.split('\n')[line - 1] ?? '';
  // Redis reads all words that follow as the value: `save 3600 1`.
  const words = String.raw`(?:"[^"$]*"|[^\s"'#$]+)(?:[ \t]+(?!--)[\w.:*-]+(?=[\s"']|$))*`;
  // Among these letters, `$` is an event and no variable.
  const old = name === 'notify-keyspace-events' ? String.raw`(?:[AKEa-z$]+(?=[\s"']|$)|${words})` : words;
  const [found, before] = new RegExp(`(\\b(?<!\\w-)${name}\\s+)${old}`, 'i').exec(now) ?? [];
  if (found === undefined || before === undefined || value.includes(' ')) return null;
  return [{ line, find: found, replace: `${before}${written(name, value)}` }];
}

function handText(lasting: FileWish['lasting'], name: string, value: string): string {
  const setting = `${name} ${written(name, value)}`;
  if (lasting.by === 'command') {
    const { variable, service, file } = lasting;
    return `Add \`--${setting}\` to ${variable?.name ?? 'the command'} of ${service} in ${file}`;
  }
  if (lasting.by === 'mount') return `Set \`${setting}\` in ${lasting.file}`;
  // They add up.
  const others = name === 'save' ? ' and remove any other `save` lines' : '';
  return `Change ${lasting.file}, line ${lasting.line}, to \`${setting}\`${others}`;
}

const edit = (file: string, edits: LineEdits, project: string, switchesLog = false): Operation =>
  editFile({
    file,
    edits: [...edits],
    keptAs: oldFileName(file, new Date().toISOString(), project),
    ...(switchesLog && { switchesLog }),
  });
