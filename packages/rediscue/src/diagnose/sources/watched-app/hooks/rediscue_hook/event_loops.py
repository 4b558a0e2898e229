"""Wraps what asyncio and uvloop do without Python's sockets."""
import errno
import os

from .clients import find_origin
from .connection import Connection
from .error_codes import code_of
from .sockets import as_text, async_lookups, before_lookup, lookup_failed
from .tls import find_in_memory
from .wrapping import quietly, wrap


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
