import { z } from 'zod';
import { until } from '../../../common/time/wait.ts';
import { runErrors } from '../../contract/errors.ts';
import { defineOperation, type Result } from '../../plan/operation.ts';
import { noteStart } from '../../saving/arguments.ts';
import { runs } from '../../servers/answers.ts';
import { redisCli } from '../../servers/by-hand.ts';
import { hostAndPort, onlyOn, primaryOf, refuseReturned } from '../../servers/role.ts';
import type { Tools } from '../../servers/tools.ts';
import { lockOutByUndo } from './app-login.ts';
import { demote } from './clients.ts';
import { exchange } from './fail-over.ts';
import { isHalfSaved } from './half-saved.ts';
import { keepRole, requireSavedUndo } from './keep-role.ts';

const Input = z.object({
  server: z.string(),
  /** The primary that it copies now and then, as `127.0.0.1:6379`. Null: it is a primary itself. */
  from: z.string().nullable(),
  to: z.string().nullable(),
  /** The former primary. It must not answer when this server becomes one. */
  stopped: z.string().nullable(),
});

/** A first copy of much data takes long; the link is up before it is finished only if the data is small. */
const linkMs = 60_000;
/** After a failover, the old primary drops its replicas. No server lists them until they have connected again. */
const rejoinMs = 5_000;

/** Changes which primary a server copies, or makes it a primary. */
export const replicate = defineOperation('replicate', Input, {
  describe: ({ server, from, to }) => ({
    title: to === null ? `Make ${server} the primary` : `Let ${server} copy ${to}`,
    changes: [{ what: `role of ${server}`, from: roleText(from), to: roleText(to) }],
    effect: 'disruptive',
    undo:
      from === null
        ? `Make ${server} a primary again`
        : `Let ${server} copy ${from} again${to === null ? ', after its data is saved' : ''}`,
    commands: [redisCli(server, 'REPLICAOF', ...words(to))],
    seconds: to === null ? 1 : 3,
  }),
  loses: ({ server, from, to, stopped }, way) => {
    const source = way === 'do' ? to : from;
    if (source !== null) return { keys: [{ server, by: 'copying', source }] };
    return { keys: 'stay', ...(way === 'do' && stopped !== null && { gone: onlyOn(stopped) }) };
  },
  foresee: async ({ server, stopped }, tools, way) =>
    way === 'undo' && stopped !== null ? lockOutByUndo(stopped, server, tools) : [],
  observe: async ({ server, from, to }, tools) => {
    const now = await primaryOf(await tools.server(server, rejoinMs));
    if (now === to) return { is: 'after' };
    return now === from ? { is: 'before' } : { is: 'changed', what: `${server} is ${roleText(now)} now` };
  },
  // The role may have been changed, and not be saved yet.
  isRepeatable: true,
  do: async ({ server, to, stopped }, tools) => {
    if (stopped !== null) await refuseReturned(stopped, tools);
    const kept = await change(server, to, tools);
    const at = await tools.server(server);
    const isLinked = async () => (await at.info()).get('master_link_status') === 'up';
    const isReady = to === null || (await until(isLinked, linkMs, tools));
    const copying = isReady ? '' : ', and has not copied its data yet';
    return { ...kept, text: `${server} is ${roleText(to)} now${copying}${kept.text}` };
  },
  check: async ({ server, to }, tools) => {
    const now = await primaryOf(await tools.server(server));
    return now === to ? null : `${server} is ${roleText(now)}`;
  },
  undo: async ({ server, from, stopped }, tools) => {
    // If the former primary is back as a replica, each would copy the other, and none would take writes.
    const isReplica =
      stopped !== null && (await runs(stopped, tools)) && (await primaryOf(await tools.server(stopped))) !== null;
    const hasNoPrimary = isReplica && (await primaryOf(await tools.server(server))) !== null;
    if (hasNoPrimary && !(await isHalfSaved(server, stopped, tools)))
      throw runErrors.notPossible({ why: `neither ${stopped} nor ${server} is the primary now`, instead: null });
    if (isReplica) return requireSavedUndo(await exchange(server, stopped, tools), tools);
    const kept = await change(server, from, tools);
    return requireSavedUndo({ ...kept, text: `${server} is ${roleText(from)} again${kept.text}` }, tools);
  },
});

async function change(name: string, to: string | null, tools: Tools): Promise<Result> {
  const server = await tools.server(name, rejoinMs);
  await noteStart(server, tools.folder);
  const now = await primaryOf(server);
  const connected = now === null && to !== null ? await demote(server, to) : '';
  if (now !== to && now !== null) await server.call('REPLICAOF', ...words(to));
  const kept = await keepRole(server, tools);
  return { ...kept, text: `${kept.text}${connected}` };
}

const roleText = (primary: string | null): string => (primary === null ? 'a primary' : `a replica of ${primary}`);

const words = (primary: string | null): string[] => (primary === null ? ['NO', 'ONE'] : hostAndPort(primary));
