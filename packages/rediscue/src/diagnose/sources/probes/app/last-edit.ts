import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ifThere } from './usual-logs.ts';

const maxEntries = 5000;
const notEdited = /^(?:\..*|node_modules|vendor|venv|__pycache__|logs?|te?mp|var|storage|data|public)$/;
const edited =
  /^[^.]+$|\.env\b|\.(?:[cm]?[jt]sx?|rb|py|php|go|java|kt|cs|rs|exs?|sh|ya?ml|toml|ini|conf|json|properties)$/;

/** When a file was last changed, in ms since 1970; 0 if it can't be seen. */
export const changedMs = (path: string): number => ifThere(() => [statSync(path).mtimeMs])[0] ?? 0;

/** The last change of the project's code or settings. In a large project, only the upper folders are seen. */
export function lastEditMs(project: string): number {
  const folders = [project];
  let [last, count] = [0, 0];
  for (const folder of folders)
    for (const entry of ifThere(() => readdirSync(folder, { withFileTypes: true }))) {
      if (++count > maxEntries) return last;
      const path = join(folder, entry.name);
      if (entry.isFile() && edited.test(entry.name)) last = Math.max(last, changedMs(path));
      if (entry.isDirectory() && !notEdited.test(entry.name)) folders.push(path);
    }
  return last;
}
