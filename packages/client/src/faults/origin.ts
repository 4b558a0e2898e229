/**
 * Where the error of a command comes from:
 * - `reply`: the server has answered with it
 * - `unsent`: the client has refused the command, or Redis has discarded the transaction, so nothing was executed
 * - `connection`: the connection broke, or the answer did not come in time
 * - `unknown`: anything else. It proves nothing, so the command may have been executed.
 */
export type Origin = 'reply' | 'unsent' | 'connection' | 'unknown';

export function originOf(error: unknown): Origin {
  if (typeof error !== 'object' || error === null) return 'unknown';
  const types = typesOf(error);
  const { code, message, syscall } = error as NodeJS.ErrnoException;
  if (types.some((type) => /^(ErrorReply|ReplyError)$/.test(type))) return 'reply';
  if (types.some((type) => unsentTypes.has(type)) || unsentTexts.test(message)) return 'unsent';
  if (types.some((type) => connectionTypes.has(type)) || connectionTexts.test(message)) return 'connection';
  if (syscall === 'read' || syscall === 'write' || syscall === 'connect') return 'connection';
  // A minifier renames classes. No error of a client library begins with a code, as most replies do.
  return code === undefined && /^[A-Z]{3,}[A-Z0-9]* /.test(message) ? 'reply' : 'unknown';
}

/** The text of a reply can be anything, because scripts write their own and Redis quotes arguments. */
export const isReply = (error: unknown): boolean => originOf(error) === 'reply';

/** Whether the client has no connection, or has lost it. */
export const isDisconnection = (error: unknown): boolean =>
  originOf(error) === 'connection' || (originOf(error) === 'unsent' && offlineTexts.test((error as Error).message));

/** The names of an error's classes. A bundler may add a number to them. */
function typesOf(error: object): string[] {
  const types = [String((error as Error).name)];
  for (let type = Object.getPrototypeOf(error); type !== null; type = Object.getPrototypeOf(type))
    types.push(String(type.constructor?.name).replace(/\d+$/, ''));
  return types;
}

const unsentTypes = new Set([
  'ClientClosedError',
  'ClientOfflineError',
  'ClientSideCacheCommandError',
  'CommandTimeoutDuringMaintenanceError',
  'WatchError',
]);

const connectionTypes = new Set([
  'ClusterAllFailedError',
  'ConnectionTimeoutError',
  'MaxRetriesPerRequestError',
  'RootNodesUnavailableError',
  'SocketClosedUnexpectedlyError',
  'SocketTimeoutError',
  'TimeoutReadError',
]);

// The clients throw a plain `Error` for much, so its fixed text is all there is. Replies never get this far.

const beginningWith = (...texts: string[]): RegExp => new RegExp(`^(${texts.join('|')})`);

const offlineTexts = beginningWith(
  'The client is (closed|offline)$',
  'Command timed out after \\d+ms waiting to be sent',
  "(Stream isn't writeable|Cluster isn't ready) and enableOfflineQueue",
);

const unsentTexts = beginningWith(
  offlineTexts.source,
  'The queue is full$',
  'The command was aborted$',
  '"arguments\\[\\d+\\]" must be of type',
  'Connection (is )?in (subscriber|monitoring) mode',
  'Command cannot be queued during',
  'All (the )?keys in (a|the) pipeline',
);

const connectionTexts = beginningWith(
  'Socket closed unexpectedly',
  'Connection is closed',
  // A cluster client of node-redis has dropped a node that is not in its new slot map.
  'Disconnects client$',
  'Command aborted due to connection close',
  'Command timed out',
  '(Connection|Socket|Command) timeout\\b',
  'timeout$',
  'Reached the max retries per request',
  'All sentinels are unreachable',
  'All the root nodes are unavailable',
  'None of (startup nodes|the sentinels)',
  'Too many Cluster redirections. Last error: Error: Connection is closed',
  'The server is no longer the primary',
);

/** How the servers word the faults that a script can meet. */
const serverWording = [
  /^LOADING \w+ is loading/,
  /^BUSY \w+ is busy running/,
  /^OOM (command not allowed|allow-oom flag)/,
  /^MISCONF (\w+ is configured|Errors writing)/,
  /^NOREPLICAS Not enough good/,
  /^READONLY (You can't write against|Can ?not run script)/,
  /^MASTERDOWN Link with/,
  /^CLUSTERDOWN (The cluster is down|Hash slot not served)/,
  /^MOVED \d+ /,
  /^NOAUTH (Authentication required|HELLO must)/,
  /^WRONGPASS invalid/,
  /^DENIED \w+ is running in protected mode/,
  /^ERR (max number of clients|Error running script)/,
];

/** Whether the reply to a script can be about the server. `BUSY seat 12` is only about the application. */
export const isServerWording = ({ message }: Error): boolean => serverWording.some((text) => text.test(message));
