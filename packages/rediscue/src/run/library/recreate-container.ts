import { workingRivals } from '../../diagnose/causes/config/rivals.ts';
import { composeUp } from '../../diagnose/causes/fixes/steps.ts';
import { type Container, engine as engineName } from '../../diagnose/causes/live/containers.ts';
import { shutContainer } from '../../diagnose/causes/network/shut-container.ts';
import { unappliedPort } from '../../diagnose/causes/network/unapplied-port.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { EngineClient } from '../engine-client.ts';
import { runErrors } from '../errors.ts';
import { refuseSkippedLog } from '../guard/skipped-log.ts';
import { replaceContainer } from '../operations/containers/replace-container.ts';
import { heldBy, heldText } from '../operations/processes/held.ts';
import { defineRunbook, type Situation } from '../runbook.ts';
import { canLogIn, oneServer } from './one-server.ts';
import { containerOf } from './restart-container.ts';
import { engineOf } from './restart-redis.ts';

export const recreateContainer = defineRunbook({
  name: 'recreate-container',
  what: 'Create a container again, with its data',
  fits: ['container/data-not-persisted'],
  minutes: 5,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    server: { what: 'The server in it. Default: the one with the problem.', example: '127.0.0.1:6379', isServer: true },
  },
  plan: async (situation, { server }) => {
    const at = oneServer(situation, server, 'recreate-container');
    const container = outdated(at) ?? shutContainer(at) ?? unappliedPort(at)?.container ?? containerOf(at);
    return {
      title: `Create the container ${container.name} again`,
      operations: [await replacement(at, container, situation, {})],
    };
  },
});

/** The application's container, if it still has settings that its file doesn't have any more. */
function outdated(at: EndpointView): Container | undefined {
  const name = workingRivals(at.target).find((each) => each.outdated?.what === 'container')?.outdated?.name;
  return at.get('containers')?.containers.find((each) => each.name === name);
}

/** Compose creates it from its file, which may have changed. Any other container is created as it was. */
export async function replacement(
  at: EndpointView,
  container: Container,
  { tools }: Situation,
  { how, publish = [] }: { how?: string; publish?: Parameters<typeof replaceContainer>[0]['publish'] },
) {
  const compose = composeOf(at, container);
  const isOpened = compose === null && shutContainer(at)?.id === container.id;
  const folder = container.part === 'server' ? at.config('dir') : undefined;
  const isCovered = container.mounts.some(
    ({ destination }) => folder === destination || folder?.startsWith(`${destination}/`),
  );
  if (compose !== null && folder && !isCovered) await refuseLoss(at, container, folder, tools);
  const engine = await engineOf(container.id, container.name, tools.signal);
  const volume =
    compose === null && folder && !isCovered
      ? { name: await freeVolume(engine, `${container.name}-data`, tools.signal), folder }
      : null;
  const changes = [
    ...(how === undefined ? [] : [how]),
    ...(compose === null ? [] : ['from its compose file']),
    ...(isOpened ? ['listening on all its addresses'] : []),
    ...(volume === null ? [] : [`with its data in the volume ${volume.name}`]),
  ];
  const appends = composeProgram(at, container)?.setting('appendonly');
  if (appends?.toLowerCase() === 'yes') refuseSkippedLog(at);
  return replaceContainer({
    engine,
    id: container.id,
    name: container.name,
    server: at.subject,
    how: changes.length === 0 ? 'as it was' : changes.join(', '),
    publish: [...publish],
    isOpened,
    volume,
    canLogIn: container.part === 'server' && canLogIn(at),
    compose,
    loadsLog: appends === undefined ? null : appends.toLowerCase() === 'yes',
  });
}

/** A volume that exists has other data, and the server would load that. */
async function freeVolume(named: string, name: string, signal: AbortSignal): Promise<string> {
  const engine = await EngineClient.open(named, signal);
  for (let number = 1; ; number += 1) {
    const volume = number === 1 ? name : `${name}-${number}`;
    if ((await engine.send('GET', `/volumes/${volume}`, undefined, [404])) === null) return volume;
  }
}

/** Compose deletes what is in the old container. */
async function refuseLoss(
  at: EndpointView,
  container: Container,
  folder: string,
  tools: Situation['tools'],
): Promise<void> {
  const held = await heldBy(await tools.server(at.subject));
  if (held.keys === 0) return;
  throw runErrors.notPossible({
    why:
      `${container.name} has its data in ${folder}, which is on no volume: ` +
      `a new container would lose ${heldText(held)}`,
    instead:
      `Back it up: rediscue backup create\nMount a volume at ${folder} in the compose file, and create the container ` +
      'again with compose. Then: rediscue backup restore latest',
  });
}

const composeProgram = (at: EndpointView, { service }: Container) =>
  at.target.project.programs.find(
    (each) => each.format === 'compose' && each.variant === null && each.name === service,
  );

/** The command that creates a container from its compose file; null if it has none in this project. */
export function composeOf(at: EndpointView, container: Container): string[] | null {
  const program = composeProgram(at, container);
  return program === undefined
    ? null
    : [...composeUp(program, engineName(at), '--force-recreate', '--timeout', '120').argv];
}
