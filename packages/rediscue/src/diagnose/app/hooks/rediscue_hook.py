"""Reports what a Python app does with Redis to `rediscue diagnose -- COMMAND`. The events are in events.ts.

It wraps sockets, so it sees any client. It imports nothing that takes time to load: a module is patched when the app
imports it. Every wrapper returns or raises what the original did, whatever happens to the report.
"""
import _socket
import _thread
import _weakref
import atexit
import errno
import os
import sys
from _collections import deque
from _contextvars import ContextVar
from time import monotonic

HOOK_FILE = sys._getframe().f_code.co_filename
# Taken now: gevent and eventlet replace these later.
raw_socket, new_lock, thread_id = _socket.socket, _thread.RLock, _thread.get_ident
socket_path = os.environ['REDISCUE_OBSERVE_SOCKET']
pipe_path = os.environ.get('REDISCUE_OBSERVE_PIPE')
raw_write, random_bytes = os.write, os.urandom
project = os.path.join(os.environ['REDISCUE_OBSERVE_PROJECT'], '')
redis_packages = ('redis', 'valkey', 'aioredis')
escapes = {code: '\\u%04x' % code for code in (*range(32), 34, 92)}


def as_json(value):
    if isinstance(value, str):
        return '"%s"' % value.translate(escapes)
    if isinstance(value, dict):
        return '{%s}' % ','.join('"%s":%s' % (key, as_json(v)) for key, v in value.items() if v is not None)
    if isinstance(value, (list, tuple)):
        return '[%s]' % ','.join(map(as_json, value))
    return str(value).lower() if isinstance(value, bool) else '%d' % value


QUARTER_ROUNDS = ((0, 4, 8, 12), (1, 5, 9, 13), (2, 6, 10, 14), (3, 7, 11, 15),
                  (0, 5, 10, 15), (1, 6, 11, 12), (2, 7, 8, 13), (3, 4, 9, 14)) * 10


def chacha20(key, nonce, data):
    """RFC 8439. The standard library has no cipher."""
    start = b'expand 32-byte k' + key + bytes(4) + nonce
    state, stream = [int.from_bytes(start[at:at + 4], 'little') for at in range(0, 64, 4)], b''
    while len(stream) < len(data):
        x = state[:]
        for i, j, k, m in QUARTER_ROUNDS:
            a, b, c, d = x[i], x[j], x[k], x[m]
            for first, second in ((16, 12), (8, 7)):
                a = (a + b) & 0xffffffff
                d ^= a
                d = (d << first | d >> 32 - first) & 0xffffffff
                c = (c + d) & 0xffffffff
                b ^= c
                b = (b << second | b >> 32 - second) & 0xffffffff
            x[i], x[j], x[k], x[m] = a, b, c, d
        stream += b''.join(((mixed + word) & 0xffffffff).to_bytes(4, 'little') for mixed, word in zip(x, state))
        state[12] += 1
    return bytes(byte ^ mask for byte, mask in zip(data, stream))


def read_key():
    try:
        with open(os.environ.get('REDISCUE_OBSERVE_KEY_FILE', ''), 'rb') as file:
            return file.read()
    except OSError:
        return b''


# Read now: later it would count as a file that the app has read.
record_key = read_key() if pipe_path else b''


class Pipe:
    """In a container, it takes the place of the socket."""

    def __init__(self):
        pipe = os.stat(pipe_path)
        if pipe.st_mode & 0o170000 not in (0o010000, 0o140000):
            raise OSError('no pipe')
        if len(record_key) != 32:
            raise OSError('no key')
        try:
            self.descriptor = os.open(pipe_path, os.O_WRONLY)
        except OSError:
            # A process that has changed its user may not open the pipe, but may have inherited it.
            if os.fstat(2).st_ino != pipe.st_ino:
                raise
            self.descriptor = os.dup(2)

    def fileno(self):
        return self.descriptor

    def sendall(self, data, _):
        for at in range(0, len(data), 2000):
            nonce = random_bytes(12)
            record = nonce + chacha20(record_key, nonce, data[at:at + 2000])
            raw_write(self.descriptor, b'\x1erediscue %d %s\n' % (os.getpid(), record.hex().encode()))

    def close(self):
        os.close(self.descriptor)

    def detach(self):
        pass


class Reporter:
    """The connection to Rediscue. A forked child gets a new one, and with it new IDs."""

    def __init__(self):
        self.lock, self.socket, self.inode, self.is_off, self.last_id = new_lock(), None, None, False, 0
        self.variables, self.files = set(), set()

    def next_id(self):
        with self.lock:
            self.last_id += 1
            return self.last_id

    def is_open(self):
        # A daemon closes all descriptors, and the number may now be a file of the app.
        try:
            return self.socket is not None and os.fstat(self.socket.fileno()).st_ino == self.inode
        except OSError:
            return False

    def close(self):
        if self.socket is not None:
            release = self.socket.close if self.is_open() else self.socket.detach
            release()
        self.socket = None

    def send(self, event=None, **fields):
        """Without an event, it only says hello."""
        if self.is_off:
            return
        line = as_json({'event': event, **fields}) + '\n' if event else ''
        with self.lock:
            try:
                if not self.is_open():
                    self.close()
                    self.socket = Pipe() if pipe_path else raw_socket(_socket.AF_UNIX)
                    self.inode = os.fstat(self.socket.fileno()).st_ino
                    if not pipe_path:
                        self.socket.settimeout(5)
                        self.socket.connect(socket_path)
                    hello = {'event': 'hello', 'by': 'python', 'pid': os.getpid(), 'isLauncher': is_launcher()}
                    line = as_json(hello) + '\n' + line
                self.socket.sendall(line.encode('utf-8', 'replace'), getattr(_socket, 'MSG_NOSIGNAL', 0))
            except OSError:
                self.is_off = True
                self.close()


def is_launcher():
    program = os.path.basename((getattr(sys, 'argv', None) or [''])[0])
    return program in ('poetry', 'pipenv', 'pdm', 'hatch', 'tox', 'honcho', 'supervisord', 'dotenv')


reporter = Reporter()


def quietly(function, *args):
    try:
        return function(*args)
    except Exception:
        return None


def wrap(owner, name, before=None, after=None, failed=None):
    """`before(*args, **options)` returns a note. If there is one, it goes to `after` or `failed`."""
    original = getattr(owner, name, None)
    if original is None:
        return

    def wrapper(*args, **options):
        try:
            note = before(*args, **options)
        except Exception:
            note = None
        try:
            result = original(*args, **options)
        except BaseException as error:
            if note is not None and failed is not None:
                quietly(failed, note, error)
            # The app's tracebacks don't show this frame.
            error.__traceback__ = error.__traceback__.tb_next
            raise
        if note is not None and after is not None:
            quietly(after, note, result, *args)
        return result

    for attribute in ('__name__', '__qualname__', '__doc__', '__module__'):
        quietly(lambda: setattr(wrapper, attribute, getattr(original, attribute)))
    wrapper.__wrapped__ = original
    setattr(owner, name, wrapper)


# Stacks

# The stack of the app's call, for the tasks that asyncio.wait_for starts without it.
caller = ContextVar('rediscue_caller', default=())


def is_own(file):
    return file.startswith(project) and '-packages' not in file


def frames():
    found, frame = [], sys._getframe(1)
    while frame is not None:
        found.append((frame.f_code.co_filename, frame.f_lineno))
        frame = frame.f_back
    return found


def frames_of_call():
    found = frames()
    if caller.get():
        for index, (file, _) in enumerate(found):
            if is_own(file):
                break
            if file.endswith(('asyncio/events.py', 'asyncio/runners.py')):
                return found[:index] + caller.get()
    return found


def as_stack(found, inner=30):
    """The innermost frames, and from further out the project's own, each with the frame that it called."""
    found = [(os.path.abspath(f), line or 0) for f, line in found if f != HOOK_FILE and not f.startswith('<')]
    kept = found[:inner]
    for index in range(inner, len(found)):
        if any(is_own(file) for file, _ in found[index : index + 2]):
            kept.append(found[index])
    return kept[: inner + 15]


# RESP

class RespReader:
    """Finds the values in a stream. Calls `on_value` with the first line of each, and its first short strings."""

    def __init__(self, on_value, keeps):
        self.on_value, self.keeps = on_value, keeps
        self.rest, self.first, self.parts, self.missing, self.skip, self.is_kept = b'', b'', [], 0, 0, False

    def feed(self, data):
        data, at, self.rest = self.rest + data, 0, b''
        while at < len(data):
            if self.skip:
                size = min(self.skip, len(data) - at)
                if self.is_kept:
                    self.parts[-1] += data[at : at + size]
                at, self.skip = at + size, self.skip - size
            else:
                if data[at] not in b'+-:$*_,#!=(%~>|':
                    raise ValueError('not RESP')
                end = data.find(b'\r\n', at)
                if end < 0:
                    self.rest = data[at : at + 1000] + data[-1:] if len(data) - at > 1000 else data[at:]
                    return
                line, at = data[at:end], end + 2
                if not self.missing:
                    self.first, self.parts, self.missing = line, [], 1
                self.missing -= 1
                if line[0] in b'$=!':
                    size = int(line[1:])
                    self.skip = size + 2 if size >= 0 else 0
                    self.is_kept = len(self.parts) < self.keeps and size <= 16384
                    if len(self.parts) < self.keeps:
                        self.parts.append(b'')
                elif line[0] in b'*~>%|':
                    self.missing += max(int(line[1:]), 0) * (2 if line[0] in b'%|' else 1) + (line[0] in b'|')
            if not self.missing and not self.skip:
                self.on_value(self.first, [part[:-2].decode('utf-8', 'replace') for part in self.parts])


with_subcommands = ('ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION LATENCY MEMORY MODULE OBJECT PUBSUB SCRIPT SENTINEL '
                    'SLOWLOG XGROUP XINFO').split()
pubsub_kinds = {prefix + kind for prefix in ('', 'P', 'S') for kind in ('SUBSCRIBE', 'UNSUBSCRIBE', 'MESSAGE')}
# OpenSSL's numbers for what is wrong with a certificate, with the names that Node.js has for them.
certificate_codes = {
    9: 'CERT_NOT_YET_VALID',
    10: 'CERT_HAS_EXPIRED',
    18: 'DEPTH_ZERO_SELF_SIGNED_CERT',
    19: 'SELF_SIGNED_CERT_IN_CHAIN',
    20: 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
    21: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
    62: 'ERR_TLS_CERT_ALTNAME_INVALID',
    64: 'ERR_TLS_CERT_ALTNAME_INVALID',
}


def code_of(error):
    """None if the error only means "not yet", or doesn't come from the connection."""
    kind = type(error).__name__
    if isinstance(error, (_socket.gaierror, UnicodeError)):
        return 'ENOTFOUND'
    if isinstance(error, (BlockingIOError, InterruptedError)) or kind.startswith('SSLWant'):
        return None
    if isinstance(error, (_socket.timeout, TimeoutError)) or 'timed out' in str(error):
        return 'ETIMEDOUT'
    if kind in ('SSLEOFError', 'SSLZeroReturnError', 'SSLSyscallError'):
        return 'ECONNRESET'
    if kind.startswith('SSL'):
        reason = 'ERR_SSL_%s' % (getattr(error, 'reason', None) or 'ERROR')
        return certificate_codes.get(getattr(error, 'verify_code', None), reason)
    return errno.errorcode.get(error.errno, 'EIO') if isinstance(error, OSError) else None


# Connections

class Connection:
    def __init__(self, host=None, port=None, path=None, origin=None):
        self.reporter, self.id = reporter, reporter.next_id()
        self.phase, self.since = 'connect', monotonic()
        self.owner = self.key = self.address = self.next_address = self.code = None
        self.tried, self.waiting, self.replied, self.refusals = [], deque(), {}, {}
        self.commands, self.replies = RespReader(self.on_command, 7), RespReader(self.on_reply, 1)
        self.is_followed, self.has_sent, self.has_reply, self.is_encrypted = True, False, False, False
        self.call, self.has_subscribed, self.confirmed = (), False, 0
        client, tls, stack = origin or find_origin()
        self.report('connect', client=client, host=host, port=port, path=path, tls=tls, stack=stack)

    def report(self, event, **fields):
        # A connection that a forked child inherits stays the parent's.
        if self.reporter is reporter and self.phase != 'over':
            reporter.send(event, connection=self.id, **fields)

    def on_connected(self):
        if self.phase == 'connect':
            self.phase = 'use'
            self.report('connected', address=self.address)

    def on_tls(self):
        if self.phase == 'use' and not self.is_encrypted:
            self.phase, self.since, self.is_encrypted = 'tls', monotonic(), True
            self.report('tls')

    def on_secured(self, *_):
        if self.phase == 'tls':
            self.phase = 'use'

    def on_error(self, error):
        code = code_of(error)
        # Clients wait for messages and jobs with a timeout, which is no failure.
        if code is not None and not (code == 'ETIMEDOUT' and self.phase == 'use' and not self.is_unanswered()):
            self.fail(code)

    def is_unanswered(self):
        return self.has_sent and not self.has_reply

    def awaited(self):
        return self.waiting[0][0] if self.waiting and self.is_followed else None

    def fail(self, code):
        if self.phase == 'connect':
            # "No IPv6 here" says less than the refusal at the name's other address.
            code = self.code = self.code if self.code in ('ECONNREFUSED', 'ETIMEDOUT') else code
            if self.next_address is not None:
                self.release()
                self.key, self.next_address = self.next_address, None
                unfinished.append(self)
                return
        self.report('failed', code=code, during=self.phase, addresses=self.tried or None, unanswered=self.awaited())
        self.end()

    def on_closed(self, by='app'):
        # With asyncio, a client's timeout shows only in that it closes the socket.
        is_late = by == 'app' and monotonic() - self.since > 0.2
        if is_late and (self.phase in ('connect', 'tls') or self.is_unanswered()):
            return self.fail('ETIMEDOUT')
        if self.phase == 'tls' and by == 'server':
            return self.fail('ECONNRESET')
        self.report('closed', by=by, unanswered=self.awaited())
        self.end()

    def end(self):
        self.phase, self.is_followed = 'over', False
        self.release()

    def release(self):
        if connections.get(self.key) is self:
            del connections[self.key]
        self.owner = None

    def attach(self, key, owner):
        self.key, connections[key] = key, self
        # Many apps never close a socket, and leave it to the garbage collector.
        self.owner = _weakref.ref(owner, lambda _: quietly(self.on_closed))

    def on_sent(self, data):
        self.on_connected()
        if not self.is_followed or not data:
            return
        if not self.has_sent and not self.commands.first and data[:1] != b'*':
            # A TLS library that is not wrapped, such as pyOpenSSL, starts its handshake.
            self.report('tls' if data[:2] == b'\x16\x03' else 'other-protocol')
            self.end()
            return
        self.call = frames_of_call()
        try:
            self.commands.feed(data)
        except ValueError:
            self.is_followed = False

    def on_command(self, first, words):
        name = words[0].upper() if words and first[:1] == b'*' else ''
        if not (name[:1].isalpha() and name.isascii() and len(name) <= 40) or len(self.waiting) > 200000:
            raise ValueError('not a command')
        if name in with_subcommands and len(words) > 1 and words[1].replace('-', '').isalpha():
            name += ' ' + words[1].upper()[:40]
        if not self.has_sent:
            self.has_sent, self.since = True, monotonic()
            self.report('sent', command=name)
        if name == 'AUTH' and len(words) > 1:
            self.report('login', user=words[1] if len(words) > 2 else None, password=words[-1])
        elif name == 'HELLO' and len(words) > 4 and words[2].upper() == 'AUTH':
            self.report('login', user=words[3], password=words[4])
        elif name == 'SELECT' and len(words) > 1 and words[1].isdigit():
            self.report('select', database=int(words[1]))
        elif name == 'CLIENT REPLY':
            # Replies can no longer be paired with commands, and none may be due.
            self.is_followed, self.has_reply = False, True
        self.has_subscribed |= name in pubsub_kinds
        self.waiting.append((name, self.call, int(first[1:]) - 1))

    def on_received(self, data):
        if not data:
            return self.on_closed('server')
        if not self.is_followed:
            return
        try:
            self.replies.feed(data)
        except ValueError:
            self.is_followed = False
            if self.is_unanswered():
                self.has_reply = True
                looks_like = 'tls' if data[0] in (0x15, 0x16) else 'http' if data[:5] == b'HTTP/' else 'other'
                self.report('not-resp', looksLike=looks_like)

    def on_reply(self, first, words):
        kind = words[0].upper() if words and self.has_subscribed and first[0] in b'>*' else ''
        if first[:1] == b'>' or kind in pubsub_kinds:
            if self.awaited() != kind:
                return
            # Each channel is confirmed by itself.
            self.confirmed += 1
            if self.confirmed < self.waiting[0][2]:
                return
        self.has_reply, self.confirmed = True, 0
        name, call, _ = self.waiting.popleft() if self.waiting else (None, (), 0)
        if name == 'SENTINEL GET-MASTER-ADDR-BY-NAME' and first in (b'*-1', b'_'):
            first = b'-ERR No such master with that name'
        if first[0] in b'-!':
            has_worked = self.replied.pop(name, None)
            self.refusals[name] = count = self.refusals.get(name, 0) + 1
            if has_worked or count <= 20 or count % 100 == 0:
                reply = words[0] if words else first[1:].decode('utf-8', 'replace')
                self.report('refused', command=name, reply=reply[:300], stack=as_stack(call))
        elif name is not None:
            count, reported_at = self.replied.get(name, (0, None))
            if reported_at is None or monotonic() - reported_at > 1:
                self.report('replied', command=name, count=count + 1)
                self.replied[name] = (0, monotonic())
            else:
                self.replied[name] = (count + 1, reported_at)


# By file descriptor; for the objects of TLS in memory and of uvloop, by a tuple.
connections = {}
# (address, port) -> the name that was looked up, and its next address.
names = {}
# Connections that failed at one address of a name. The client will probably try the next one.
unfinished = []
# By thread: the SSLObject that has just made a step of its handshake. The next write carries its bytes.
handshakes = {}


def finish_unfinished(is_wanted=lambda _: True):
    for connection in [each for each in unfinished if is_wanted(each)]:
        unfinished.remove(connection)
        connection.fail(connection.code)


def as_text(value):
    return value.decode('utf-8', 'replace') if isinstance(value, bytes) else str(value)


def before_lookup(host=None, port=None, *_, **__):
    return (as_text(host), int(port), None) if host is not None else None


def after_lookup(note, results, *_):
    host, port, _ = note
    addresses = list(dict.fromkeys(result[4][0] for result in results))
    if len(names) > 5000:
        names.clear()
    for index, address in enumerate(addresses):
        names[address, port] = (host, (addresses[index + 1], port) if index + 1 < len(addresses) else None)


def lookup_failed(note, error):
    host, port, origin = note
    # asyncio's thread for look-ups has no stack of the app, so `patch_asyncio` reports for it.
    if code_of(error) == 'ENOTFOUND' and not (origin is None and (host, port) in async_lookups):
        Connection(host, port, origin=origin).fail('ENOTFOUND')


def before_connect(sock, address):
    if sock.type & 0xF != _socket.SOCK_STREAM:
        return None
    connection = find(sock)
    if connection is not None:
        return connection
    if sock.family == _socket.AF_UNIX:
        connection = Connection(path=os.path.abspath(as_text(address)))
    else:
        key = (as_text(address[0]), int(address[1]))
        host, following = names.get(key, (key[0], None))
        finish_unfinished(lambda each: key in [(tried, each.key[1]) for tried in each.tried])
        connection = next((each for each in unfinished if each.key == key), None)
        if connection is None:
            connection = Connection(host, key[1])
        else:
            unfinished.remove(connection)
        connection.next_address = following
        if key in names or ':' in key[0] or key[0].replace('.', '').isdigit():
            connection.address = key[0]
            connection.tried.append(key[0])
    connection.attach(sock.fileno(), sock)
    return connection


def after_connect(connection, result, *_):
    if not result or result == errno.EISCONN:
        connection.on_connected()
    elif result not in (errno.EINPROGRESS, errno.EALREADY, errno.EAGAIN, errno.EINTR):
        connection.fail(errno.errorcode.get(result, 'EIO'))


def connect_failed(connection, error):
    # An SSLSocket, or gevent, calls the plain `connect`, which has reported it.
    if connection.owner is not None:
        connection.on_error(error)


def find(sock, *_, **__):
    connection = connections.get(sock.fileno())
    return connection if connection is not None and connection.owner() is sock else None


def find_connecting(sock, level=None, option=None, *_):
    connection = find(sock) if (level, option) == (_socket.SOL_SOCKET, _socket.SO_ERROR) else None
    return connection if connection is not None and connection.phase == 'connect' else None


def before_send(sock, data, *_, **__):
    connection = find(sock)
    tls = handshakes.pop(thread_id(), None)
    if connection is not None and tls is not None and not connection.has_sent and data[:2] == b'\x16\x03':
        connection.on_connected()
        connection.on_tls()
        tls()._rediscue_connection = connection
    return connection


def find_reading(sock, size=None, *flags, **__):
    return None if flags and flags[-1] == _socket.MSG_PEEK else find(sock)


def first_bytes(data, size):
    return bytes(memoryview(data).cast('B')[:size])


def plain(report):
    """TLS in memory sends its records through a plain socket."""
    return lambda connection, *args: None if connection.is_encrypted else report(connection, *args)


def after_send(connection, size, _, data, *__):
    if connection.is_followed:
        connection.on_sent(first_bytes(data, size))


def after_sendmsg(connection, size, _, buffers, *__):
    if connection.is_followed:
        connection.on_sent(b''.join(buffers)[:size])


def after_recv(connection, data, *_):
    if not data or not connection.is_encrypted:
        connection.on_received(data)


def after_recv_into(connection, size, _, buffer, *__):
    if not size or (connection.is_followed and not connection.is_encrypted):
        connection.on_received(first_bytes(buffer, size))


def patch_sockets(module, is_gevent=False):
    cls = module.socket
    for name in ('connect', 'connect_ex'):
        wrap(cls, name, before_connect, after_connect, connect_failed)
    wrap(cls, 'send', before_send, plain(after_send), Connection.on_error)
    wrap(cls, 'recv', find_reading, after_recv, Connection.on_error)
    wrap(cls, 'recv_into', find, after_recv_into, Connection.on_error)
    wrap(cls, 'close', find, lambda connection, *_: connection.on_closed())
    wrap(module, 'getaddrinfo', before_lookup, after_lookup, lookup_failed)
    # gevent's `sendall` calls `send`, and its `connect` waits for the result.
    if not is_gevent:
        wrap(cls, 'sendall', before_send, plain(after_send), Connection.on_error)
        wrap(cls, 'getsockopt', find_connecting, after_connect)
        patch_sendmsg(cls)


def patch_sendmsg(cls):
    wrap(cls, 'sendmsg', find, plain(after_sendmsg), Connection.on_error)
    sendmsg = cls.sendmsg

    # asyncio passes an iterator, which can be read only once.
    def with_list(sock, buffers, *args):
        return sendmsg(sock, list(buffers), *args)

    cls.sendmsg = with_list


def before_handshake(sock, *_, **__):
    # The SSLSocket has taken over the descriptor of the socket that connected.
    connection = connections.get(sock.fileno())
    if connection is not None:
        connection.attach(connection.key, sock)
        connection.on_connected()
        connection.on_tls()
    return connection


def before_handshake_in_memory(tls):
    connection = find_in_memory(tls)
    if connection is None and not tls.server_side:
        handshakes[thread_id()] = _weakref.ref(tls)
    return connection


def find_in_memory(tls, *_, **__):
    return getattr(tls, '_rediscue_connection', None)


def reading(find_connection):
    def before(tls, size=None, buffer=None, **_):
        connection = find_connection(tls)
        return None if connection is None else (connection, buffer)

    def after(note, result, *_):
        connection, buffer = note
        if connection.is_followed or not result:
            connection.on_received(result if buffer is None else first_bytes(buffer, result))

    return before, after, lambda note, error: note[0].on_error(error)


def patch_tls(module, is_gevent=False):
    cls = module.SSLSocket
    wrap(cls, 'do_handshake', before_handshake, Connection.on_secured, Connection.on_error)
    wrap(cls, 'read', *reading(find))
    for name in ('send', 'write'):
        wrap(cls, name, find, after_send, Connection.on_error)
    if not is_gevent:
        cls = module.SSLObject
        wrap(cls, 'do_handshake', before_handshake_in_memory, Connection.on_secured, Connection.on_error)
        wrap(cls, 'read', *reading(find_in_memory))
        wrap(cls, 'write', find_in_memory, after_send, Connection.on_error)

# asyncio and uvloop

async_lookups = []


def patch_asyncio(module):
    original = module.BaseEventLoop.getaddrinfo

    async def getaddrinfo(self, host, port, **options):
        note = quietly(before_lookup, host, port) or (None, None)
        origin = quietly(find_origin)
        async_lookups.append(note[:2])
        try:
            return await original(self, host, port, **options)
        except Exception as error:
            if note[0] is not None:
                quietly(lookup_failed, (*note[:2], origin), error)
            raise
        finally:
            async_lookups.remove(note[:2])

    module.BaseEventLoop.getaddrinfo = getaddrinfo


def patch_uvloop(module):
    """libuv has its own sockets. Redis clients use them through asyncio's streams, so those are wrapped."""
    from asyncio import streams

    def begin(name, args, options):
        if name == 'create_unix_connection':
            connection = Connection(path=os.path.abspath(as_text(args[0] if args else options['path'])))
        else:
            host, port = args[:2] if args else (options['host'], options['port'])
            connection = Connection(as_text(host), int(port))
        return connection

    def succeed(connection, transport, protocol, tls):
        peer = transport.get_extra_info('peername')
        connection.address = peer[0] if isinstance(peer, tuple) else None
        connection.on_connected()
        if tls:
            connection.on_tls()
            connection.on_secured()
        protocol._stream_reader._rediscue_connection = connection
        connection.attach(('uvloop', connection.id), protocol)

    def fail(connection, error):
        code = code_of(error) or 'ETIMEDOUT'
        if '[Errno %d]' % errno.ECONNREFUSED in str(error):
            code = 'ECONNREFUSED'
        if type(error).__name__.startswith('SSL'):
            connection.on_connected()
            connection.on_tls()
        connection.fail(code)

    def patch(name):
        original = getattr(module.Loop, name)

        async def create(self, factory, *args, **options):
            connection = quietly(begin, name, args, options)
            try:
                result = await original(self, factory, *args, **options)
            except BaseException as error:
                quietly(fail, connection, error)
                raise
            quietly(succeed, connection, *result, options.get('ssl'))
            return result

        setattr(module.Loop, name, create)

    def of_writer(writer, *_):
        return find_in_memory(writer._reader)

    def of_lines(writer, lines):
        return of_writer(writer) if isinstance(lines, (list, tuple)) else None

    patch('create_connection')
    patch('create_unix_connection')
    reader, writer = streams.StreamReader, streams.StreamWriter
    wrap(writer, 'write', of_writer, lambda connection, _, __, data: connection.on_sent(bytes(data)))
    wrap(writer, 'writelines', of_lines, lambda connection, _, __, lines: connection.on_sent(b''.join(lines)))
    wrap(writer, 'close', of_writer, lambda connection, *_: connection.on_closed())
    wrap(reader, 'feed_data', find_in_memory, lambda connection, _, __, data: connection.on_received(bytes(data)))
    wrap(reader, 'feed_eof', find_in_memory, lambda connection, *_: connection.on_closed('server'))
    wrap(reader, 'set_exception', find_in_memory, lambda connection, _, __, error: connection.on_error(error))


# Clients: every client of redis-py and its forks has a pool.

pool_watchers = set()


def announce(client):
    """`client` is a plain dict, as the app may copy or pickle its pool."""
    if client.get('pid') != os.getpid():
        client.update(pid=os.getpid(), id=reporter.next_id())
        reporter.send('client', client=client['id'], library=client['library'], stack=client['stack'])
    return client['id']


def close_client(client, *_):
    if client['pid'] == os.getpid() and not client.get('is_closed'):
        client['is_closed'] = True
        reporter.send('client-closed', client=client['id'], stack=as_stack(frames()))


def find_origin():
    """The client that connects, whether it will use TLS, and the stack."""
    frame, connection, client = sys._getframe(1), None, None
    while frame is not None and client is None:
        if str(frame.f_globals.get('__name__')).partition('.')[0] in redis_packages:
            owner = frame.f_locals.get('self')
            client = getattr(owner, '__dict__', {}).get('_rediscue_client')
            if connection is None and type(owner).__name__.endswith('Connection'):
                connection = owner
        frame = frame.f_back
    if client is not None and connection is not None:
        # A connection reconnects without its pool.
        quietly(setattr, connection, '_rediscue_client', client)
    return client and announce(client), 'SSL' in type(connection).__name__ or None, as_stack(frames_of_call())


def patch_pools(module):
    def after_init(pool, *_):
        client = pool._rediscue_client = {'library': module.__name__.partition('.')[0], 'stack': as_stack(frames())}
        announce(client)

        def on_collected(watcher):
            pool_watchers.discard(watcher)
            quietly(close_client, client)

        pool_watchers.add(_weakref.ref(pool, on_collected))

    def note_caller(*_, **__):
        caller.set(frames())

    cls = module.ConnectionPool
    wrap(cls, '__init__', lambda pool, *_, **__: pool, after_init)
    for each in (cls, module.BlockingConnectionPool):
        if 'disconnect' in vars(each):
            wrap(each, 'disconnect', lambda pool, *_, **__: pool._rediscue_client, close_client)
        if 'get_connection' in vars(each) and 'io' in module.__name__.rpartition('.')[0]:
            wrap(each, 'get_connection', note_caller)


# Variables and files

def report_variable(action, name):
    was_set = bool(os.environ._data.get(os.environ.encodekey(name)))
    if action == 'set':
        reporter.variables.discard(name)
    elif name in reporter.variables or is_copying():
        return
    else:
        reporter.variables.add(name)
    reporter.send('variable', name=name[:200], action=action, wasSet=was_set, stack=as_stack(frames(), 6))


# By thread: the frame and the instruction that last listed all variables.
copying = {}


def is_copying():
    frame = sys._getframe()
    while frame.f_code.co_filename == HOOK_FILE:
        frame = frame.f_back
    return frame.f_code.co_name in ('__iter__', 'copy') or copying.get(thread_id()) == (id(frame), frame.f_lasti)


def before_iteration(_):
    # `dict(os.environ)` lists the names, and reads each of them from the same instruction.
    frame = sys._getframe()
    while frame.f_code.co_filename == HOOK_FILE or frame.f_code.co_name == '__iter__':
        frame = frame.f_back
    copying[thread_id()] = (id(frame), frame.f_lasti)
    if (frame.f_code, frame.f_lasti) not in reporter.variables:
        reporter.variables.add((frame.f_code, frame.f_lasti))
        reporter.send('variable', name='*', action='read', wasSet=True, stack=as_stack(frames(), 6))


def patch_variables():
    cls = type(os.environ)
    wrap(cls, '__iter__', before_iteration)
    wrap(cls, '__getitem__', lambda owner, name: report_variable('read', name) if owner is os.environ else None)
    wrap(cls, '__setitem__', lambda owner, name, _: report_variable('set', name) if owner is os.environ else None)


def report_file(path, _, flags):
    if isinstance(path, int) or flags & os.O_WRONLY:
        return
    path = os.path.abspath(os.fsdecode(path))
    if path not in reporter.files and is_own(path) and not path.endswith('.pyc') and os.path.isfile(path):
        reporter.files.add(path)
        reporter.send('file', path=path)


def audit(event, args):
    if event == 'open':
        quietly(report_file, *args)


# Patching on import

patches = {
    'socket': patch_sockets,
    'ssl': patch_tls,
    'gevent.socket': lambda module: patch_sockets(module, True),
    'gevent.ssl': lambda module: patch_tls(module, True),
    'eventlet.support.greendns': lambda m: wrap(m, 'getaddrinfo', before_lookup, after_lookup, lookup_failed),
    'asyncio.base_events': patch_asyncio,
    'uvloop': patch_uvloop,
    **{name + part: patch_pools for name in redis_packages for part in ('.connection', '.asyncio.connection')},
}


class PatchingLoader:
    def __init__(self, loader):
        self.loader = loader

    def __getattr__(self, name):
        return getattr(self.loader, name)

    def exec_module(self, module):
        module.__loader__ = module.__spec__.loader = self.loader
        self.loader.exec_module(module)
        quietly(lambda: patches[module.__spec__.name](module))


class PatchingFinder:
    # Other tools have finders like this one, which ask all the others in turn.
    searching = set()

    def find_spec(self, name, path=None, target=None):
        if name not in patches or (name, thread_id()) in self.searching:
            return None
        self.searching.add((name, thread_id()))
        try:
            for finder in sys.meta_path:
                spec = finder.find_spec(name, path, target) if hasattr(finder, 'find_spec') else None
                if spec is not None:
                    if hasattr(spec.loader, 'exec_module'):
                        spec.loader = PatchingLoader(spec.loader)
                    return spec
        finally:
            self.searching.discard((name, thread_id()))


def at_exit():
    quietly(finish_unfinished)
    # Python now frees all objects. That is not the app closing its clients.
    reporter.is_off = True


def after_fork():
    global reporter
    quietly(reporter.close)
    reporter = Reporter()


os.register_at_fork(after_in_child=after_fork)
atexit.register(at_exit)
reporter.send()
for name, patch in patches.items():
    if name in sys.modules:
        quietly(patch, sys.modules[name])
sys.meta_path.insert(0, PatchingFinder())
patch_variables()
sys.addaudithook(audit)
