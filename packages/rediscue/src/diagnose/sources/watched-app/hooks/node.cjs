'use strict';
// Loaded into a watched app with NODE_OPTIONS=--require, in each process and thread. `../events.ts` says what it
// reports. It runs on Node.js 18 and later, and needs no package.

/** Programs that only start the app. */
const launchers =
  /(?:^|\/)(?:np[mx](?:-cli|-prefix)?|yarn(?:pkg|-[\d.]+)?|pnp[mx]|corepack|nodemon|cross-env|concurrently|turbo)(?:\.[cm]?js)?$/;

/** Takes all hooks out of the environment. Those of other languages are in `folder`. */
function leave(folder) {
  const { env } = process;
  const keep = (name, value) => {
    if (value) env[name] = value;
    else delete env[name];
  };
  keep('NODE_OPTIONS', env.NODE_OPTIONS?.replace(/--require "[^"]*\/hooks\/node\.cjs"/g, '').trim());
  for (const [name, separator] of Object.entries({ PATH: ':', PYTHONPATH: ':', RUBYOPT: ' ' })) {
    const parts = env[name]?.split(separator) ?? [];
    keep(name, parts.filter((part) => !part.includes(`${folder}/`)).join(separator));
  }
  for (const name of Object.keys(env)) if (name.startsWith('REDISCUE_OBSERVE_')) delete env[name];
}

/** Turborepo passes NODE_OPTIONS on, but not our variables. See `hookPath` in `../node-hook.ts`. */
function restoreVariables() {
  const folder = /(\/[\w./-]*?rediscue-\w+)\/\.\.\//.exec(process.env.NODE_OPTIONS ?? '')?.[1];
  if (folder === undefined) return;
  const { readFileSync, statSync } = require('node:fs');
  // After the run, another user could make a folder of that name.
  if (statSync(folder).uid !== process.getuid()) return;
  process.env.REDISCUE_OBSERVE_PROJECT = readFileSync(`${folder}/project`, 'utf8');
  process.env.REDISCUE_OBSERVE_SOCKET = `${folder}/events`;
}

function install() {
  if (!process.env.REDISCUE_OBSERVE_SOCKET) restoreVariables();
  const socket = process.env.REDISCUE_OBSERVE_SOCKET;
  const project = process.env.REDISCUE_OBSERVE_PROJECT;
  const installed = Symbol.for('rediscue.hook');
  if (!socket || !project || process[installed] || process.versions.bun || process.versions.deno) return;
  Object.defineProperty(process, installed, { value: true });

  const { open, send, safely } = require('./node/report.cjs');
  const { isWindows, withSlashes } = require('./node/paths.cjs');
  const script = withSlashes(process.argv[1] ?? '');
  const folder = require('node:path').dirname(socket);
  // pm2 stores its caller's variables with the service. That does no harm in the copy of a container, where this file
  // is in `folder`.
  if (script.endsWith('/pm2') && !process.argv.includes('--no-daemon') && !__filename.startsWith(`${folder}/`))
    return leave(folder);
  const isLauncher =
    launchers.test(script) && (!script.startsWith(`${project}/`) || /\/(?:node_modules|\.yarn)\//.test(script));
  open(socket);
  if (!send({ event: 'hello', by: 'node', pid: process.pid, isLauncher })) return;
  if (isLauncher) {
    // See `standIn` in `../node-hook.ts`. Where that folder is missing, the PATH works as before.
    if (process.env.PATH && !isWindows) process.env.PATH = `${folder}/node:${process.env.PATH}`;
    return;
  }
  safely(() => require('./node/clients.cjs').watchClients());
  safely(() => require('./node/sockets.cjs').watchSockets());
  safely(() => require('./node/requests.cjs').watchRequests());
  safely(() => require('./node/settings.cjs').watchFiles(project));
  safely(() => require('./node/settings.cjs').watchVariables());
}

try {
  install();
} catch {
  // The app runs without being seen, and the report says so.
}
