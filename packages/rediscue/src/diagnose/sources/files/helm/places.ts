import type { FilePlace } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { readMark } from './line-marks.ts';

/**
 * Where each rendered line of a template comes from. A place has a line only if that line printed it, because a fix
 * edits there.
 */
export function locateLines(marked: string, file: string, valueFiles: readonly string[], files: Files): FilePlace[] {
  const splitFile = (path: string): string[] => (files.text(path) ?? '').split('\n');
  const template = splitFile(file);
  const inValues = Map.groupBy(
    valueFiles.flatMap((path) => splitFile(path).map((text, index) => ({ text, file: path, line: index + 1 }))),
    ({ text }) => text.trim(),
  );
  let last = 0;
  return marked.split('\n').map((text): FilePlace => {
    const line = readMark(text);
    last = line ?? last;
    if (line !== null) return { file, line };
    if (/^\S/.test(text)) {
      const index = template.findIndex((each, at) => at >= last && each.trimEnd() === text);
      return index === -1 ? { file } : { file, line: index + 1 };
    }
    // Actions such as `toYaml .Values.env` print whole lines.
    const end = template.findIndex((each, at) => at >= last && !/^\s*\{\{/.test(each));
    const actions = template.slice(last, end === -1 ? undefined : end);
    const [value, ...more] = inValues.get(text.trim()) ?? [];
    if (value && more.length === 0 && actions.some((each) => each.includes('.Values')))
      return { file: value.file, line: value.line };
    return actions.length === 1 ? { file, line: last + 1 } : { file };
  });
}
