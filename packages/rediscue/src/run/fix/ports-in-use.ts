// Files don't show who connects to a published port. Only a diagnosis of the running server does.
import { connect } from 'node:net';
import type { Edit } from '../../diagnose/judge/actions/action.ts';
import type { Report } from '../../diagnose/report/contract.ts';

const connectMs = 1000;

/** The port that this edit takes away from other machines. */
const findClosedPort = (edit: Edit): number[] =>
  'find' in edit && edit.replace === `127.0.0.1:${edit.find}` ? [Number.parseInt(edit.find, 10)].filter(Boolean) : [];

/** Nothing is sent. */
const isListening = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port, timeout: connectMs });
    const finish = (answer: boolean) => () => {
      socket.destroy();
      resolve(answer);
    };
    socket.on('connect', finish(true)).on('timeout', finish(true)).on('error', finish(false));
  });

/** Returns a function that says why edits of this report can't be made; null if they can. */
export async function guardPorts({ look, rootCauses }: Report): Promise<(edits: readonly Edit[]) => string | null> {
  const all = look === 'files' ? rootCauses.flatMap(({ remedies }) => remedies.flatMap(({ edits = [] }) => edits)) : [];
  const ports = [...new Set(all.flatMap(findClosedPort))];
  const answers = await Promise.all(ports.map(isListening));
  const inUse = ports.filter((_, index) => answers[index]);
  return (edits) => {
    const port = edits.flatMap(findClosedPort).find((each) => inUse.includes(each));
    return port === undefined
      ? null
      : `port ${port} is in use, maybe by other machines. \`rediscue diagnose --fix\` checks its clients first`;
  };
}
