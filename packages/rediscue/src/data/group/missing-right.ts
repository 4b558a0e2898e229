import { isRediscueError } from '../../common/errors/errors.ts';
import { showsValue } from '../../common/text/shown-value.ts';
import type { Target } from '../../redis/target/index.ts';
import { grantText, userOf } from '../backup/sources/errors.ts';
import { withHint } from '../backup/stores/no-room.ts';

/** The command that a server's refusal names, wherever that is quoted. */
export const refusedCommandIn = (text: string): string | undefined =>
  /NOPERM [^\n]*?permissions to run the '([\w|.-]+)' command/.exec(text)?.[1];

/** The command that gives the user the right that this refusal is about. Null for any other text. */
export function grantFor(text: string, target: Target): string | null {
  const command = refusedCommandIn(text);
  return command === undefined ? null : grantText(userOf(target), `+${command}`);
}

/** For `catch`: an error about a missing right gets the command that adds it. */
export const explainRights =
  (target: Target) =>
  (error: unknown): never => {
    const grant = isRediscueError(error) ? grantFor(error.message, target) : null;
    if (!isRediscueError(error) || grant === null || showsValue(error.hint ?? '', grant)) throw error;
    throw withHint(error, error.hint === null ? grant : `${error.hint}\n${grant}`);
  };
