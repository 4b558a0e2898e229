import { resolve } from 'node:path';
import { detailOf, errors, type RediscueError } from '../../common/errors/errors.ts';
import { againWithSudo } from '../../common/os/root.ts';
import { clean } from '../../common/text/layout.ts';
import { signalWithin } from '../../common/time/deadline.ts';
import { appList, serverList } from '../../diagnose/report/text/running.ts';
import { withRoot } from '../../diagnose/report/text/with-root.ts';
import { appUnits } from '../../diagnose/sources/probes/systemd/app-units.ts';
import { otherApps } from '../../diagnose/survey/apps/of-other-projects.ts';
import { startSurvey } from '../../diagnose/survey/index.ts';
import { offeredServers } from '../../diagnose/targets/found/offers.ts';
import { runningStacks } from '../../stack/render/running.ts';
import type { World } from '../command.ts';
import { reportOfFailure } from '../failure.ts';
import { lineWithTarget } from '../with-target.ts';
import { commandStart, type FoundCall, withAnyPassword, withOwnPassword } from './found-call.ts';
import { clusterCommand } from './in-cluster.ts';
import { appLines, surveyMs } from './other-apps.ts';
import { serverLines } from './server-lines.ts';
import { type TypedCall, targetNames, withoutStackOptions } from './without-stack.ts';

/** The commands that may take this machine's Redis, with the options that keep them from writing. */
const readers: Record<string, string[]> = { diagnose: ['--no-write'], top: [], keys: [] };
/** With one of these, the person means another Redis. */
const elsewhere = ['context', 'namespace', 'env', 'service', 'container', 'facts', 'cloud'];

type TakenCall = Omit<FoundCall, 'target'> & { words: string[] };

/**
 * For a command that found no Redis. At a terminal, it returns the call for the only server of this machine, or in a
 * project for the one that the person agrees to. Otherwise it throws `failure`, with that call as the hint: a script
 * must never reach a server that nobody named.
 */
export async function withoutTarget(
  failure: RediscueError,
  { command, call: { options }, words }: TypedCall,
  world: World,
): Promise<TakenCall> {
  const isOfStack = failure.code === 'stack/none';
  const own = isOfStack && !command.runsProgram ? withoutStackOptions(words, command) : words;
  const lineFor = (url: string) => lineWithTarget(command.name, own, url);
  const folder = resolve(world.folder, typeof options.project === 'string' ? options.project : '.');
  const meansOther =
    elsewhere.some((name) => String(options[name] ?? '') !== '') || options.dir !== command.options.dir?.default;
  if (meansOther || lineFor('any') === null) throw failure;
  if (isOfStack && (await targetNames({ ...world, folder })).length > 0) throw failure;
  const survey = startSurvey({ project: folder, environment: world.environment, budgetMs: surveyMs }, world.signal);
  const engines = (await survey.engines).engines.filter(({ address }) => address.socketPath !== undefined);
  const stacks = await runningStacks(folder, engines, signalWithin(3000, world.signal));
  const servers = stacks.length > 0 ? stacks : offeredServers(await survey.servers(), folder);
  const [first] = servers;
  // An app has the address and the password that matter, so it comes before the bare server.
  const isPlainDiagnosis = command.name === 'diagnose' && options.project === undefined;
  const found = isPlainDiagnosis && stacks.length === 0 ? await otherApps(folder, survey, world.signal) : null;
  const report = reportOfFailure(failure);
  // Only the diagnosis has searched the processes.
  for (const { runner, name, folder: own, isOfProject } of report?.running?.apps ?? [])
    if (runner === 'process' && own !== null && !isOfProject) found?.apps.push({ name, folder: own });
  const [app, container] = [found?.apps[0], found?.containers[0]];
  const closed = appUnits().find((each) => each.isClosed && resolve(each.folder) === folder);
  if (closed)
    throw Object.assign(failure, {
      hint: `This user may not read the settings of ${clean(closed.name)}. ${againWithSudo}`,
    });

  const added = readers[command.name];
  const mayTake = added && world.stdout.isTerminal && !options.json && options.format !== 'json' && !options.fix;
  const callWith = ({ target, ...rest }: FoundCall): TakenCall => ({
    ...rest,
    words: [target, ...(added ?? []), ...words],
  });
  const isInProject =
    survey.project.isProject || stacks.length > 0 || servers.some(({ surveyed }) => surveyed?.server.fact.isOfProject);
  // Outside a project, `diagnose` has already tried every server that it can.
  const mayAsk = mayTake && (isInProject || command.name !== 'diagnose');
  const isOnly = mayAsk && !isInProject && servers.length === 1 && first?.surveyed?.server.fact.state === 'running';
  const taken = isOnly ? await withOwnPassword(first, world) : null;
  if (taken) return callWith(taken);

  const others = servers.length > 1 ? ` (1 of ${servers.length})` : '';
  const agrees = (found: string, what: string) =>
    world.ask(`No Redis URL found. ${clean(found)}.\nCheck ${clean(what)}?`, { enterAgrees: true });
  if (mayAsk && app && (await agrees(`${app.name} uses Redis`, `the app in ${app.folder}`)))
    return { words: ['--project', app.folder, ...added, ...words], world };
  if (mayAsk && container && (await agrees(`The container ${container} uses Redis`, 'that app')))
    return { words: ['--container', container, ...added, ...words], world };
  const offer = mayAsk && first ? await withAnyPassword(first, world) : null;
  if (offer && first && (await agrees(first.state, first.url + others))) {
    if (first.passwordFile) world.note(`For the next commands: export ${commandStart(first, world).trim()}\n`);
    return callWith(offer);
  }

  const mayConnect = Boolean(mayTake) || command.name === 'diagnose';
  const { lines, needsRoot } = await serverLines(servers, { lineFor, mayConnect }, world);
  for (const [title, list] of [
    ['Servers', serverList],
    ['Apps', appList],
  ] as const) {
    const listed = report && options.verbose ? list(report, world.stderr.width) : [];
    if (listed.length > 0) lines.push(`${title} on this machine:`, ...listed);
  }
  const inCluster = isPlainDiagnosis ? await clusterCommand(world.environment) : null;
  if (inCluster !== null) lines.push('If your app runs in Kubernetes, put in its namespace:', `  ${inCluster}`);
  const again = `rediscue ${command.name}`;
  const ofReport = report ? withRoot(report, { again }).map((line) => line.trim()) : [];
  const sudo = needsRoot ? [`Root can read the password of Redis: sudo ${again}`] : ofReport;
  const hasSudo = detailOf(failure, errors.table.noTarget)?.hasClosedFiles;
  throw Object.assign(failure, {
    hint: [...(hasSudo ? [] : sudo), failure.hint, ...(found ? appLines(found) : []), ...lines].join('\n'),
  });
}
