import { againWithSudo, isRoot } from '../../common/os/root.ts';
import { ownUnit } from '../../diagnose/judge/causes/fixes/runners/index.ts';
import { isRendered } from '../../diagnose/judge/causes/fixes/server.ts';
import { type Container, engine as engineName } from '../../diagnose/judge/causes/live/containers.ts';
import { isSentinel, portOf, roleOf } from '../../diagnose/judge/causes/live/index.ts';
import { buildOf, imageWithRelease } from '../../diagnose/judge/causes/security/updates/build.ts';
import { waitingFor } from '../../diagnose/judge/causes/security/updates/waiting.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { waitingUpdate } from '../../diagnose/sources/probes/packages/index.ts';
import { flawsAsOf } from '../../facts/flaws/table.ts';
import { upstreamOf } from '../../facts/flaws/versions.ts';
import type { PackageFact } from '../../facts/hosting/package.ts';
import { stackIn } from '../../stack/owner.ts';
import { runErrors } from '../contract/errors.ts';
import { installPackage } from '../operations/install-package.ts';
import { restartServer } from '../operations/processes/restart-server.ts';
import { runProgramStep } from '../operations/run-program.ts';
import { oneServer, stackFolder } from '../plan/one-server.ts';
import type { Operation } from '../plan/operation.ts';
import { defineRunbook, type Plan, type Situation } from '../plan/runbook.ts';
import { systemctlFor } from '../runners/processes/call-manager.ts';
import { knownProcess } from '../runners/processes/same-process.ts';
import { replacement } from './recreate-container.ts';
import { restartOf, restartWaivers } from './restart-redis.ts';
import { updateNotes } from './steps/update-notes.ts';

type Given = Readonly<Record<string, string>>;

export const updateRedis = defineRunbook({
  name: 'update-redis',
  what: 'Install a security update without losing data',
  fits: ['security/update-waiting'],
  minutes: 5,
  owner: 'the maintainers of Rediscue',
  reviewed: '2027-01-08',
  parameters: {
    server: { what: 'The server. Default: the one with the problem.', example: '127.0.0.1:6379', isServer: true },
    ...restartWaivers,
  },
  plan: async (situation, { server, ...given }) => {
    const at = oneServer(situation, server, 'update-redis');
    const build = buildOf(at);
    if (build?.kind === 'package') return ofPackage(at, build.package, situation, given);
    if (build?.kind === 'image') return ofImage(at, build.container, situation, given);
    throw runErrors.notPossible(
      at.info('redis_version') === undefined
        ? { why: `${at.subject} doesn't say its version`, instead: 'See what is wrong: rediscue diagnose' }
        : {
            why: `${at.subject} doesn't run from a package or an official image of this machine`,
            instead: 'Run this on its machine. Or back it up, and update it the way it was installed.',
          },
    );
  },
});

async function ofPackage(at: EndpointView, own: PackageFact, situation: Situation, given: Given): Promise<Plan> {
  const { manager, names, installed, running } = own;
  const process = at.get('process');
  if (manager === 'brew' || !process?.startedAt)
    throw runErrors.notPossible({
      why: `Homebrew runs ${at.subject}`,
      instead: `rediscue backup create && brew upgrade ${names[0]} && brew services restart ${names[0]}`,
    });
  const update = own.update === undefined ? await waitingUpdate(own, situation.tools.signal) : own.update;
  const to = waitingFor(at)?.next === 'restart' ? undefined : update?.version;
  if (to === undefined && running === installed)
    throw runErrors.notPossible({
      why: `this machine's package lists have nothing newer than ${names[0]} ${installed}`,
      instead: `Refresh them, and run this again: sudo ${manager === 'apt' ? 'apt-get update' : 'dnf makecache'}`,
    });
  const known = knownProcess(process.pid, process.startedAt);
  const install =
    to !== undefined &&
    installPackage({
      manager,
      names,
      from: installed,
      to,
      server: at.subject,
      needsCopy: roleOf(at) === 'primary',
      process: known,
    });
  const restart = isSentinel(at)
    ? restartSentinel(at, situation.project, known)
    : await restartOf(at, situation, given, { keepsSettings: true });
  const needsSudo = Boolean(install) && !isRoot();
  return {
    title: `Update ${at.subject} to ${to ?? installed}`,
    onlyServer: at.subject,
    operations: install ? [install, restart] : [restart],
    notes: [
      ...(needsSudo ? [`Only root may install a package. ${againWithSudo}`] : []),
      ...updateNotes(at, upstreamOf(to ?? installed)),
    ],
    needsSudo,
    caveats: install ? ['Other servers of this package get a new version only when you restart them.'] : [],
  };
}

/** It has no data, and keeps what it knows in its file. */
function restartSentinel(at: EndpointView, project: string, known: ReturnType<typeof knownProcess>): Operation {
  const folder = stackFolder(at, project);
  const member = folder === null ? undefined : stackIn(folder)?.sentinels.find(({ port }) => port === portOf(at));
  if (folder !== null && member) {
    const by = { kind: 'stack', folder, node: member.name, ...known } as const;
    return restartServer({ server: at.subject, canLogIn: false, file: null, settings: [], isSentinel: true, by });
  }
  const unit = ownUnit(at);
  if (unit === undefined)
    throw runErrors.notPossible({
      why: `no unit of systemd runs the Sentinel ${at.subject}`,
      instead: 'Update its package, and restart it the way it was started. Do one Sentinel at a time.',
    });
  const program = systemctlFor({ unit: unit.name, isUser: unit.isUser }, 'restart');
  const title = `Restart the Sentinel ${at.subject} (${unit.name})`;
  return runProgramStep({ title, program, check: null, undo: null, effect: 'disruptive', seconds: 5 });
}

/** For a container that no file declares. A file would bring the old image back. */
async function ofImage(at: EndpointView, container: Container, situation: Situation, given: Given): Promise<Plan> {
  const release = waitingFor(at)?.fixedIn;
  if (!release)
    throw runErrors.notPossible({ why: `no update of ${container.image} is known as of ${flawsAsOf}`, instead: null });
  const image = imageWithRelease(container.image, release);
  if (container.service !== null || container.pod !== null || container.hasApp || isSentinel(at))
    throw runErrors.notPossible({
      why: `${container.name} gets its image from the file or command that created it`,
      instead: whereDeclared(at, container, image),
    });
  const engine = engineName(at);
  const pull = runProgramStep({
    title: `Pull ${image}`,
    program: [engine, 'pull', image],
    check: [engine, 'image', 'inspect', image],
    undo: null,
    effect: 'none',
    seconds: 60,
  });
  return {
    title: `Update ${container.name} to ${image}`,
    onlyServer: at.subject,
    operations: [pull, ...(await replacement(at, container, situation, { how: `from ${image}`, image }, given))],
    notes: updateNotes(at, release),
  };
}

function whereDeclared(at: EndpointView, { service }: Container, image: string): string {
  if (isRendered(at)) return `Set \`stack.deploy.image\` to ${image} in rediscue.yaml, and render again.`;
  return service === null
    ? `Change the image to ${image} there, after a backup: rediscue backup create`
    : `Change the image to ${image} there, and apply it: rediscue run recreate-container`;
}
