import { sourceText } from '../declared/places.ts';
import type { CauseFinding } from '../define.ts';
import { passwordForServer, passwordInEnvFile } from '../fixes/compose-password.ts';
import { composeUp, declaredStart, fix, keepingData, run } from '../fixes/index.ts';
import { serverOf } from './error-evidence.ts';
import type { LoggedError } from './error-kinds.ts';

/** A container sends AUTH to a compose service that has no password, although no file gives it one. */
export function unaskedPassword(error: LoggedError): Partial<CauseFinding> | null {
  const { container } = error.log;
  const at = error.row.kind === 'no-password-configured' && !error.isOtherAddress ? serverOf(error) : undefined;
  if (!container || !at?.get('auth')?.openWithoutLogin || at.target.declared?.password.set !== false) return null;
  const server = declaredStart(at);
  if (server?.format !== 'compose') return null;
  const variable = at.target.consumers.find(({ passwordVariable }) => passwordVariable)?.passwordVariable;
  const reason = variable
    ? `${variable} has no value, so the app probably sends an empty one.`
    : `${sourceText(at.target)} has none, so it comes from the app's own settings or code.`;
  const withOwn = fix(
    `Remove the password from the app's settings, or give it to \`${server.name}\` and all its clients`,
    [
      passwordInEnvFile(server, "your app's password"),
      passwordForServer(server),
      composeUp(server, container.runtime),
      run(container.runtime, 'restart', container.name),
    ],
  );
  return {
    summary: `${container.name} sends a password, but \`${server.name}\` has none, and refuses that. ${reason}`,
    likely: false,
    remedies: [
      variable !== undefined &&
        fix(`Start \`${server.name}\` with \`--requirepass\`, and set ${variable} to the same password`, [], {
          runbook: 'set-app-password',
        }),
      keepingData(at, 'new container', withOwn),
    ],
  };
}
