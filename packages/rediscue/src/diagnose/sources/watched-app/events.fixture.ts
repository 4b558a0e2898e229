import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, realpathSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import {
  Authority,
  eventually,
  freePort,
  projectFolder,
  startServer,
  tlsOnly,
  type World,
} from '../../../../../../testbed/index.ts';
import { HookEvent, projectVariable, socketVariable } from './events.ts';
import type { Mechanism } from './mechanism.ts';

type EventNamed<Name> = Extract<HookEvent, { event: Name }>;

/** Runs a program to its end with one mechanism, and returns all that it reported. Each event must fit `events.ts`. */
export async function eventsOf(
  world: World,
  mechanism: Mechanism,
  command: readonly string[],
  files: Record<string, string>,
  variables: Record<string, string> = {},
) {
  const folder = mkdtempSync(join(world.folder, 'o'));
  const project = realpathSync(projectFolder(world, files, `project-${folder.slice(-6)}`));
  const lines: string[] = [];
  let open = 0;
  const server = createServer((socket) => {
    open += 1;
    createInterface(socket)
      .on('line', (line) => lines.push(line))
      .on('close', () => (open -= 1));
  }).listen(join(folder, 's'));
  world.defer(() => server.close());
  await once(server, 'listening');
  const environment = {
    PATH: process.env.PATH,
    [socketVariable]: join(folder, 's'),
    [projectVariable]: project,
    ...variables,
  };
  const openSource = () => ({ send: (event: HookEvent) => void lines.push(JSON.stringify(event)), close() {} });
  const prepared = await mechanism(
    { command, environment },
    { project, cwd: project, folder, calls: [], unset: [], openSource },
  );
  const [program = '', ...words] = prepared?.command ?? command;
  const child = spawn(program, words, { cwd: project, env: prepared?.environment ?? environment });
  world.defer(() => child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
  const [[status]] = await Promise.all([once(child, 'close'), once(child, 'exit').then(() => prepared?.finish?.())]);
  await eventually('all hooks have closed their connections', () => open === 0);
  const events = lines.map((line) => HookEvent.parse(JSON.parse(line)));
  return {
    status,
    output,
    project,
    folder,
    events,
    text: lines.join('\n'),
    all: <Name extends HookEvent['event']>(name: Name) =>
      events.filter((event): event is EventNamed<Name> => event.event === name),
    /** The innermost frame in the project, as `file:line`. */
    placeOf: (event: { stack?: [string, number][] | undefined } | undefined) =>
      event?.stack
        ?.find(([file]) => file.startsWith(project))
        ?.join(':')
        .slice(project.length + 1),
  };
}

/** A server with a plain port, a TLS port and a socket file, whose user `shop` may not run DEL. And a free port. */
export async function serverForApps(world: World) {
  const authority = new Authority(world);
  const [port, tlsPort, closedPort] = [await freePort(), await freePort(), await freePort()];
  const [password, path] = [world.secret(), join(world.folder, 'redis.sock')];
  const config = {
    ...tlsOnly(tlsPort, authority, authority.selfSigned('redis')),
    port: String(port),
    unixsocket: path,
    user: `shop on >${password} ~* &* +@all -del`,
  };
  await startServer(world, { port, config });
  return {
    PORT: String(port),
    TLS_PORT: String(tlsPort),
    CLOSED_PORT: String(closedPort),
    SOCKET: path,
    PASSWORD: password,
    CA: config['tls-cert-file' as keyof typeof config],
  };
}
