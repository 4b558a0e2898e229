import { z } from 'zod';
import { quoted } from '../../../common/text/quoted.ts';
import { CheckFailed } from '../../../redis/checks/check.ts';
import { Session } from '../../../stack/acceptance/session.ts';
import { askFailover } from '../../../stack/ask-failover.ts';
import type { StackStatus } from '../../../stack/contract.ts';
import { secretsOf } from '../../../stack/files/index.ts';
import { layout } from '../../../stack/layout.ts';
import { stackIn } from '../../../stack/owner.ts';
import type { Stack } from '../../../stack/stack.ts';
import { readStatus } from '../../../stack/status.ts';
import { runErrors } from '../../contract/errors.ts';
import { refusedWrites } from '../../harms/readonly.ts';
import { defineOperation, losesNothing } from '../../plan/operation.ts';
import type { Tools } from '../../servers/tools.ts';

const Input = z.object({
  /** Of the stack. */
  folder: z.string(),
  /** `node-1`. Null in a cluster, which has several. */
  from: z.string().nullable(),
  /** Null: the replica with the newest data. */
  to: z.string().nullable(),
  /** The user accepts that the new primary lacks keys. */
  mayDelete: z.literal(true).exactOptional(),
});

/** The supervisor of a stack makes a replica the primary. It pauses writes until the replica has them all. */
export const stackFailover = defineOperation('stack-failover', Input, {
  describe: ({ folder, from, to }) => ({
    title: `Make ${to ?? 'the best replica'} the primary${from === null ? '' : ` instead of ${from}`}`,
    changes: [{ what: 'primary', from, to: to ?? 'the replica with the newest data' }],
    effect: 'disruptive',
    undo: `Make ${from ?? 'the former primary'} the primary again`,
    commands: [`rediscue failover${to === null ? '' : ` ${to}`} --dir ${quoted(folder)}`],
    seconds: 1,
  }),
  // Writes pause until the replica has them all.
  loses: losesNothing,
  observe: async (input, tools) => {
    if (await hasFailedOver(input, tools)) return { is: 'after' };
    const primaries = await primariesOf(input.folder, tools);
    const isThird = input.from !== null && primaries.length > 0 && !primaries.includes(input.from);
    return isThird ? { is: 'changed', what: `${primaries[0]} has become the primary since` } : { is: 'before' };
  },
  save: async ({ folder }, tools) => ({ primaries: await primariesOf(folder, tools) }),
  do: async ({ folder, to }, tools) => {
    const text = await failOver(folder, to, tools);
    return { text, data: text };
  },
  check: async (input, tools) =>
    (await hasFailedOver(input, tools)) ? clientsLeftOn(input.folder, input.from, tools) : 'it had no effect',
  undo: async ({ folder, from }, tools, { primaries }) => {
    const now = await primariesOf(folder, tools);
    const former = primaries.find((name) => !now.includes(name));
    if (former === undefined) return 'The former primary is the primary again';
    const text = await failOver(folder, former, tools);
    return { text, failure: await clientsLeftOn(folder, from && (now[0] ?? null), tools) };
  },
});

async function hasFailedOver({ folder, from, to }: z.infer<typeof Input>, tools: Tools): Promise<boolean> {
  const primaries = await primariesOf(folder, tools);
  return to === null ? from !== null && !primaries.includes(from) : primaries.includes(to);
}

/** Logs in to a node of a stack as its supervisor. Throws `CheckFailed`. */
export async function openNode(folder: string, node: Stack['nodes'][number], signal: AbortSignal): Promise<Session> {
  const session = await Session.open({ path: layout(folder).member(node).socket }, null, () => undefined, signal);
  try {
    await session.call('AUTH', 'supervisor', (await secretsOf(folder)).supervisor);
    return session;
  } catch (error) {
    session.close();
    throw error;
  }
}

/** `name` is null in a cluster, whose replicas redirect clients. */
async function clientsLeftOn(folder: string, name: string | null, { signal }: Tools): Promise<string | null> {
  const node = stackIn(folder)?.nodes.find((each) => each.name === name);
  if (node === undefined) return null;
  let session: Session | undefined;
  try {
    session = await openNode(folder, node, signal);
    return await refusedWrites(node.name, session.ask.bind(session), signal);
  } catch (error) {
    // A server that has stopped, or has disconnected everybody, keeps no clients.
    if (error instanceof CheckFailed) return null;
    throw error;
  } finally {
    session?.close();
  }
}

async function failOver(folder: string, to: string | null, { signal }: Tools): Promise<string> {
  const { isDone, text } = await askFailover(folder, to, signal);
  if (!isDone) throw runErrors.notPossible({ why: text, instead: null });
  return text;
}

async function primariesOf(folder: string, { signal }: Tools): Promise<string[]> {
  const stack = stackIn(folder);
  if (stack === null) throw runErrors.notPossible({ why: `there is no stack in ${folder}`, instead: null });
  const { nodes }: StackStatus = await readStatus(folder, stack, signal);
  return nodes.flatMap(({ name, role }) => (role === 'primary' ? [name] : []));
}
