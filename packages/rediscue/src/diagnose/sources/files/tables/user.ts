import type { Files, FileUser } from '../reading.ts';

const endings = /\.(?:[cm]?[jt]sx?|py|rb|go|java|kt|php|rs|cs|exs?|scala|sh)$/;
const names = /(?:^|\/)(?:[^/]*Dockerfile[^/]*|Makefile|Procfile|package\.json|[^/]*compose[^/]*\.ya?ml)$/;

/**
 * The program that reads a settings file. Null if the project has sources and none of them names the file, its folder
 * or its stem: the file may be unused.
 */
export function settingsUser(file: string, files: Files): Omit<FileUser, 'format'> | null {
  const [name = '', folder = ''] = file.split('/').toReversed().map(RegExp.escape);
  const stem = name.replace(/\\\.[^.]*$/, '');
  const forms = [`(?<![\\w.-])${name}`, `(?:\\.|${folder || '\\.'})/${stem}["'\`]`, `:${stem}\\)`];
  // `"redis"` mostly is a package or a server.
  if (!/(?:^|\/)(?:redis|valkey)(?:\.[^./]*)?$/.test(file)) forms.push(`["'\`/]${stem}["'\`]`);
  // The folder as a whole, or with a name that is put together. `./config/other` names another file.
  if (folder !== '') forms.push(`["'\`/:]${folder}(?:["'\`)]|/["'\`*$%{\\s])`);
  const named = new RegExp(forms.join('|'));
  const own = files.paths.filter((path) => endings.test(path) || names.test(path));
  const isRead = own.length === 0 || own.some((path) => named.test(files.text(path) ?? ''));
  return isRead ? { by: 'the application', starts: true, variant: null } : null;
}
