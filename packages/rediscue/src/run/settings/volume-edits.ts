import { isDeepStrictEqual } from 'node:util';
import { type Document, isMap, isScalar, isSeq, LineCounter, type Node, parseDocument } from 'yaml';
import { decodeText } from '../../common/files/text-file.ts';
import { edited } from '../../diagnose/judge/actions/edit.ts';
import type { FileEdits } from '../operations/edit-file.ts';

type LineEdit = FileEdits['edits'][number];

/**
 * The edits of a compose file that give a service a named volume at `folder`. `stray`: where it has one by mistake,
 * which is moved. Null if the file is written in a way that needs a person.
 */
export function volumeEdits(bytes: Buffer, service: string, folder: string, stray: string | null): LineEdit[] | null {
  const text = decodeText(bytes);
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, merge: true });
  const lineOf = (node: unknown): number => lineCounter.linePos((node as Node | undefined)?.range?.[0] ?? 0).line;
  const keyLine = (map: unknown, name: string): number =>
    lineOf(isMap(map) ? map.items.find(({ key }) => isScalar(key) && key.value === name)?.key : undefined);
  const wanted = plain(document);
  const own = wanted.services?.[service];
  if (!own) return null;
  const mounts = document.getIn(['services', service, 'volumes'], true);
  const items = isSeq(mounts) ? mounts.items : [];

  const move = (from: string): LineEdit[] =>
    items.flatMap((item, index) => {
      const target = isMap(item) ? item.get('target', true) : item;
      if (
        !isScalar(target) ||
        String(target.value)
          .split(':')
          .at(isMap(item) ? 0 : 1) !== from
      )
        return [];
      const [find, replace] = isMap(item) ? [from, folder] : [`:${from}`, `:${folder}`];
      if (isMap(item)) own.volumes[index].target = folder;
      else own.volumes[index] = own.volumes[index].replace(find, replace);
      return { line: lineOf(target), find, replace };
    });

  const mount = (entry: string): LineEdit[] => {
    own.volumes = [entry, ...(own.volumes ?? [])];
    if (!isSeq(mounts))
      return [{ line: keyLine(document.get('services'), service), insertBelow: `  volumes: ['${entry}']` }];
    if (mounts.flow) return [{ line: lineOf(mounts), find: '[', replace: `['${entry}', ` }];
    const line = keyLine(document.getIn(['services', service]), 'volumes');
    const depth = (number: number) => text.split('\n')[number - 1]?.search(/\S/);
    return [{ line, insertBelow: `${depth(line) === depth(lineOf(mounts)) ? '' : '  '}- ${entry}` }];
  };

  const declare = (name: string): LineEdit[] => {
    wanted.volumes = { ...wanted.volumes, [name]: {} };
    const all = document.get('volumes', true);
    if (isMap(all) && all.flow) return [{ line: lineOf(all), find: 'volumes: {', replace: `volumes: { ${name}: {},` }];
    if (document.has('volumes')) return [{ line: keyLine(document.contents, 'volumes'), insertBelow: `  ${name}: {}` }];
    // A new line is indented like the one above it, so this goes where `services:` was.
    const line = keyLine(document.contents, 'services');
    return [
      { line, insertBelow: 'services:' },
      { line, find: 'services:', replace: `volumes: { ${name}: {} }` },
    ];
  };

  const name = newVolumeName(bytes, service);
  // The last line first, so that no edit moves the line of another.
  const edits = (stray === null ? [...mount(`${name}:${folder}`), ...declare(name)] : move(stray)).toSorted(
    (one, other) => other.line - one.line,
  );
  return edits.length > 0 && isDeepStrictEqual(meaningAfter(bytes, edits), wanted) ? edits : null;
}

/** The volume that `volumeEdits` adds. */
export function newVolumeName(bytes: Buffer, service: string): string {
  const { volumes } = plain(parseDocument(decodeText(bytes), { merge: true }));
  let name = `${service}-data`;
  for (let number = 2; name in (volumes ?? {}); number += 1) name = `${service}-data-${number}`;
  return name;
}

/** Through an anchor, an edit may change other services too. */
function meaningAfter(bytes: Buffer, edits: readonly LineEdit[]): unknown {
  const after = edits.reduce<Buffer | string>(
    (now, edit) => (typeof now === 'string' ? now : edited(now, { file: 'compose.yaml', ...edit })),
    bytes,
  );
  const document = typeof after === 'string' ? null : parseDocument(decodeText(after), { merge: true });
  return document?.errors.length === 0 ? plain(document) : null;
}

/** Without the objects that aliases share. */
const plain = (document: Document) => JSON.parse(JSON.stringify(document.toJS({ maxAliasCount: 10_000 }) ?? {}));
