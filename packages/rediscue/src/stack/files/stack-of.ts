import { randomUUID } from 'node:crypto';
import type { StackSettings } from '../../config/schema/index.ts';
import { parseConfig } from '../../redis/index.ts';
import type { Member, Stack } from '../stack.ts';
import type { Directive } from './directives.ts';
import { machineOf, thisMachine } from './machine-limits.ts';
import { ownDirectives } from './own-directives.ts';
import { freePorts, morePorts, type PortBlock, proxyPort, sentinelsAbove } from './ports.ts';
import { refuseDirectives, refuseMove, refuseOwned, refuseShape, refuseWithoutTls } from './refusals.ts';
import { findServerProgram, type ServerProgram } from './server-program.ts';
import { type Shape, shapeOf } from './shape.ts';
import { withTrialServer } from './trial.ts';
import { usualDirectives } from './usual-directives.ts';

interface Options {
  /** Called when the default ports are in use, and the stack gets others. */
  onMoved?: (moved: NonNullable<PortBlock['moved']>) => void;
  signal?: AbortSignal;
}

/**
 * The stack that the settings describe, with free ports and the installed server program. An existing stack keeps its
 * choices, and may grow. Throws `stack/…`.
 */
export async function stackOf(
  settings: StackSettings,
  existing: Stack | null,
  { onMoved, signal }: Options = {},
): Promise<Stack> {
  const shape = shapeOf(settings, existing);
  if (existing !== null) refuseMove(shape, existing);
  refuseShape(shape, settings);
  refuseOwned(settings);
  const program = await findServerProgram(settings.server ?? existing?.server, signal);
  if (shape.tls) await refuseWithoutTls(program.path, signal);
  const directives = await ownDirectives(settings, existing?.directives ?? {}, program.path, signal);
  const members = existing === null ? await newMembers(shape, onMoved) : await grown(existing, shape);
  const { topology, host, tls, quorum, primaries } = shape;
  const stack: Stack = {
    schema: 1,
    id: existing?.id ?? randomUUID(),
    topology,
    profile: settings.profile ?? existing?.profile ?? 'balanced',
    server: program.path,
    host,
    tls,
    ...members,
    ...(await withProxy(members, shape, existing)),
    primaries,
    quorum,
    machine: machineOf(existing?.machine),
    directives,
  };
  if (Object.keys(directives).length > 0)
    refuseDirectives(await valuesIn(stack, program, signal), shape, settings, thisMachine());
  return stack;
}

type Members = Pick<Stack, 'nodes' | 'sentinels'>;

/** Clients of a cluster find its primaries themselves. */
async function withProxy({ nodes }: Members, { topology, host }: Shape, existing: Stack | null) {
  if (topology === 'cluster') return {};
  const port = existing?.proxy?.port ?? (await proxyPort(nodes[0]?.port ?? 0, host));
  return port === null ? {} : { proxy: { name: 'proxy', port } };
}

const countOf = ({ primaries, replicas }: Shape): number => primaries * (1 + replicas);

const named = (name: string, ports: readonly number[], from = 0): Member[] =>
  ports.map((port, index) => ({ name: `${name}-${from + index + 1}`, port }));

async function newMembers(shape: Shape, onMoved: Options['onMoved']): Promise<Members> {
  const { nodes, sentinels, moved } = await freePorts({ ...shape, nodes: countOf(shape) });
  if (moved !== null) onMoved?.(moved);
  return { nodes: named('node', nodes), sentinels: named('sentinel', sentinels) };
}

async function grown({ nodes, sentinels }: Stack, shape: Shape): Promise<Members> {
  // Only Sentinels can be the first of their kind.
  const nextPort = (members: readonly Member[]) =>
    members.length === 0 ? (nodes[0]?.port ?? 0) + sentinelsAbove : Math.max(...members.map(({ port }) => port)) + 1;
  const more = async (name: string, members: readonly Member[], count: number) => [
    ...members,
    ...named(name, await morePorts(nextPort(members), count - members.length, shape), members.length),
  ];
  return {
    nodes: await more('node', nodes, countOf(shape)),
    sentinels: await more('sentinel', sentinels, shape.sentinels),
  };
}

/** The value that a node will use for each directive, as this version of the server reads them. */
async function valuesIn(
  stack: Stack,
  { path, version }: ServerProgram,
  signal?: AbortSignal,
): Promise<(name: string) => string> {
  const own = Object.entries(stack.directives).map(([name, value]): Directive => [name, value.split('\n')]);
  const usual = usualDirectives(stack, version, stack.machine).filter(
    ([name]) => !Object.hasOwn(stack.directives, name),
  );
  const live = await withTrialServer(
    path,
    [...usual, ...own],
    async ({ ask }) => parseConfig(await ask(['CONFIG', 'GET', '*'])),
    signal,
  );
  return (name) => live?.get(name) ?? '';
}
