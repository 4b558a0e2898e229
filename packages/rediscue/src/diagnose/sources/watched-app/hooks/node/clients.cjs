'use strict';
// Finds the lines that make, use and close a Redis client. The sockets alone don't show them: clients connect and write
// in a later tick, when the app is no longer on the stack.
const EventEmitter = require('node:events');
const { before, capture, framesOf, isCode, safely, send, stackOf, wrap } = require('./report.cjs');

const clients = new WeakMap();
const wrapped = new WeakSet();
const sentBefore = new WeakSet();
/** The stacks of the latest calls, by the command's name, and by its name and first argument. */
const calls = new Map();
const maxCalls = 2000;
/** A stack takes longer than a command, so a busy app gets only so many each second. */
const maxStacksPerSecond = 300;
let second = 0;
let stacksTaken = 0;
let lastId = 0;
/** Holds the client that is connecting. Made with the first client, because it slows promises down. */
let context = null;

/** Clients are event emitters with the commands of Redis. Their names don't count: bundlers change them. */
function watchClients() {
  wrap(
    EventEmitter,
    'init',
    (original) =>
      function (...args) {
        if ('sendCommand' in this && ('hgetall' in this || 'hGetAll' in this)) safely(() => addClient(this));
        return Reflect.apply(original, this, args);
      },
  );
}

function addClient(object) {
  if (clients.has(object)) return;
  context ??= new (require('node:async_hooks').AsyncLocalStorage)();
  for (let owner = Object.getPrototypeOf(object); owner !== null; owner = Object.getPrototypeOf(owner)) {
    if (owner === EventEmitter.prototype || owner === Object.prototype || wrapped.has(owner)) continue;
    wrapped.add(owner);
    wrapMethods(owner);
  }
  const frames = framesOf(capture());
  const parent = context.getStore();
  // A client of a cluster or of Sentinels makes further clients. For the app they are one.
  if (parent !== undefined && isOnlyIn(parent.library, frames)) {
    clients.set(object, { client: parent, isInner: true });
    return;
  }
  const maker = frames.find(isCode);
  const client = { id: ++lastId, library: maker?.package ?? null, file: maker?.file, state: 'new', sockets: 0 };
  clients.set(object, { client, isInner: false });
  send({ event: 'client', client: client.id, library: client.library ?? undefined, stack: stackOf(frames) });
}

/** Whether a library acts by itself, since its `connect` was called or since the event loop called it. */
function isOnlyIn(library, frames) {
  const end = frames.findIndex(({ isHook, isAsync }) => isHook || isAsync);
  const own = frames.slice(0, end === -1 ? undefined : end).filter(isCode);
  // ioredis gets its own replies through this helper.
  return library !== null && own.every((frame) => [library, 'standard-as-callback'].includes(frame.package));
}

/** node-redis gives the app objects that inherit from the client. */
function entryOf(object) {
  for (let each = object; each !== null && each !== undefined; each = Object.getPrototypeOf(each))
    if (clients.has(each)) return clients.get(each);
  return undefined;
}

function wrapMethods(owner) {
  const has = (name) => typeof Object.getOwnPropertyDescriptor(owner, name)?.value === 'function';
  if (has('connect'))
    wrap(
      owner,
      'connect',
      (original) =>
        function (...args) {
          const entry = safely(() => entryOf(this));
          if (entry === undefined) return Reflect.apply(original, this, args);
          if (!entry.isInner) entry.client.state = 'open';
          return context.run(entry.client, () => Reflect.apply(original, this, args));
        },
    );
  for (const name of ['close', 'destroy', 'disconnect', 'end', 'quit', 'QUIT'].filter(has))
    before(owner, name, onClose);
  if (has('sendCommand')) before(owner, 'sendCommand', (object, [command]) => onCommand(object, command));
  // In node-redis 4, the methods of commands don't call `sendCommand`.
  if (has('commandsExecutor'))
    for (const name of Object.getOwnPropertyNames(owner))
      if (has(name) && has(name.toUpperCase()) && !/^(?:quit|multi)$/i.test(name))
        before(owner, name, (object, [first]) => onCommand(object, [name, first]));
  // The transactions and pipelines of node-redis.
  for (const name of ['_executeMulti', '_executePipeline'].filter(has))
    before(owner, name, (object, [commands]) => {
      for (const command of commands.slice(0, 20)) onCommand(object, command.args);
    });
}

function onClose(object, [reconnects]) {
  const { client, isInner } = entryOf(object);
  // ioredis: `disconnect(true)` connects again.
  if (isInner || client.state === 'closed' || (reconnects === true && 'status' in object)) return;
  const frames = framesOf(capture());
  if (client.library !== null && frames.find(isCode)?.package === client.library) return;
  client.state = 'closed';
  send({ event: 'client-closed', client: client.id, stack: stackOf(frames) });
}

/** ioredis passes an object, node-redis the words. */
function onCommand(object, command) {
  const isWords = Array.isArray(command);
  if (!isWords) {
    // It comes again when it leaves the offline queue, or goes to a node of a cluster.
    if (typeof command?.name !== 'string' || sentBefore.has(command)) return;
    sentBefore.add(command);
  }
  if (!mayCapture()) return;
  const [word, first] = isWords ? command : [command.name, command.args?.[0]];
  const name = String(word).toUpperCase();
  const trace = capture();
  const { client, isInner } = entryOf(object);
  if (calls.size >= maxCalls) calls.clear();
  calls.set(callKey(client, name), trace).set(callKey(client, name, first), trace);

  // node-redis also refuses commands before `connect()`.
  const isClosed = client.state === 'closed' || (client.state === 'new' && object.isOpen === false);
  if (!isClosed || isInner || name === 'QUIT') return;
  const frames = framesOf(trace);
  // A library that still finishes its handshake, or cleans up, is not the app's mistake.
  const hasFailed = object.isOpen === false || object.status === 'end';
  const isLibrary = client.library !== null;
  if (frames.some((frame) => isCode(frame) && frame.package === null && (hasFailed || (isLibrary && !frame.isAsync))))
    send({ event: 'client-used-closed', client: client.id, stack: stackOf(frames) });
}

function mayCapture() {
  const now = Math.floor(process.uptime());
  if (now !== second) [second, stacksTaken] = [now, 0];
  return ++stacksTaken <= maxStacksPerSecond;
}

const callKey = (client, name, first) =>
  `${client.id} ${name}${typeof first === 'string' ? ` ${first.slice(0, 100)}` : ''}`;

/** The stack of the call that led to a command on the wire, if it is known. */
const callOf = (client, name, first) => calls.get(callKey(client, name, first)) ?? calls.get(callKey(client, name));

/** The client that opens a socket with this stack. */
function connectingClient(frames) {
  const client = context?.getStore();
  if (client === undefined) return undefined;
  // The context also reaches the app's handlers, which may connect to anything.
  if (client.library !== null) {
    const code = frames.filter((frame) => isCode(frame) && !frame.isAsync);
    const own = code.findIndex((frame) => frame.package === null);
    return code.slice(0, own === -1 ? undefined : own).some((frame) => frame.package === client.library)
      ? client
      : undefined;
  }
  // In a bundle, all libraries are one file. There, a client is taken to have one socket at a time.
  return client.sockets === 0 && frames.find(isCode)?.file === client.file ? client : undefined;
}

module.exports = { callOf, connectingClient, watchClients };
