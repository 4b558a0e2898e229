import type { AroundCommand, Words } from './adapter.ts';
import { type Slot, slotOf } from './slot.ts';

/** No command has this name. */
const batch = 'a batch';

/** A transaction or a pipeline counts as one command, whose words are the names of its commands. */
export const batchOf = (commands: readonly { name: string }[] = []): Words => [
  batch,
  ...commands.map(({ name }) => name),
];

/** A transaction whose commands don't matter: Redis executes all of them, or none. */
export const transaction: Words = [batch, 'multi', 'exec'];

export const isBatch = (words: Words): boolean => words[0] === batch;

/** Adds `mayHaveRun` to an error that the application has to get as it is. */
export function markAsRun<Failure>(error: Failure): Failure {
  if (error instanceof Error) Reflect.set(error, 'mayHaveRun', true);
  return error;
}

type Exec = (asPipeline?: boolean) => Promise<unknown>;
type Multi = Record<'exec' | 'EXEC' | 'execAsPipeline', Exec> & {
  addCommand(key: unknown, ...rest: unknown[]): unknown;
};

/**
 * Completes what `multi()` of node-redis returns. `run` is for a cluster client, which sends its batches straight to a
 * node.
 */
export function wrapMulti(client: object, run?: AroundCommand): void {
  const owner = client as Record<'multi' | 'MULTI', (...args: unknown[]) => Multi>;
  const begin = owner.multi;
  if (typeof begin !== 'function') return;
  owner.multi = owner.MULTI = function (this: unknown, ...args) {
    const multi = begin.apply(this, args);
    const { exec, execAsPipeline, addCommand } = multi;
    let slot: Slot;
    if (run)
      multi.addCommand = (key, ...rest) => {
        slot ??= slotOf(key);
        return addCommand.call(multi, key, ...rest);
      };
    const send = (words: Words, method: Exec) =>
      (run ? run(words, () => method.call(multi), slot) : method.call(multi)).catch((error) => {
        // The other commands of the transaction were executed.
        throw error?.errorIndexes ? markAsRun(error) : error;
      });
    multi.execAsPipeline = () => send(batchOf(), execAsPipeline);
    multi.exec = multi.EXEC = (asPipeline) => (asPipeline ? multi.execAsPipeline() : send(transaction, exec));
    return multi;
  };
}
