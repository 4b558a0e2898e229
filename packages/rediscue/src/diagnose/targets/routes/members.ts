import type { Endpoint } from '../../../redis/target/types.ts';
import type { DeclaredTarget, ProjectModel } from '../../sources/files/project/index.ts';
import type { ProbeContext } from '../../sources/probes/context.ts';
import { declaredServerOf } from './declared-server.ts';
import { type Route, routeTo } from './route.ts';

/** Null: the files say nothing about that server. */
export type MemberRoutes = (endpoint: Endpoint) => Promise<{ endpoint: Endpoint; route: Route } | null>;

/**
 * The routes to the further servers of a group that an app in a container uses. `routeTo` only knows the first address,
 * and each Sentinel, replica and cluster node has a container of its own.
 */
export const memberRoutes =
  (declared: DeclaredTarget | null, model: ProjectModel | null, context: ProbeContext): MemberRoutes =>
  async (member) => {
    if (declared === null || model === null || declared.runs === 'host' || declared.hostNetwork) return null;
    const app = model.programs.find(({ subject }) => declared.consumers.some(({ program }) => program === subject));
    const service = model.programs.find(
      ({ program: { format, group, reachedAs } }) =>
        format === 'compose' &&
        group === (declared.server ?? app?.program)?.group &&
        reachedAs.some((name) => name.toLowerCase() === member.host.toLowerCase()),
    );
    if (service === undefined && member.announcedBy !== undefined) return null;
    const own = { ...declared, server: service?.program ?? null };
    const declaredServer = declaredServerOf(own, model, context.options.project);
    const endpoint = declaredServer ? { ...member, declaredServer } : member;
    const route = await routeTo(own, [endpoint], context);
    if (route !== 'in-place') return { endpoint, route };
    context.skip(`${member.subject} from here`, 'only containers reach this address');
    return { endpoint, route: 'not' };
  };
