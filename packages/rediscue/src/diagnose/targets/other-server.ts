import { isOwnMachine } from '../../common/network/own-machine.ts';
import type { Target } from '../../redis/target/index.ts';
import type { ProjectModel } from '../sources/files/project/index.ts';
import { ProbeContext } from '../sources/probes/context.ts';
import { endpointsOf } from '../sources/probes/open-server.ts';
import { guessedPart } from '../sources/probes/wire/entitled.ts';
import type { TargetRequest } from './request.ts';
import { declaredServerOf } from './routes/declared-server.ts';
import { isOthers } from './routes/route.ts';

/**
 * Why the server at a target's address is not the one that is meant, as a clause; null if nothing says so. For commands
 * that connect to the address as it is written.
 */
export async function whyOtherServer(
  target: Target,
  model: ProjectModel | null,
  request: TargetRequest,
  signal: AbortSignal,
): Promise<string | null> {
  if (target.otherServer !== undefined) return target.otherServer;
  const guessed = guessedPart(target);
  if (guessed !== null) {
    const { place, part } = guessed;
    const where = place === null ? '' : ` in ${place.file}${place.line === undefined ? '' : `:${place.line}`}`;
    return `the ${part}${where} is missing or not valid, so this may be another server`;
  }
  const declared = model?.targets.find((each) => each.target === target);
  const [entry] = endpointsOf(target);
  if (!model || declared === undefined || entry?.path !== null || !isOwnMachine(entry.host)) return null;
  const isPublished = model.programs.some(({ program }) => program.ports.some(({ outside }) => outside === entry.port));
  // These files are also for what runs on this machine.
  const isForHere =
    Object.keys(request.config?.settings.targets ?? {}).length > 0 ||
    target.fact.sources.some(({ place }) => /(^|\/)\.env$/.test(place?.file ?? ''));
  const app = declared.consumers[0]?.name ?? 'your app';
  if (declared.runs !== 'host' && !declared.hostNetwork && !isPublished && !isForHere)
    return `${app} runs in a container, where ${entry.host} is the container itself`;
  const declaredServer = declaredServerOf(declared, model, request.project);
  return declaredServer && (await isOthers({ ...entry, declaredServer }, new ProbeContext(request, signal)))
    ? "another project's container uses this port"
    : null;
}
