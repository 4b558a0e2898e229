import { relative, resolve } from 'node:path';
import { signalWithin } from '../../common/deadline.ts';
import type { RediscueError } from '../../common/errors.ts';
import { readProc as textOf } from '../../common/os/proc.ts';
import { againWithSudo } from '../../common/os/root.ts';
import { quoted } from '../../common/quoted.ts';
import { rememberSecretsOf } from '../../common/secrets/known-secrets.ts';
import { clean } from '../../common/text/layout.ts';
import { composeApps, singleApps } from '../../diagnose/compose-apps.ts';
import { type LocalServer, localServers } from '../../diagnose/local-servers.ts';
import { openEngines } from '../../diagnose/probes/runtime/engines.ts';
import { appUnits, unitsWithClient } from '../../diagnose/probes/systemd/app-units.ts';
import { runningStacks } from '../../stack/render/running.ts';
import type { World } from '../command.ts';
import { lineWithTarget } from '../with-target.ts';
import { requireLogin } from './guessed-login.ts';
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
  const { servers, projects, singles } = await find(folder, world);
  const [first] = servers;
  // An app has the address and the password that matter, so it comes before the bare server.
  const isPlainDiagnosis = command.name === 'diagnose' && options.project === undefined;
  const apps = (isPlainDiagnosis ? [...appUnits(), ...projects, ...unitsWithClient()] : []).filter(
    (app, at, all) => resolve(app.folder) !== folder && all.findIndex(({ name }) => name === app.name) === at,
  );
  const [app] = apps;
  const containers = isPlainDiagnosis ? singles : [];
  const [container] = containers;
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
  const ofApps = apps
    .slice(0, maxShown)
    .flatMap((each) => [
      `${clean(each.name)} uses Redis. If you mean that app:`,
      `  cd ${quoted(clean(each.folder))} && rediscue diagnose`,
    ]);
  const ofContainers = containers
    .slice(0, maxShown)
    .flatMap((name) => [
      `The container ${clean(name)} uses Redis. If you mean that app:`,
      `  rediscue diagnose --container ${quoted(clean(name))}`,
    ]);
  const ofCluster = isPlainDiagnosis ? await clusterLines(world) : [];
  throw Object.assign(failure, { hint: [failure.hint, ...ofApps, ...ofContainers, ...lines, ...ofCluster].join('\n') });
}

async function clusterLines({ environment }: World): Promise<string[]> {
  const context = await (await import('../../diagnose/probes/kubernetes/kubeconfig.ts')).currentContext(environment);
  if (context === null) return [];
  return [
    'If your app runs in Kubernetes, put in its namespace:',
    `  rediscue diagnose --context ${quoted(clean(context))} --namespace NAMESPACE`,
  ];
}

const passwordFrom = ({ passwordFile }: LocalServer, { folder }: World): string =>
  passwordFile === undefined ? '' : `REDIS_PASSWORD=$(cat ${quoted(relative(folder, passwordFile))}) `;

async function find(
  folder: string,
  { environment, signal }: World,
): Promise<{ servers: LocalServer[]; projects: { name: string; folder: string }[]; singles: string[] }> {
  const { engines } = await openEngines(environment, 1500, signal);
  const here = engines.filter(({ address }) => address.socketPath !== undefined);
  const stacks = await runningStacks(folder, here, signalWithin(3000, signal));
  if (stacks.length > 0) return { servers: stacks, projects: [], singles: [] };
  const servers = await localServers(here, folder, signal);
  const inTime = signalWithin(1500, signal);
  const [projects, singles] = await Promise.all([composeApps(here, inTime), singleApps(here, inTime)]);
  return { servers, projects, singles };
}
