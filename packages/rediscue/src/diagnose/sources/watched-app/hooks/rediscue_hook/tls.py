"""Wraps TLS, to see what is sent inside it."""
import _weakref

from .connection import Connection, connections
from .report import thread_id
from .requests import watch_requests
from .sockets import after_send, find, first_bytes, handshakes
from .wrapping import wrap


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
    watch_requests(cls)
    wrap(cls, 'do_handshake', before_handshake, Connection.on_secured, Connection.on_error)
    wrap(cls, 'read', *reading(find))
    for name in ('send', 'write'):
        wrap(cls, name, find, after_send, Connection.on_error)
    if not is_gevent:
        cls = module.SSLObject
        wrap(cls, 'do_handshake', before_handshake_in_memory, Connection.on_secured, Connection.on_error)
        wrap(cls, 'read', *reading(find_in_memory))
        wrap(cls, 'write', find_in_memory, after_send, Connection.on_error)
