import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { type Call, callsIn } from './calls.ts';
import { appErrors } from './errors.ts';
import type { Launch } from './mechanism.ts';

const starts = /^(?:start|restart|reload|(?:try|reload-or)-restart|restartall|startOr\w+|resurrect|kickstart|load)$/;

/** Each manager, with the command that prints the log of a service, if it has one. */
const managers: Readonly<Record<string, (service: string, words: readonly string[]) => string | null>> = {
  systemctl: (service, words) => `journalctl ${words.includes('--user') ? '--user ' : ''}-u ${service} -n 200`,
  supervisorctl: (service) => (service === 'all' ? null : `supervisorctl tail -20000 ${service} stderr`),
  forever: (service) => `forever logs ${service}`,
  service: () => null,
  'rc-service': () => null,
  launchctl: () => null,
  brew: () => null,
  sv: () => null,
  monit: () => null,
};

/** Throws `diagnose/app-in-process-manager` if the command hands the app to a manager that outlives it. */
export function refuseProcessManager({ command, environment }: Launch, cwd: string): void {
  const calls = callsIn(command, cwd);
  if (calls.some((call) => !call.isConditional && usesPm2Daemon(call, environment)))
    throw appErrors.inProcessManager({ program: 'pm2', log: 'pm2 logs --nostream --lines 200' });
  // These don't pass variables on, and an earlier call may only start the app's database.
  const last = calls.at(-1);
  if (last === undefined || last.isConditional || !Object.hasOwn(managers, last.program)) return;
  const { path, program, words } = last;
  const verb = words.findIndex((word) => starts.test(word));
  // `./service` is the app itself.
  if (verb === -1 || (path !== program && !/^\/(?:usr|s?bin)\//.test(path))) return;
  const service = words.slice(verb + 1).find((word) => /^\w[\w@:./-]*$/.test(word));
  const log = service === undefined ? null : (managers[program]?.(service, words) ?? null);
  throw appErrors.inProcessManager({ program, log });
}

/** In the foreground too, pm2 uses a daemon that is running, and may stop all its services when it exits. */
function usesPm2Daemon({ program, words }: Call, { PM2_HOME, HOME }: Launch['environment']): boolean {
  if (/^pm2-(?:runtime|docker)$/.test(program) || (program === 'pm2' && words.includes('--no-daemon')))
    return existsSync(join(PM2_HOME ?? join(HOME ?? homedir(), '.pm2'), 'pm2.pid'));
  return program === 'pm2' && words.some((word) => starts.test(word));
}
