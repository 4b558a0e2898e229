import { decodeText } from '../../common/files/text-file.ts';
import { maskLines } from '../../common/secrets/index.ts';
import { hideSecrets } from '../../common/secrets/known-secrets.ts';
import { edited } from '../../diagnose/judge/actions/edit.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import { oldFileName } from '../files/old-files.ts';
import type { FileEdits } from '../operations/edit-file.ts';
import type { FileChange } from './plan.ts';
import type { FileQuestion } from './question.ts';

/** Of a longer line, such as that of a minified file, only the change is shown. */
const maxLineLength = 300;

/** What is done to each file, with the lines as people see them. */
export const editsFor = (
  { changes }: Pick<FileQuestion, 'changes'>,
  folder: string,
  { takenAt }: Pick<Report, 'takenAt'>,
): FileEdits[] =>
  changes.map((change) => ({
    file: change.file,
    edits: shownEdits(change),
    keptAs: oldFileName(change.file, takenAt, folder),
  }));

function shownEdits({ before, edits }: FileChange): FileEdits['edits'] {
  let content = before;
  return edits.map(({ file, ...edit }) => {
    const next = edited(content, { file, ...edit });
    if (typeof next === 'string') return edit;
    const isNew = 'insertBelow' in edit;
    const from = isNew ? null : lineOf(content, edit.line);
    const to = lineOf(next, isNew ? edit.line + 1 : edit.line);
    content = next;
    return Math.max(from?.length ?? 0, to.length) > maxLineLength ? edit : { ...edit, shown: { from, to } };
  });
}

const lineOf = (content: Buffer, line: number): string =>
  hideSecrets(maskLines(decodeText(content))[line - 1] ?? '').trim();
