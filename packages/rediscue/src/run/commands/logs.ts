import type { Context } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { againWithSudo, isRoot } from '../../common/os/root.ts';
import { clean } from '../../common/text/layout.ts';
import { printable } from '../../common/text/printable.ts';
import { quoted } from '../../common/text/quoted.ts';
import { shellLine } from '../../diagnose/judge/actions/shell.ts';
import type { EndpointView } from '../../diagnose/judge/causes/define.ts';
import { runnerOf } from '../../diagnose/judge/causes/fixes/runners/index.ts';
import { composeCall, declaredStart } from '../../diagnose/judge/causes/fixes/steps.ts';
import { engine, runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import { hostOf, portOf } from '../../diagnose/judge/causes/live/reach.ts';
import { ProbeContext } from '../../diagnose/sources/probes/context.ts';
import { probeErrors } from '../../diagnose/sources/probes/errors.ts';
import { recognise } from '../../diagnose/sources/probes/host/log/recognise.ts';
import { ContainerOutput } from '../../diagnose/sources/probes/runtime/container-output.ts';
import { activeTunnel } from '../../diagnose/sources/probes/tunnel.ts';
import { endpointAt } from '../../redis/target/index.ts';
import { stackCommandErrors } from '../../stack/commands/errors.ts';
import type { LogSelection } from '../../stack/commands/logs.ts';
import { type InspectRequest, inspect } from '../diagnose/inspect.ts';

interface TargetLogs {
  entries: { at: string; name: string; text: string }[];
  /** Where the log of each server is. Null: it can't be read from here. */
  files: { name: string; file: string | null }[];
}

/**
 * `rediscue logs --target`: the lines that a diagnosis recognises in the log of each server, without secrets. `names`
 * are addresses. Throws `stack/no-log`.
 */
export async function targetLogs(request: InspectRequest & LogSelection, context: Context): Promise<TargetLogs> {
  const { names, since, tail } = request;
  const all = (await inspect(request, context)).servers.map(({ endpoint }) => endpoint);
  const addresses = all.map(({ subject }) => subject);
  const unknown = names.find((name) => !addresses.includes(name));
  if (unknown !== undefined)
    throw errors.badValue({ option: 'NAME', value: printable(unknown), right: `Use one of ${addresses.join(', ')}.` });
  const chosen = all.filter(({ subject }) => names.length === 0 || names.includes(subject));
  const servers = await Promise.all(
    chosen.map(async (at) => ({
      name: at.subject,
      log: at.get('log') ?? (await (activeTunnel() ? podLog : containerLog)(at, context)),
    })),
  );
  if (servers.every(({ log }) => log === undefined)) {
    const failure = stackCommandErrors.noLog({ servers: servers.map(({ name }) => name), why: whyUnread(chosen) });
    const unit = chosen.map(runnerOf).find(({ kind }) => kind === 'unit');
    if (unit?.log) {
      const hint = unit.needsRoot && !isRoot() ? againWithSudo : `See its journal: ${shellLine(unit.log)}`;
      throw Object.assign(failure, { hint });
    }
    const [start] = chosen.filter((at) => at.get('speak') === undefined).map(declaredStart);
    if (start?.format !== 'compose') throw failure;
    const command = [...composeCall(start), 'logs', start.name].map(quoted).join(' ');
    throw Object.assign(failure, { hint: `Its container has the log: ${clean(command)}` });
  }
  const entries = servers
    .flatMap(({ name, log }) => (log?.events ?? []).flatMap(({ at, text }) => (at === null ? [] : { at, name, text })))
    .filter(({ at }) => Date.parse(at) >= since)
    .toSorted((one, other) => Date.parse(one.at) - Date.parse(other.at));
  return {
    entries: entries.slice(Math.max(0, entries.length - tail)),
    files: servers.map(({ name, log }) => ({ name, file: log?.file ?? null })),
  };
}

/** A diagnosis reads the output of a container only if that has failed. */
async function containerLog(at: EndpointView, { environment, signal }: Context) {
  const container = runningContainer(at)?.name;
  if (container === undefined || at.config('logfile')?.match(/^(?!\/dev\/)./)) return undefined;
  const output = await new ContainerOutput(environment).read({ container, seenAt: Date.now() }, null, signal);
  if ('problem' in output) throw probeErrors.unusable({ server: container, target: null, why: output.problem });
  const events = recognise(output.lines.map(({ text }) => text).join('\n'), null);
  return { file: `${engine(at)} logs ${container}`, events };
}

async function podLog(at: EndpointView, { environment, folder: project, signal }: Context) {
  const context = new ProbeContext({ budgetMs: 10_000, windowMs: 0, write: false, project, environment }, signal);
  const log = await activeTunnel()?.cluster.logOf(endpointAt(hostOf(at), portOf(at) ?? 0), context);
  const [unread] = context.notChecked;
  if (unread) throw probeErrors.unusable({ server: unread.what, target: null, why: unread.why });
  return log ? { file: log.file, events: recognise(log.text, null) } : undefined;
}

function whyUnread(servers: readonly EndpointView[]): 'down' | 'stdout' | 'elsewhere' {
  if (servers.every((at) => at.get('speak')?.state !== 'resp')) return 'down';
  return servers.every((at) => at.config('logfile') === '') ? 'stdout' : 'elsewhere';
}
