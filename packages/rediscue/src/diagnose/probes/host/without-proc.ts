import { sharesOurFiles } from '../../../common/os/local-server.ts';
import type { Endpoint, Target } from '../../../redis/target/types.ts';
import { readRedisConf } from '../../files/redis-conf/index.ts';
import type { ProbeContext } from '../context.ts';
import type { ReachedServer } from '../interface.ts';
import { configFact } from './config-fact.ts';
import { probeFiles } from './probe-files.ts';

/**
 * What can be known of an endpoint on this machine where processes and ports can't be seen, as on macOS: the
 * configuration file that the server itself names, or the files of a server that doesn't answer.
 */
export async function probeWithoutProc(
  endpoint: Endpoint,
  target: Target,
  reached: ReachedServer,
  context: ProbeContext,
  answersMs: number,
): Promise<void> {
  const { subject } = endpoint;
  const { name } = target.fact;
  context.skip(`the process behind ${subject}`, 'Rediscue can only inspect processes on Linux, in /proc');
  if (reached.speaks === 'nothing') return probeFiles(endpoint, target, context, null);
  if (!reached.connection || endpoint.via !== undefined) return;
  const startTick = context.clock.tick();
  await context.known('info', subject, name, answersMs);
  const info = context.get('info', subject, name);
  if (info?.state !== 'ok' || !info.value.config_file || !sharesOurFiles(info.value)) return;
  const conf = await readRedisConf(info.value.config_file);
  if (conf.unreadable !== null) return;
  const uptime = Number(info.value.uptime_in_seconds);
  const fact = await configFact(
    { conf, foundBy: 'info' },
    {
      ...{ identity: null, pid: null, root: '', credentials: target.credentials },
      startedAtMs: Number.isFinite(uptime) ? context.clock.now() - uptime * 1000 : null,
    },
  );
  context.record('configFile', subject, name, fact, startTick);
}
