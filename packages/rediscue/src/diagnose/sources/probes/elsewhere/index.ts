import { createConnection } from 'node:net';
import { homedir } from 'node:os';
import { dirname, isAbsolute, relative, resolve } from 'node:path';
import type { FactData } from '../../../../facts/index.ts';
import { Connection, ConnectionLost, RedisError, text } from '../../../../redis/index.ts';
import { realFolder } from '../../../../redis/target/compose-origin.ts';
import type { ProbeContext } from '../context.ts';
import type { CandidateConf } from '../host/find-conf.ts';
import { sharedState } from '../host/shared-state.ts';
import type { HostProbe } from '../interface.ts';
import { publishedPorts } from '../runtime/index.ts';
import type { InspectedContainer } from '../runtime/inspect.ts';
import { type ListeningPort, serversBeside } from './host-servers.ts';

type Candidate = FactData<'elsewhere'>['candidates'][number];

const maxCandidates = 12;
const candidateMs = 500;

/**
 * When the declared port on this machine is refused, or another program answers there: which other Redis is running?
 * Each one gets a single PING without credentials, because it may be anybody's.
 */
export const probeElsewhere: HostProbe = async (endpoint, target, reached, context) => {
  const name = target.fact.name;
  if (reached.speaks !== 'nothing' || endpoint.path !== null || target.fact.tls) return;
  const wasRefused = context
    .get('connect', endpoint.subject, name)
    ?.attempts.every(({ state }) => state === 'refused' || state === 'reset');
  const isOther = context.get('speak', endpoint.subject, name)?.state === 'other';
  const onHost = wasRefused || isOther ? await serversBeside(endpoint, name, context) : null;
  if (onHost === null) return;
  const declared = new Set(target.fact.addresses.map(({ port }) => port));
  const published = await publishedPorts(context);
  const inContainers = published.flatMap(({ port, isOfServer }) => (isOfServer ? { port, folder: null } : []));
  const servers = [...onHost, ...inContainers, ...publishedInFiles(context)].filter(({ port }) => !declared.has(port));
  if (servers.length === 0) return;
  const tick = context.clock.tick();
  const ports = likeliest(servers, endpoint.port, context);
  const { found } = await sharedState(context).project();
  const asked = await Promise.all(
    ports.slice(0, maxCandidates).map(async (port) => {
      const holder = published.find((each) => each.port === port);
      const [answer, container] = await Promise.all([ask(port, context), holder?.inspect()]);
      // Its port may be random, or another project's.
      return { port, container, answer: container === null ? ('no answer' as const) : answer };
    }),
  );
  const candidates = asked.flatMap(({ port, answer, container }): Candidate | [] => {
    if (answer === null || answer === 'no answer') return [];
    const folder = servers.find((server) => server.port === port)?.folder ?? null;
    const conf = projectConf(port, folder, found, context.options.project);
    const source = conf?.setting('replicaof') ?? conf?.setting('slaveof');
    return {
      host: endpoint.host,
      port,
      login: answer,
      role: source === undefined || /^no\b/i.test(source) ? null : 'replica',
      configInProject: conf?.file ?? null,
      ...(container && { container: publisherOf(port, container) }),
    };
  });
  const unknown = [
    ...asked.filter(({ answer }) => answer === 'no answer').map(({ port }) => port),
    ...ports.slice(maxCandidates),
  ];
  const hasOwnConfig = projectConf(endpoint.port, null, found, context.options.project) !== null;
  context.record(
    'elsewhere',
    endpoint.subject,
    name,
    { candidates, unknown, ...(hasOwnConfig && { hasOwnConfig }) },
    tick,
  );
};

const publisherOf = (port: number, { entry, origin }: InspectedContainer): NonNullable<Candidate['container']> => ({
  name: entry.name,
  isRandom: entry.published.some(({ hostPort, isRandom }) => hostPort === port && isRandom),
  // An image that Compose has built passes the project's name on to any container, but not its folder.
  composeProject: origin.project && origin.folder ? { name: origin.project, folder: origin.folder } : null,
});

/**
 * Ports of this machine where the project's files publish a server. The container engine holds them, under another
 * program name.
 */
const publishedInFiles = (context: ProbeContext): ListeningPort[] =>
  context.facts.flatMap(({ probe, subject }) => {
    const program = probe === 'program' ? context.get('program', subject, null) : undefined;
    if (program?.kind !== 'redis' || program.variant !== null) return [];
    return program.ports.flatMap(({ outside }) => (outside === null ? [] : [{ port: outside, folder: null }]));
  });

/**
 * Order: ports that other targets declare, servers that run in the project's folder, and then the nearest number,
 * because most wrong ports are typing errors.
 */
function likeliest(servers: readonly ListeningPort[], wanted: number, context: ProbeContext): number[] {
  const declared = new Set(
    context.facts
      .filter(({ probe }) => probe === 'target')
      .flatMap(
        ({ subject, target }) => context.get('target', subject, target)?.addresses.map(({ port }) => port) ?? [],
      ),
  );
  const rank = ({ port, folder }: ListeningPort): number => {
    if (declared.has(port)) return 0;
    return folder !== null && isInProject(`${folder}/.`, context.options.project) ? 1 : 2;
  };
  const ranked = servers.map((server) => ({
    port: server.port,
    rank: rank(server),
    distance: Math.abs(server.port - wanted),
  }));
  return [...new Set(ranked.toSorted((a, b) => a.rank - b.rank || a.distance - b.distance).map(({ port }) => port))];
}

/** Whether a Redis answers, and whether it requires a password. Null: another program. */
async function ask(port: number, context: ProbeContext): Promise<'open' | 'not-tried' | 'no answer' | null> {
  const connection = new Connection(createConnection({ host: '127.0.0.1', port }));
  try {
    const greeting = await connection.call(['PING'], { timeoutMs: context.limit(candidateMs), signal: context.signal });
    if (greeting instanceof RedisError) return greeting.code === 'NOAUTH' ? 'not-tried' : null;
    return text(greeting) === 'PONG' ? 'open' : null;
  } catch (error) {
    if (error instanceof ConnectionLost) return 'no answer';
    throw error;
  } finally {
    connection.close();
  }
}

/** The project's redis.conf with this port, unless the server runs in another folder than the file says. */
function projectConf(
  port: number,
  folder: string | null,
  found: readonly CandidateConf[],
  project: string,
): CandidateConf['conf'] | null {
  const own = found.find(({ conf, foundBy }) => {
    if (
      foundBy !== 'project' ||
      conf.sentinel ||
      conf.setting('port') !== String(port) ||
      !isInProject(conf.file, project)
    )
      return false;
    const named = conf.setting('dir');
    return folder === null || named === undefined || !isAbsolute(named) || realFolder(named) === folder;
  });
  return own?.conf ?? null;
}

/** Close enough to belong to the project, and not just somewhere below the home or root folder. */
function isInProject(file: string, project: string): boolean {
  const root = resolve(project);
  if (root === '/' || root === homedir()) return false;
  const path = relative(root, dirname(file));
  return !path.startsWith('..') && path.split('/').length <= 3;
}
