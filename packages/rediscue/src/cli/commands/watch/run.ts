import { resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { errors } from '../../../common/errors.ts';
import { printable } from '../../../common/printable.ts';
import { plural, shownOn } from '../../../common/text/layout.ts';
import type { Agent } from '../../../watch/agent/agent.ts';
import { agentClock } from '../../../watch/agent/clock.ts';
import { confirmChanges } from '../../../watch/agent/once.ts';
import { parseShard, type Shard } from '../../../watch/agent/shard.ts';
import { statusOf } from '../../../watch/agent/status.ts';
import { OtlpSender } from '../../../watch/metrics/otlp-sender.ts';
import { otlpSettings } from '../../../watch/metrics/otlp-settings.ts';
import { heartbeatOf, wakeWarnings } from '../../../watch/notices/channels.ts';
import { startHeartbeat } from '../../../watch/notices/heartbeat.ts';
import { demoFile } from '../../../watch/server/dashboard/assets.ts';
import { silenceWarnings } from '../../../watch/silences/names.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { sentences } from '../../sentences.ts';
import { pauseText } from '../pause/show.ts';
import { type Assembled, assemble } from './assemble.ts';
import { refuseGuessedCommand } from './not-targets.ts';
import type { options as known } from './options.ts';
import { followExport, heartbeatProblem } from './own-problems.ts';
import { portOf, serve } from './serve.ts';
import { newsText, onceDocument, onceText, startText } from './show.ts';
import { UnhandledErrors } from './unhandled-errors.ts';

/** It runs for months beside the servers: room for garbage and for faster code would cost 10 MB. */
function staySmall(): void {
  for (const flag of ['--semi-space-growth-factor=1', '--optimize-for-size']) setFlagsFromString(flag);
}

export async function runWatch({ arguments: targets, options }: Call<typeof known>, world: World): Promise<Outcome> {
  staySmall();
  const { json, once, project } = options;
  if (options.demo)
    return { status: 0, stdout: json ? `${JSON.stringify({ schema: 1, file: demoFile })}\n` : `${demoFile}\n` };
  await refuseGuessedCommand(targets, resolve(world.folder, project ?? '.'));
  let isWatching = false;
  const shown = (text: string) => sentences(shownOn(world.stdout, text), world.stdout);
  const say = (text: string) => world.print(json ? text : shown(text));
  const log = (text: string) => say(json ? `${JSON.stringify({ event: 'note', text })}\n` : `${text}\n`);
  // What is wrong at the start is the first thing that is shown.
  const onNews = (news: Parameters<typeof newsText>[0]) => isWatching && say(newsText(news, json));
  // A person sees on the page how to go on. A service manager must learn that nothing is watched.
  const waitsForTarget = world.stdout.isTerminal && !once && !json;
  const request = { project, targets, shard: shardOf(options.shard), waitsForTarget, onNews, log };
  using unhandled = new UnhandledErrors(log);
  const assembled = await assemble({ ...request, moreProblems: () => unhandled.problems() }, world);
  const { agent, notices } = assembled;
  try {
    const port = portOf(options.port, assembled.settings);
    using _ = world.progress(() => 'checking your servers');
    await unlessCancelled(agent.start(), world.signal);
    if (once) {
      await unlessCancelled(agent.settled(world.signal), world.signal);
      // Without a channel, nobody waits for a message, and CI gets its answer at once.
      if (notices.status().length > 0)
        await unlessCancelled(confirmChanges(agent, agentClock, world.signal), world.signal);
      await notices.settled();
      return { status: exitOf(agent), stdout: json ? onceDocument(agent) : shown(onceText(agent)) };
    }
    _[Symbol.dispose]();
    await stay({ ...assembled, unhandled }, port, json, log, world, () => {
      isWatching = true;
    });
    const count = [...agent.members].length;
    const left = count === 0 ? '' : ` ${plural(count, 'server')} ${count === 1 ? 'is' : 'are'} no longer watched.`;
    return { status: 0, stdout: json ? '' : `Stopped.${left}\n` };
  } finally {
    await assembled.end();
  }
}

function shardOf(given: string | undefined): Shard | null {
  if (given === undefined) return null;
  const right = 'The number of this agent and how many there are, from 1/1 to 999/999, such as 2/3.';
  const shard = parseShard(given);
  if (shard === null) throw errors.badValue({ option: '--shard', value: printable(given), right });
  return shard;
}

/** Ctrl-C before it watches. */
function unlessCancelled(work: Promise<void>, signal: AbortSignal): Promise<void> {
  const cancelled = new Promise<void>((_, reject) => {
    const cancel = () => reject(errors.cancelled({ changed: 'No server is watched.' }));
    if (signal.aborted) cancel();
    else signal.addEventListener('abort', cancel, { once: true });
  });
  return Promise.race([work, cancelled]);
}

/** Serves, schedules and prints events, until Ctrl-C. */
async function stay(
  assembled: Assembled & { unhandled: UnhandledErrors },
  port: number,
  json: boolean,
  log: (text: string) => void,
  world: World,
  onStart: () => void,
): Promise<void> {
  const { agent, schedule, settings, around, problems, pauses } = assembled;
  const server = await serve(assembled, port, log);
  const otlp = otlpSettings(world.environment);
  const sender = otlp === null ? null : new OtlpSender(otlp, () => agent.measured(), followExport(problems, log));
  sender?.start();
  await schedule?.start();
  const isAlive = () => agent.problem === null && !assembled.unhandled.isRecent;
  const heartbeat = settings.heartbeat && heartbeatOf(settings.heartbeat, around);
  if (heartbeat && 'problem' in heartbeat) problems.push(heartbeatProblem(heartbeat.problem));
  const stopHeartbeat =
    heartbeat && 'address' in heartbeat ? startHeartbeat({ address: heartbeat.address, isAlive, log }) : undefined;
  for (const warning of wakeWarnings(settings.notify ?? [])) log(warning);
  for (const warning of silenceWarnings(settings.silences ?? [])) log(warning);
  for (const pause of pauses.all) log(pauseText(pause));
  const started = startText(agent, server.loginUrl(), (settings.notify ?? []).length > 0, json);
  world.print(json ? started : shownOn(world.stdout, started));
  onStart();
  await new Promise<void>((done) => {
    if (world.signal.aborted) done();
    else world.signal.addEventListener('abort', () => done(), { once: true });
  });
  stopHeartbeat?.();
  sender?.close();
  await server.close();
}

function exitOf(agent: Agent): 0 | 1 | 3 {
  const status = statusOf(agent);
  if (status === 'unknown') return 3;
  return status === 'healthy' ? 0 : 1;
}
