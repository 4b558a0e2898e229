"""Wraps name look-ups and plain sockets."""
import _socket
import errno
import os

from .connection import Connection, connections, finish_unfinished, unfinished
from .error_codes import code_of
from .report import thread_id
from .requests import watch_requests
from .wrapping import wrap

# (address, port) -> the name that was looked up, and its next address.
names = {}
async_lookups = []
# By thread: the SSLObject that has just made a step of its handshake. The next write carries its bytes.
handshakes = {}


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
    watch_requests(cls)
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
