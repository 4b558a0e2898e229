import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { bytesOf } from '../../common/files/bytes-of.ts';
import { decodeText } from '../../common/files/text-file.ts';
import { configName, configNames } from '../../config/load.ts';
import { mainName } from '../../diagnose/judge/causes/config/server-start.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { oldFileName } from '../files/old-files.ts';
import { commandOption, type LineEdits, stackDirective, withEdits } from '../files/yaml-directives.ts';
import { createFile } from '../operations/create-file.ts';
import { editFile, type FileEdits } from '../operations/edit-file.ts';
import type { Operation } from '../plan/operation.ts';
import { linesNaming, linesSaying } from '../saving/edit-lines.ts';
import type { Lasting } from '../saving/lasting.ts';
import { pairsWith } from '../saving/save.ts';
import { written } from '../saving/setting-kinds.ts';

/** A setting that a file of the project has to say. */
interface FileWish {
  lasting: Extract<Lasting, { by: 'line' | 'command' }>;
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

/** The other servers that a file would change with this text. */
type OthersChanged = (file: string, text: string) => Promise<string[]>;

/** Changes each file once, whatever it has to say for how many servers. Of two partners, both are saved or neither. */
export async function fileSteps<Wish extends FileWish>(
  wishes: readonly Wish[],
  project: string,
  othersChanged: OthersChanged,
): Promise<FileSteps & { refused: Wish[] }> {
  const operations: Operation[] = [];
  for (const [file, own] of Map.groupBy(wishes, ({ lasting }) => lasting.file)) {
    const { edits, settings, text, unfit } = changesOf(textOf(file, project), own);
    const others = unfit === undefined && edits.length > 0 ? await othersChanged(file, text) : [];
    if (unfit !== undefined || others.length > 0) {
      const failed = unfit === undefined ? own : [unfit];
      const partners = pairsWith(failed.map(({ name }) => name));
      const refused = wishes.filter((wish) => failed.includes(wish) || partners.includes(wish.name));
      const rest = await fileSteps(
        wishes.filter((wish) => !refused.includes(wish)),
        project,
        othersChanged,
      );
      const shared = others.length === 0 ? '' : `, but not for ${listed(others)}, which uses the same lines`;
      const byHand = refused.map(({ lasting, name, value }) => handText(lasting, name, value) + shared);
      return { ...rest, byHand: [...new Set([...byHand, ...rest.byHand])], refused: [...refused, ...rest.refused] };
    }
    const switchesLog = own.some(({ name, isChanged }) => isChanged && name === 'appendonly');
    if (edits.length + settings.length > 0)
      operations.push(
        edit(file, edits, project, { ...(settings.length > 0 && { settings }), ...(switchesLog && { switchesLog }) }),
      );
  }
  return { operations, byHand: [], refused: [] };
}

/** `unfit`: the first wish that a person has to write. */
function changesOf<Wish extends FileWish>(old: string, wishes: readonly Wish[]) {
  const edits: LineEdits = [];
  const settings = new Map<string, NonNullable<FileEdits['settings']>[number]>();
  let text = old;
  const unfit = wishes.find(({ lasting, name, value }) => {
    if (lasting.by === 'line' && isConf(old, lasting, name)) {
      const [from, lines] = [linesNaming(old, mainName(name)), linesSaying(name, value, !/^\s*include\s/im.test(old))];
      if (from.join() !== lines.join()) settings.set(name, { name: mainName(name), from, lines });
      // Something fills in a template.
      return from.some((line) => /\$\{|\{\{/.test(line));
    }
    const more =
      lasting.by === 'line'
        ? embeddedEdit(text, lasting.line ?? 0, name, value)
        : commandOption(text, { ...lasting, name, value: written(name, value) });
    const next = more && withEdits(text, more);
    if (more === null || next === null) return true;
    if (next !== text) edits.push(...more);
    text = next;
    return false;
  });
  return { edits, settings: [...settings.values()], text, unfit };
}

const isConf = (text: string, { file, line }: { file: string; line?: number }, name: string): boolean =>
  line === undefined ||
  (!/\.ya?ml$/.test(file) && linesNaming(text.split('\n')[line - 1] ?? '', mainName(name)).length > 0);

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

const textOf = (file: string, project: string): string => decodeText(bytesOf(join(project, file)) ?? Buffer.alloc(0));

/** A setting inside a file of another kind, such as a ConfigMap or an env file. */
function embeddedEdit(text: string, line: number, name: string, value: string): LineEdits | null {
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
  if (lasting.line === undefined) return `Set \`${setting}\` in ${lasting.file}`;
  // They add up.
  const others = name === 'save' ? ' and remove any other `save` lines' : '';
  return `Change ${lasting.file}, line ${lasting.line}, to \`${setting}\`${others}`;
}

const edit = (file: string, edits: LineEdits, project: string, more: Partial<FileEdits> = {}): Operation =>
  editFile({
    file,
    edits: [...edits],
    keptAs: oldFileName(file, new Date().toISOString(), project),
    ...more,
  });
