import { placeOf } from '../declared/places.ts';
import { passwordOf, placeOfSetting } from '../declared/server.ts';
import type { ProgramView, TargetView } from '../define.ts';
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
  const { name, createdIn, command, place } = server;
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
  const ofApp = placeOf(target, 'host');
  return fix(
    `Put a new password in .env as REDIS_PASSWORD, add \`--requirepass \${REDIS_PASSWORD}\` to the command of ` +
      `\`${name}\`, and give the password to your app${bind ? `. Change \`bind ${bind}\` to \`bind 0.0.0.0\`` : ''}`,
    [
      edit(command?.place ?? place),
      bind !== undefined && edit(bindPlace),
      ofApp && edit(ofApp),
      apply,
      apps.map((app) => composeUp(app, createdIn, '--no-deps')),
    ],
  );
}
