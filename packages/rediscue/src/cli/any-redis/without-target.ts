import { relative, resolve } from 'node:path';
import { signalWithin } from '../../common/deadline.ts';
import type { RediscueError } from '../../common/errors.ts';
import { readProc as textOf } from '../../common/os/proc.ts';
import { againWithSudo } from '../../common/os/root.ts';
import { quoted } from '../../common/quoted.ts';
import { rememberSecretsOf } from '../../common/secrets/known-secrets.ts';
import { clean } from '../../common/text/layout.ts';
import { appList, serverList } from '../../diagnose/report/text/running.ts';
import { appUnits } from '../../diagnose/sources/probes/systemd/app-units.ts';
import { otherApps } from '../../diagnose/survey/apps/of-other-projects.ts';
import { startSurvey } from '../../diagnose/survey/index.ts';
import { type LocalServer, offeredServers } from '../../diagnose/targets/found/offers.ts';
import { runningStacks } from '../../stack/render/running.ts';
import type { World } from '../command.ts';
import { reportOfFailure } from '../failure.ts';
import { lineWithTarget } from '../with-target.ts';
import { requireLogin } from './guessed-login.ts';
import { appLines, surveyMs } from './other-apps.ts';
import { type TypedCall, targetNames, withoutStackOptions } from './without-stack.ts';

/** The commands that may take this machine's Redis, with the options that keep them from writing. */
const readers: Record<string, string[]> = { diagnose: ['--no-write'], top: [], keys: [] };
/** With one of these, the person means another Redis. */
const elsewhere = ['context', 'namespace', 'env', 'service', 'container', 'facts', 'cloud'];
const maxShown = 5;

/**
 * For a command that found no Redis. Returns the call for this machine's, if a person at a terminal takes it. Otherwise
 * it throws `failure`, with that call as the hint: a script must never reach a server that nobody named.
 */
export async function withoutTarget(
  failure: RediscueError,
  { command, call: { options }, words }: TypedCall,
  world: World,
): Promise<{ words: string[]; world: World }> {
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
  const mayOffer = added && world.stdout.isTerminal && !options.json && options.format !== 'json' && !options.fix;
  const others = servers.length > 1 ? ` (1 of ${servers.length})` : '';
  const agrees = (found: string, what: string) =>
    world.ask(`No Redis URL found. ${clean(found)}.\nCheck ${clean(what)}?`, { enterAgrees: true });
  if (mayOffer && app && (await agrees(`${app.name} uses Redis`, `the app in ${app.folder}`)))
    return { words: ['--project', app.folder, ...added, ...words], world };
  if (mayOffer && container && (await agrees(`The container ${container} uses Redis`, 'that app')))
    return { words: ['--container', container, ...added, ...words], world };
  if (mayOffer && first && (await agrees(first.state, first.url + others))) {
    const password = first.passwordFile && textOf(first.passwordFile)?.trim();
    const environment = { ...world.environment, ...(password && { REDIS_PASSWORD: password }) };
    rememberSecretsOf(environment);
    if (command.name === 'diagnose') await requireLogin(first.url, { ...world, environment });
    if (password) world.note(`For the next commands: export ${passwordFrom(first, world).trim()}\n`);
    return { words: [first.url, ...added, ...words], world: { ...world, environment } };
  }
  const lines = servers
    .slice(0, maxShown)
    .flatMap((server, at) => [
      ...(server.state === servers[at - 1]?.state ? [] : [`${clean(server.state)}. If you mean that Redis:`]),
      `  ${passwordFrom(server, world)}${lineFor(clean(server.url))}`,
    ]);
  if (servers.length > maxShown) lines.push(`  … and ${servers.length - maxShown} more`);
  for (const [title, list] of [
    ['Servers', serverList],
    ['Apps', appList],
  ] as const) {
    const listed = report && options.verbose ? list(report, world.stderr.width) : [];
    if (listed.length > 0) lines.push(`${title} on this machine:`, ...listed);
  }
  const ofCluster = isPlainDiagnosis ? await clusterLines(world) : [];
  throw Object.assign(failure, {
    hint: [failure.hint, ...(found ? appLines(found) : []), ...lines, ...ofCluster].join('\n'),
  });
}

async function clusterLines({ environment }: World): Promise<string[]> {
  const context = await (await import('../../diagnose/sources/probes/kubernetes/kubeconfig.ts')).currentContext(
    environment,
  );
  if (context === null) return [];
  return [
    'If your app runs in Kubernetes, put in its namespace:',
    `  rediscue diagnose --context ${quoted(clean(context))} --namespace NAMESPACE`,
  ];
}

const passwordFrom = ({ passwordFile }: LocalServer, { folder }: World): string =>
  passwordFile === undefined ? '' : `REDIS_PASSWORD=$(cat ${quoted(relative(folder, passwordFile))}) `;
