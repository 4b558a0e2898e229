import { passwordOf, placeOfSetting } from '../declared/server.ts';
import type { ProgramView, TargetView } from '../define.ts';
import { passwordForApps, passwordForServer, passwordInEnvFile } from '../fixes/compose-password.ts';
import { type Action, change, composeUp, edit, fix, keepingData } from '../fixes/index.ts';

/**
 * Lets other containers into a compose service. That takes its files: no client gets in to change a setting, and the
 * next container would lose it. `bind`: the loopback addresses that it listens on.
 */
export function openService(target: TargetView, server: ProgramView, bind?: string): Action {
  const [at] = target.entries;
  const action = opening(target, server, bind);
  return at ? keepingData(at, 'new container', action) : action;
}

function opening(target: TargetView, server: ProgramView, bind?: string): Action {
  const { name, createdIn } = server;
  // Compose doesn't notice a change of a mounted file.
  const apply = composeUp(server, createdIn, '--force-recreate');
  const bindPlace = placeOfSetting(server, 'bind');
  if (bind && passwordOf(server)) {
    const exact = { find: `bind ${bind}`, replace: 'bind 0.0.0.0' };
    return change(`Let \`${name}\` listen on all addresses of its container`, bindPlace, exact, apply);
  }
  const apps = target.project.programs.filter(
    ({ subject, format }) => format === 'compose' && target.consumers.some(({ program }) => program === subject),
  );
  const hasPassword = target.declared?.password.set === true;
  return fix(`Give \`${name}\` a password${bind ? ', and let it listen on all addresses of its container' : ''}`, [
    passwordInEnvFile(server, hasPassword ? "your app's password" : 'a new password (`openssl rand -hex 16`)'),
    !hasPassword && passwordForApps(target, server),
    passwordForServer(server),
    bind !== undefined && edit(bindPlace, `change \`bind ${bind}\` to \`bind 0.0.0.0\``),
    apply,
    apps.map((app) => composeUp(app, createdIn, '--no-deps')),
  ]);
}
