// The guard of a step that no run can do: where we can't log in, on a Sentinel, or for a password in Kubernetes.
import type { Action, Step } from './steps.ts';

type Command = Extract<Step, { do: 'command' }>;

const stopped = 'Stopped: others may be connected. When they are ready, leave out this check.';
const refused = 'Stopped: the server listed no clients. Connect as a user that may run CLIENT LIST.';
/** The one connection is that of the check. A refusal lists none. */
const verdict = `END {if (n != 1) print (n ? "${stopped}" : "${refused}"); exit n != 1}`;

/** In a pod, redis-cli asks for the password on its output. awk would hold that back until the line ends. */
const filtersFor = ({ pod, password }: Command['server']): string[][] =>
  pod !== null && password !== 'none'
    ? [
        ['tee', '/dev/tty'],
        ['awk', `/^id=/ {n++} ${verdict}`],
      ]
    : [['awk', `/^id=/ {n++; next} NF {print} ${verdict}`]];

const checkClients = ({ server }: Command): Step => ({
  do: 'command',
  server,
  words: ['CLIENT', 'LIST'],
  into: filtersFor(server),
  isNeeded: true,
});

/** The pasted commands stop before these steps while the server has other clients. */
export function withClientCheck(action: Action, risky: readonly Command[], isPassword: boolean): Action {
  const firsts = [...Map.groupBy(risky, ({ server }) => JSON.stringify({ ...server, password: null })).values()].map(
    ([first]) => first,
  );
  const first = isPassword ? 'Give all clients the password first' : 'Prepare all clients first';
  return {
    ...action,
    // A report shows the runbook in place of the commands.
    ...(action.runbook === null && { title: `${action.title.replace(/[.:]$/, '')}. ${first}` }),
    steps: action.steps.flatMap((step) =>
      step.do === 'command' && firsts.includes(step) ? [checkClients(step), step] : step,
    ),
  };
}
