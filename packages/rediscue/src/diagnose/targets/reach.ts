import type { ReachedTarget } from '../../redis/target/index.ts';
import type { DeclaredTarget } from '../sources/files/project/index.ts';
import { ProbeContext } from '../sources/probes/context.ts';
import { endpointsOf } from '../sources/probes/open-server.ts';
import { activeTunnel, throughTunnel } from '../sources/probes/tunnel.ts';
import { isServerAt } from './configured.ts';
import { type ChosenTargets, targetsOf } from './index.ts';
import type { TargetRequest } from './request.ts';
import { declaredServerOf } from './routes/declared-server.ts';
import { memberRoutes } from './routes/members.ts';
import { routeTo } from './routes/route.ts';

/** The servers that `diagnose` checks, without contacting them. */
export async function reachTargets(
  request: TargetRequest,
  signal: AbortSignal,
): Promise<Omit<ChosenTargets, 'targets'> & { reached: ReachedTarget[] }> {
  const usual = await targetsOf({ ...request, needsAppsTarget: true }, null, signal);
  const { targets: found, ...files } = request.named
    ? await (await import('./named-environment.ts')).withItsEnvFile(request.named, usual, request, signal)
    : usual;
  const { model, opened } = files;
  // The stack itself is there, too. Its proxy leads to another server after each failover.
  const proxy = request.targets.length === 0 && request.ownStack?.fact.isWanted ? request.ownStack.proxy : null;
  const targets = proxy === null ? found : found.filter((target) => !isServerAt(target, proxy.at));
  const context = new ProbeContext({ ...request, ...opened }, signal);
  const declared = new Map(model?.targets.map((each) => [each.target, each]));
  const reached = targets.map(async (target): Promise<ReachedTarget> => {
    const program: DeclaredTarget | null = declared.get(target) ?? null;
    const declaredServer = declaredServerOf(program, model, request.project);
    const entries = endpointsOf(target).map((entry) => (declaredServer ? { ...entry, declaredServer } : entry));
    if (activeTunnel() !== null) {
      // One Sentinel or node that can be reached is enough.
      const tried = await Promise.allSettled(entries.map(throughTunnel));
      const usable = tried.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
      if (usable.length === 0 && tried[0]?.status === 'rejected') throw tried[0].reason;
      return { target, isAbsent: false, entries: usable };
    }
    const route = program === null ? 'here' : await routeTo(program, entries, context);
    if (route === 'in-place' || route === 'not') return { target, isAbsent: false, entries: [] };
    const toMember = memberRoutes(program, model, context);
    const members = await Promise.all(
      entries.map(async (endpoint, index) => (index === 0 ? null : await toMember(endpoint)) ?? { endpoint, route }),
    );
    const usable = members.flatMap(({ endpoint, route: via }) => {
      if (typeof via === 'object') return { ...endpoint, via };
      return via === 'here' ? endpoint : [];
    });
    const isAbsent = usable.length === 0 && (route === 'absent' || route === 'refused');
    return { target, isAbsent, entries: isAbsent ? entries : usable };
  });
  return { ...files, reached: await Promise.all(reached) };
}
