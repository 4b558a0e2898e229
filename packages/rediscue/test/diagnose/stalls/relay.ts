import { connect, type Socket } from 'node:net';
import { listen, type World } from '../../../../../testbed/index.ts';
import { Report } from '../../../src/diagnose/report/contract.ts';
import { rediscue } from '../../run.ts';

/** A relay to a server. `before` sees each request, and may hold it back. */
export async function relay(
  world: World,
  port: number,
  before: (request: string, client: Socket) => unknown,
): Promise<number> {
  const listener = await listen(world, (near) => {
    const far = connect(port, '127.0.0.1');
    let queue: Promise<unknown> = Promise.resolve();
    near.on('data', (chunk) => {
      queue = queue.then(() => before(String(chunk), near)).then(() => far.write(chunk));
    });
    far.pipe(near);
    far.on('error', () => near.destroy());
    near.on('close', () => far.destroy());
  });
  return listener.port;
}

/** Calls `act` for the first request that matches. */
export function atFirst(pattern: RegExp, act: () => unknown): (request: string) => unknown {
  let isDone = false;
  return (request) => {
    if (isDone || !pattern.test(request)) return undefined;
    isDone = true;
    return act();
  };
}

export const forever = () => new Promise(() => undefined);

export async function diagnose(
  world: World,
  url: string,
  budget: string,
  onStart: (pid: number) => void = () => undefined,
  more: string[] = [],
) {
  const run = await rediscue(world, ['diagnose', url, ...more, '--json', '--budget', budget], {
    during: async (pid) => onStart(pid),
  });
  const document = JSON.parse(run.stdout) as { report?: unknown };
  const report = Report.parse(document.report ?? document);
  const serious = report.rootCauses.filter(({ severity }) => severity === 'critical' || severity === 'error');
  return { ...report, exit: run.status, serious, codes: serious.map(({ code }) => code), text: run.stdout };
}
