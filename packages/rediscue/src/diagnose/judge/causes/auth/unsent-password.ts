import { appsBehind, sendsCommands } from '../app/app-clients.ts';
import { errorsOfAllLogs } from '../app/logged-errors.ts';
import { placesOf, sourceOfPart, sourceText } from '../declared/places.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { fix } from '../fixes/index.ts';
import { isSerious } from '../traits.ts';

const refusal = 'reply/no-password-configured';

/**
 * A variable of its own doesn't show that the app sends that password. If the app works with the open server, a
 * password there may lock it out.
 */
export function unsentPassword(at: EndpointView): CauseFinding | null {
  const { target } = at;
  if (sourceOfPart(target, 'password')?.part !== 'password') return null;
  // Their connections are meant to have no password.
  const others = target.project.targets
    .filter(({ declared, entries }) => !declared?.password.set && entries.some(({ subject }) => subject === at.subject))
    .flatMap(appsBehind);
  const working = appsBehind(target).find(
    (app) =>
      !others.includes(app) && sendsCommands(app, [target]) && !app.errors.some(({ error }) => error === refusal),
  );
  const isRefused = errorsOfAllLogs(target.project).some(
    (error) => error.row.id === refusal && isSerious(error) && error.targets.includes(target),
  );
  if (working === undefined || isRefused) return null;
  const setting = sourceText(target, 'password');
  return {
    severity: 'warning',
    which: target.name,
    summary:
      `${at.subject} has no password, although ${setting} has one. ${working.name} works with this server, so it ` +
      'may not send that password.',
    why: `${at.subject} has no password`,
    evidence: ['auth', 'target', 'clients'],
    where: placesOf(target, 'password'),
    sparesApp: true,
    explainsNothing: true,
    remedies: fix('Before you give this server a password, check that each client of your app sends it'),
  };
}
