import { lastingName } from '../../../../facts/apps/app-entry.ts';
import { linksOf } from '../../links/index.ts';
import { type CauseFinding, cite, defineCause, type ProjectView, refusedLogins } from '../define.ts';
import { fix } from '../fixes/index.ts';

/** Only the server shows it: the app may hide the error, or log it where we can't see. */
function refusedApps(project: ProjectView): CauseFinding[] {
  return linksOf(project).flatMap(({ app, state, client, quote, target: name }): CauseFinding | [] => {
    const target = project.targets.find((each) => each.name === name);
    if (state !== 'fails' || client === undefined || app === null || target === undefined) return [];
    const isWithout = quote === 'NOAUTH';
    return {
      which: lastingName(app),
      target: target.name,
      basis: 'seen',
      severity: 'error',
      summary: isWithout
        ? `Redis refuses the commands of ${app} (NOAUTH): its connection from ${client} hasn't logged in.`
        : `Redis keeps refusing the logins of ${app} (WRONGPASS).`,
      evidence: cite(isWithout ? 'clients' : 'acl', ...target.endpoints),
      concerns: target.endpoints.map(({ subject }) => subject),
      causedBy: ['app/running-with-other-settings', 'config/change-not-applied', ...refusedLogins],
      remedies: fix(`Give each client of ${app} the server's present password, and restart it`),
    };
  });
}

export default defineCause({
  code: 'app/redis-error',
  scope: 'project',
  title: 'The application gets an error when it uses Redis',
  meaning:
    'Rediscue saw a connection or a command of the application fail. That counts more than a check from here, ' +
    'even if the application hides the error.',
  detection:
    'With `rediscue diagnose -- COMMAND`, a connection fails or Redis refuses a command, and no later try works. ' +
    'It also counts a lost command or subscription that is never repeated. ' +
    'Errors that have a cause of their own, such as NOAUTH, are reported as that cause. If the application goes on ' +
    'after a refused CONFIG, CLIENT, INFO or the like, it is a warning. ' +
    'For an app that already runs, the server shows that it keeps refusing its logins, or its commands with NOAUTH.',
  advice: 'Go through the likely causes in the report. Then run the same command again.',
  detect: refusedApps,
});
