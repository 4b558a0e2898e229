import { dirname } from 'node:path/posix';
import { inFolder } from '../../actions/risk.ts';
import type { EndpointView } from '../define.ts';
import { appendOnlyOn, directive, isDown } from '../live/server.ts';
import { configurationOf } from './own-stack.ts';
import { run, type Step, words } from './steps.ts';

/** Accounts that only run services: a server started as another user must not leave files that they can't write. */
const serviceAccounts = new Set(['redis', 'valkey', 'nobody']);

/** The words after the configuration file that keep a server that is started by hand from holding the shell. */
const inBackground = ['--daemonize', 'yes'];

/** Starts a server that has no manager, with its configuration or its line of a Procfile. Empty without either. */
export function startByHand(at: EndpointView, settings: readonly string[]): Step[] {
  const file = configurationOf(at);
  if (file === undefined) return startOfProcfile(at, settings);
  const owner = at.get('process')?.user ?? at.get('data')?.owner ?? '';
  const as = [
    ...(serviceAccounts.has(owner) ? ['runuser', '-u', owner, '--'] : []),
    ...(at.get('configFile')?.needsOwnFolder ? [...inFolder, dirname(file)] : []),
  ];
  const mode = at.get('configFile')?.sentinel ? ['--sentinel'] : [];
  return [
    run(
      ...words`${as} ${programOf(at, file)} ${file} ${mode} ${inBackground} ${forData(at, file, settings)} ${settings}`,
    ),
  ];
}

/** Its file turns on an append-only file that it doesn't have, so a start would ignore the keys of its snapshot. */
export function wouldIgnoreSnapshot(at: EndpointView): boolean {
  const { appendOnly, snapshot } = at.get('data') ?? {};
  const hasKeys = snapshot?.state === 'not-checked' || (snapshot?.state === 'ok' && snapshot.keys !== 0);
  return isDown(at) && appendOnlyOn(at) === true && appendOnly?.present === false && hasKeys;
}

/** The arguments without which a start from this file wouldn't find the data. */
function forData(at: EndpointView, file: string, settings: readonly string[]): string[] {
  const data = at.get('data');
  const isLogHidden = data?.appendOnly?.present && appendOnlyOn(at) && directive(at, 'appendonly') !== 'yes';
  // Without a path in `dir`, Redis uses the folder of whoever starts it.
  const isBeside = data?.directory === dirname(file) && !directive(at, 'dir')?.startsWith('/');
  return [
    ...(isBeside ? ['--dir', dirname(file)] : []),
    ...(isLogHidden && !settings.includes('--appendonly') ? ['--appendonly', 'yes'] : []),
  ];
}

function programOf(at: EndpointView, file: string): string {
  // A server that was found on the search path reports its folder with the program's name behind it: a file that is not
  // there.
  const reported = at.info('executable');
  const isReal = at.get('process') === undefined || reported === at.get('process')?.executable;
  return (
    (isReal ? reported : reported?.slice(reported.lastIndexOf('/') + 1)) ??
    (file.includes('valkey') ? 'valkey-server' : 'redis-server')
  );
}

/** The line of a Procfile that starts it, without the other lines. */
function startOfProcfile(at: EndpointView, settings: readonly string[]): Step[] {
  const place = at.get('expected')?.by.find(({ kind }) => kind === 'procfile')?.place;
  const program = at.target.project.programs.find(
    (each) => each.format === 'procfile' && each.place.line === place?.line && place?.file.endsWith(each.place.file),
  );
  const words = program?.command?.value ?? [];
  // A variable needs the shell, and a masked password can't be used.
  return words.length === 0 || words.some((word) => /\$|\*\*\*/.test(word))
    ? []
    : [run(...words, ...inBackground, ...settings)];
}
