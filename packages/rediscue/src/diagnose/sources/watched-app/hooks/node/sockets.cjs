'use strict';
// Follows each outgoing connection. A TLS socket is a socket too, and is seen before encryption. The prototype is
// wrapped, because `connect` removes a socket's own `write`, and clients remove listeners.
const { Socket } = require('node:net');
const { connectingClient } = require('./clients.cjs');
const { capture, framesOf, safely, send, stackOf, wrap } = require('./report.cjs');

const connections = new WeakMap();
const events = new Set(['lookup', 'connect', 'secureConnect', 'timeout', 'error', 'end', 'close']);
let lastId = 0;

function watchSockets() {
  wrap(
    Socket.prototype,
    'connect',
    (original) =>
      function (...args) {
        safely(() => onConnect(this, args));
        try {
          return Reflect.apply(original, this, args);
        } catch (error) {
          // Such as a port that is no number.
          safely(() => onEvent(this, connections.get(this), 'error', error));
          throw error;
        }
      },
  );
  follow('write', (_, connection, [data, encoding]) => onWrite(connection, data, encoding));
  follow('push', (_, connection, [data]) => onRead(connection, data));
  follow(
    'emit',
    (socket, connection, [name, ...args]) => events.has(name) && onEvent(socket, connection, name, ...args),
  );
}

/** These methods are inherited, and are looked up at each call: `domain` and tracers replace them later. */
function follow(name, look) {
  const inherited = Object.getPrototypeOf(Socket.prototype);
  const isOwn = Object.hasOwn(Socket.prototype, name);
  wrap(
    Socket.prototype,
    name,
    (original) =>
      function (...args) {
        const connection = connections.get(this) ?? (this?.encrypted ? safely(() => upgraded(this)) : undefined);
        if (connection !== undefined) safely(() => look(this, connection, args));
        return Reflect.apply(isOwn ? original : inherited[name], this, args);
      },
  );
}

/** `tls.connect({ socket })` takes over a connection. */
function upgraded(socket) {
  const connection = connections.get(socket._parent);
  if (connection === undefined) return undefined;
  connections.delete(socket._parent);
  connections.set(socket, connection);
  connection.isTls = true;
  if (connection.phase === 'use') connection.phase = 'tls';
  send({ event: 'tls', connection: connection.id });
  return connection;
}

function onConnect(socket, args) {
  // `net.connect` passes its arguments as a list.
  const [first, second] = Array.isArray(args[0]) ? args[0] : args;
  const isPath = typeof first === 'string' && !(Number(first) >= 0);
  const plain = isPath ? { path: first } : { port: first, host: typeof second === 'string' ? second : undefined };
  const { host, port, path } = typeof first === 'object' && first !== null ? first : plain;
  const frames = framesOf(capture());
  const client = connectingClient(frames);
  const isTls = socket.encrypted === true;
  const id = ++lastId;
  connections.set(socket, { id, client, isTls, phase: 'connect', addresses: [], talk: null, isIdle: false });
  if (client !== undefined) client.sockets += 1;
  const address = path
    ? { path: String(path) }
    : { host: String(host || 'localhost'), port: Number.isInteger(Number(port)) ? Number(port) : undefined };
  send({ event: 'connect', connection: id, client: client?.id, ...address, tls: isTls, stack: stackOf(frames) });
}

function onEvent(socket, connection, name, first, second) {
  const { id, phase } = connection;
  if (name === 'lookup') {
    if (typeof second === 'string') connection.addresses.push(second);
  } else if (name === 'connect') {
    connection.phase = connection.isTls ? 'tls' : 'use';
    send({ event: 'connected', connection: id, address: socket.remoteAddress });
  } else if (name === 'secureConnect') connection.phase = 'use';
  else if (name === 'timeout') connection.isIdle = true;
  else if (name === 'error') {
    fail(connection, first);
    close(socket, connection, 'app');
  } else if (name === 'end') {
    // During a handshake, an error follows.
    if (phase === 'use')
      close(socket, connection, socket.writableEnded && !connection.talk?.isWaiting() ? 'app' : 'server');
  } else {
    // ioredis closes the socket without an error when its time to connect is over.
    if (connection.isIdle && phase !== 'use') fail(connection, { code: 'ETIMEDOUT' });
    close(socket, connection, 'app');
  }
}

function fail(connection, error) {
  // If a name has several addresses, each has its error. An address family that the machine lacks says least.
  const all = Array.isArray(error?.errors) ? error.errors : [error];
  const main = all.find((each) => each?.code === 'ECONNREFUSED') ?? error;
  // Clients have their own errors for a timeout, without a code.
  const otherwise = connection.isIdle ? 'ETIMEDOUT' : 'UNKNOWN';
  const given = typeof main?.code === 'string' ? main.code : otherwise;
  // The app has cancelled it.
  if (given === 'ABORT_ERR') return;
  const code = main?.syscall === 'getaddrinfo' ? 'ENOTFOUND' : given;
  const tried = all.map((each) => each?.port && each.address).filter((address) => typeof address === 'string');
  connection.talk?.flush();
  send({
    event: 'failed',
    connection: connection.id,
    code,
    // With TLS 1.3, a server refuses the client's certificate after the handshake.
    during: code.startsWith('ERR_SSL_') ? 'tls' : connection.phase,
    addresses: tried.length > 0 ? tried : connection.addresses,
    unanswered: connection.talk?.unanswered(),
  });
}

function close(socket, connection, by) {
  connections.delete(socket);
  if (connection.client !== undefined) connection.client.sockets -= 1;
  connection.talk?.flush();
  send({ event: 'closed', connection: connection.id, by, unanswered: connection.talk?.unanswered() });
}

function onWrite(connection, data, encoding) {
  if (connection.isOther || data.length === 0) return;
  const bytes =
    typeof data === 'string'
      ? Buffer.from(data, typeof encoding === 'string' ? encoding : 'utf8')
      : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  if (connection.talk === null && bytes[0] !== '*'.charCodeAt(0)) {
    connection.isOther = true;
    send({ event: 'other-protocol', connection: connection.id });
  } else talkOf(connection).write(bytes);
}

function onRead(connection, bytes) {
  if (connection.isOther || !bytes?.length) return;
  // Redis speaks first only to turn a client away.
  if (connection.talk !== null || bytes[0] === '-'.charCodeAt(0)) talkOf(connection).read(bytes);
}

function talkOf(connection) {
  connection.talk ??= new (require('./talk.cjs').Talk)(connection.id, connection.client);
  return connection.talk;
}

module.exports = { watchSockets };
