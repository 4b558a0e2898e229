import { mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { quoted } from '../../common/quoted.ts';
import { hooksFolder, type Mechanism } from './mechanism.ts';
import { setsVariable, standInStart } from './stand-ins.ts';

/**
 * Many scripts of package.json set NODE_OPTIONS, and so remove the hook. The hook in npm therefore puts this `node`
 * first on the PATH. It adds the hook again, takes itself off the PATH, and becomes the real `node`.
 */
export const standIn = (folder: string, option: string): string => `${standInStart(folder)}
hook=${quoted(option)}
case $NODE_OPTIONS in *"$hook"*) NODE_OPTIONS=\${NODE_OPTIONS%%"$hook"*}\${NODE_OPTIONS#*"$hook"} ;; esac
case " $* $NODE_OPTIONS " in
  *" --permission "* | *" --experimental-permission "*) ;;
  *) export NODE_OPTIONS="$hook $NODE_OPTIONS" ;;
esac
exec node "$@"
`;

/** Node.js would refuse to read the hook, and the app wouldn't start. */
export const refusesHook = (command: readonly string[], nodeOptions: string): boolean =>
  /(?:^|\s)--(?:experimental-)?permission(?:\s|$)/.test([...command, nodeOptions].join(' '));

/**
 * The path leads through the private folder, which the hook can so find without any other variable. Node.js removes
 * `..` before it opens a file, so a process that keeps the option still starts when that folder is gone.
 */
const hookPath = (folder: string): string => `${folder}/${relative(folder, join(hooksFolder, 'node.cjs'))}`;

/** Loads the hook into every Node.js that the command starts. */
export const nodeHook: Mechanism = ({ command, environment }, { folder, project, calls, unset }) => {
  const own = environment.NODE_OPTIONS ?? '';
  if (refusesHook(command, own) || unset.includes('NODE_OPTIONS')) return null;
  const option = `--require "${hookPath(folder).replace(/["\\]/g, '\\$&')}"`;
  const bin = join(folder, 'node');
  mkdirSync(bin);
  writeFileSync(join(bin, 'node'), standIn(bin, option), { mode: 0o700 });
  writeFileSync(join(folder, 'project'), project);
  // These launchers load no hook that could add the stand-in.
  const needsStandIn = setsVariable(calls, 'NODE_OPTIONS') || calls.some(({ program }) => program === 'pnpm');
  const PATH = needsStandIn && environment.PATH ? `${bin}:${environment.PATH}` : environment.PATH;
  // The hook comes first, to see what the user's own preloads do, such as `dotenv/config`.
  return { environment: { ...environment, PATH, NODE_OPTIONS: `${option} ${own}`.trim() } };
};
