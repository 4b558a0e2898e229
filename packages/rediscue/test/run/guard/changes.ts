/**
 * Every way to call Rediscue, by what it changes. A new command, route or tool fails `coverage.test.ts` until it is
 * listed here, and one in `guarded` fails `every-change.live.test.ts` until it is shown to have the guard.
 */

/** They change a server or its data. */
export const guarded = [
  ...['run', 'run resume', 'config apply', 'acl apply', 'acl rotate'],
  ...['keys delete', 'keys expire', 'keys load', 'backup restore', 'failover', 'drill failover', 'drill rotation'],
  'undo',
  ...['POST /api/v1/runs', 'POST /api/v1/runs/{id}/undo', 'POST /api/v1/runs/{id}/resume', 'tool apply'],
];

/** They change something, and that test can't run them. The file shows how they reach the guard. */
export const guardedIn: Readonly<Record<string, { file: string; by: string }>> = {
  // Only root can cut the network.
  'drill zone': { file: 'verify/drills/zone/index.ts', by: 'guarded: zone.redis' },
  // `--fix` changes files only, so there is no server to watch.
  diagnose: { file: 'run/fix/try-out.ts', by: 'await perform(' },
  audit: { file: 'run/fix/try-out.ts', by: 'await perform(' },
  verify: { file: 'verify/recreate/perform.ts', by: 'verdict.harms' },
};

/** They start or stop the local stack, or run another command. docs/safety.md says what protects the data. */
export const others = ['up', 'down', 'exec', 'cli', 'ssh'];

/** They ask before they write, but only Rediscue's own files: backups, journals, rendered or new files. */
export const ownFiles = ['backup prune', 'render', 'init', 'incidents export'];

/** They change no server, no data and no file of the project. */
export const harmless = [
  ...['status', 'logs', 'logs search', 'connect', 'explain', 'completion', 'help', 'keys', 'top', 'verify smoke'],
  ...['run confirm', 'run stop', 'run rehearse', 'run lint', 'history'],
  ...['config', 'config plan', 'config drift', 'acl', 'acl plan', 'acl propose', 'acl drift'],
  ...['watch', 'watch notify', 'watch open', 'watch test-alert', 'watch unit'],
  ...['alerts', 'pause', 'pause end', 'silence', 'silence end'],
  ...['incidents', 'incidents ack', 'incidents report', 'incidents procedure', 'incidents assign'],
  ...['incidents progress', 'incidents sign-off', 'incidents note', 'incidents done'],
  ...['backup', 'backup create', 'backup list', 'backup show', 'backup verify', 'backup timeline', 'archive'],
  ...['drill', 'drill restore', 'drill history', 'mcp', 'mcp approve'],
  ...[
    ...['incidents/{id}/acknowledge', 'incidents/{id}/procedure', 'incidents/{id}/follow-ups/{number}/done'],
    ...['incidents/{id}/follow-ups/{number}/reopen', 'backups', 'events', 'silences', 'silences/{id}/end'],
    ...['pauses', 'pauses/end', 'channels/test', 'plans', 'runs/{id}/stop', 'login-links', 'logout'],
  ].map((path) => `POST /api/v1/${path}`),
  // It only shows what `apply` would undo.
  'tool undo',
];
