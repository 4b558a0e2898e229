import { composeService } from '../declared/connections.ts';
import { meets } from '../declared/neighbours.ts';
import type { CauseFinding, EndpointView, ProgramView } from '../define.ts';
import { change, composeUp, declaredStart, fix } from '../fixes/index.ts';
import { engine, hostOf, isReachedInPlace, runningContainer } from '../live/index.ts';

interface ShutOutService {
  program: ProgramView;
  /** Those of its container, which may be older than its file. */
  networks: readonly string[];
}

/** The service that misses the name. Only root can check from inside its container, but its log shows the same. */
function missingName(at: EndpointView): ShutOutService | null {
  const log = at.machine.get('appLog');
  if (!log?.events.some(({ kind, isRedis, isOver }) => kind === 'name-not-found' && isRedis && !isOver)) return null;
  const container = at.machine.get('appContainers')?.containers.find(({ name }) => name === log.container?.name);
  const program = container && composeService(at.target.project, container.service);
  if (!program || program.hostNetwork || !container.networks) return null;
  const isClient = at.target.consumers.some((each) => each.program === program.subject);
  return isClient ? { program, networks: container.networks } : null;
}

/** The file has one network for both, but one of the containers was created without it. */
function notJoinedYet(at: EndpointView, { program, networks }: ShutOutService): CauseFinding | null {
  const [server, declared] = [runningContainer(at), declaredStart(at)];
  if (!server || !declared || !meets(program, declared)) return null;
  // Otherwise it is the server's container that lacks a network.
  if (server.networks.length < declared.networks.length) return null;
  if (server.networks.some(({ name }) => networks.includes(name))) return null;
  return {
    summary:
      `\`${program.name}\` and \`${declared.name}\` share a network in ${program.place.file}, ` +
      "but their containers don't.",
    evidence: ['containers', 'appLog'],
    where: program.networks[0]?.place ?? program.place,
    remedies: fix(
      'Create the container again from the current file',
      composeUp(program, engine(at), '--no-deps', '--force-recreate'),
    ),
  };
}

/** Only the user knows whether that Redis is meant, so `--fix` doesn't connect the app to it. */
function inOtherProject(at: EndpointView, { program, networks }: ShutOutService): CauseFinding | null {
  const [other, ...more] = at.get('containers')?.elsewhere ?? [];
  if (!other || more.length > 0 || networks.includes(other.network)) return null;
  if (at.target.project.programs.some(({ group, kind }) => group === program.group && kind === 'redis')) return null;
  const joined = [...program.networks.map(({ name }) => name), other.network].join(', ');
  return {
    summary:
      `\`${program.name}\` can't find \`${hostOf(at)}\`. The container ${other.name} has that name, but only in the ` +
      `network ${other.network}.`,
    evidence: ['containers', 'appLog'],
    remedies: change(
      `If that is its Redis, set \`networks: [${joined}]\` for \`${program.name}\`, and add ` +
        `\`${other.network}: { external: true }\` to the top-level \`networks\``,
      program.networks[0]?.place ?? program.place,
      null,
      composeUp(program, engine(at)),
    ),
  };
}

/** A compose service logs that it can't find a name, and the engine has that name in another network. */
export function missedName(at: EndpointView): CauseFinding | null {
  const service = at.isEntry && !isReachedInPlace(at) ? missingName(at) : null;
  const found = service && (notJoinedYet(at, service) ?? inOtherProject(at, service));
  return found && { ...found, which: at.target.name };
}
