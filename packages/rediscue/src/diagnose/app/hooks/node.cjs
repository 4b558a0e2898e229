'use strict';
// Loaded into a watched app with NODE_OPTIONS=--require, in each process and thread. `../events.ts` says what it
// reports. It runs on Node.js 18 and later, and needs no package.

/** Programs that only start the app. */
const launchers =
  /(?:^|\/)(?:np[mx](?:-cli)?|yarn(?:pkg|-[\d.]+)?|pnp[mx]|corepack|nodemon|cross-env|concurrently|turbo)(?:\.[cm]?js)?$/;

function install() {
  const socket = process.env.REDISCUE_OBSERVE_SOCKET;
  const project = process.env.REDISCUE_OBSERVE_PROJECT;
  const installed = Symbol.for('rediscue.hook');
  if (!socket || !project || process[installed] || process.versions.bun || process.versions.deno) return;
  Object.defineProperty(process, installed, { value: true });

  const { open, send, safely } = require('./node/report.cjs');
  const script = process.argv[1] ?? '';
  const isLauncher =
    launchers.test(script) && (!script.startsWith(`${project}/`) || /\/(?:node_modules|\.yarn)\//.test(script));
  open(socket);
  if (!send({ event: 'hello', by: 'node', pid: process.pid, isLauncher })) return;
  if (isLauncher) {
    // See `standIn` in `../node-hook.ts`. Where that folder is missing, the PATH works as before.
    if (process.env.PATH) process.env.PATH = `${require('node:path').dirname(socket)}/node:${process.env.PATH}`;
    return;
  }
  safely(() => require('./node/clients.cjs').watchClients());
  safely(() => require('./node/sockets.cjs').watchSockets());
  safely(() => require('./node/settings.cjs').watchFiles(project));
  safely(() => require('./node/settings.cjs').watchVariables());
}

try {
  install();
} catch {
  // The app runs without being seen, and the report says so.
}
