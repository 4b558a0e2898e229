import { appendsOnPurpose, dataFolder } from '../declared/server.ts';
import type { EndpointView, ProgramView } from '../define.ts';
import { type Action, fix, run } from '../fixes/index.ts';
import { composeCall } from '../fixes/steps.ts';
import { engine } from '../live/index.ts';

/**
 * The removed container may have restarted with its old command, and written only snapshots since. Without a container,
 * we can't see the files of its volume. Null if no run gives a reason for this doubt.
 */
export function checkLogFirst(at: EndpointView, service: ProgramView): Action | null {
  const open = at.machine.get('unfinishedRuns')?.logSwitch;
  const folder = dataFolder(service);
  if (!open?.servers.includes(at.subject) || !appendsOnPurpose(service) || folder === null) return null;
  const compose = composeCall(service, engine(at));
  return fix(
    `Its append-only file may be out of date since ${open.id}, so list its files first. ` +
      `If that file has the date of your app's last write, run \`${compose.join(' ')} up -d ${service.name}\`. ` +
      'If it is older, set `--appendonly no` before that, and run `rediscue config apply appendonly=yes` afterwards',
    run(...compose, 'run', '--rm', '--no-deps', '--entrypoint', 'ls', service.name, '-lR', folder),
  );
}
