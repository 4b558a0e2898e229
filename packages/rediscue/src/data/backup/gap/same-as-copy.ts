import { isRediscueError } from '../../../common/errors/errors.ts';
import { type Answer, no, unknown, yes } from '../../../common/values/answer.ts';
import type { Target } from '../../../redis/target/index.ts';
import { backupErrors } from '../errors.ts';
import { assertHolds } from '../restore/check-restored.ts';
import type { BackupToRead } from '../restore/dumps.ts';
import { proveAndSample } from '../restore/trial.ts';
import { findSources } from '../sources/find.ts';

/** For a server that counts no writes: whether it has other data than its safety copy. It reads all keys again. */
export async function differsFromCopy(target: Target, copy: BackupToRead): Promise<Answer> {
  try {
    const { libraries } = await proveAndSample(copy);
    const transfer = {
      libraries: [...libraries],
      wayOf: () => 'dump' as const,
      losesFieldTtls: () => false,
      dialect: { now: Date.now() },
      losses: [],
    };
    await assertHolds({ ...copy, groups: await findSources(target, copy.signal), target, transfer });
    return no();
  } catch (error) {
    if (copy.signal.aborted || !isRediscueError(error)) throw error;
    return error.code === backupErrors.table.different.code ? yes : unknown(error.message);
  }
}
