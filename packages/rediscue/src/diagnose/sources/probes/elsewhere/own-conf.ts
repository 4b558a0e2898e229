import { dirname, resolve } from 'node:path';
import { linkOf, procPath } from '../../../../common/os/proc.ts';
import { realFolder } from '../../../../redis/target/compose-origin.ts';
import { buildTarget, parseTarget, partsOfTarget, type Target } from '../../../../redis/target/index.ts';
import type { RedisConf } from '../../files/redis-conf/index.ts';
import type { CandidateConf } from '../host/find-conf.ts';

/** The project's file with this port and this process's data folder. Only that may give the server a password. */
export function confOfListener(
  { port, pid }: { port: number; pid: number | null },
  found: readonly CandidateConf[],
  project: string,
): RedisConf | undefined {
  const used = pid === null ? null : linkOf(procPath(pid, 'cwd'));
  return found.find(
    ({ conf, foundBy }) =>
      foundBy === 'project' &&
      !conf.sentinel &&
      // Otherwise another program, such as a tunnel, may have this port of 127.0.0.1.
      (conf.lines('bind').at(-1) ?? ['*']).some((host) => /^-?(\*|0\.0\.0\.0|127\.0\.0\.1|localhost)$/.test(host)) &&
      [conf.setting('port') ?? '6379', conf.setting('tls-port')].includes(String(port)) &&
      [dirname(conf.file), project].some((from) => realFolder(resolve(from, conf.setting('dir') ?? '.')) === used),
  )?.conf;
}

/** A server of this machine, with the password of its own file or with none. */
export function targetOfListener(port: number, conf: RedisConf | undefined): Target {
  const scheme = conf?.setting('tls-port') === String(port) ? 'rediss' : 'redis';
  const bare = parseTarget(`${scheme}://127.0.0.1:${port}`, { kind: 'argument', name: null, place: null });
  const tls = { authorityFile: conf?.setting('tls-ca-cert-file') ?? null };
  return buildTarget({ ...partsOfTarget(bare), password: conf?.setting('requirepass') || null, tls });
}
