"""Follows the app's clients: every client of redis-py and its forks has a pool."""
import _weakref
import os
import sys

from .report import reporter
from .stacks import as_stack, caller, frames, frames_of_call
from .wrapping import quietly, wrap

redis_packages = ('redis', 'valkey', 'aioredis')
pool_watchers = set()


def announce(client):
    """`client` is a plain dict, as the app may copy or pickle its pool."""
    if client.get('pid') != os.getpid():
        client.update(pid=os.getpid(), id=reporter().next_id())
        reporter().send('client', client=client['id'], library=client['library'], stack=client['stack'])
    return client['id']


def close_client(client, *_):
    if client['pid'] == os.getpid() and not client.get('is_closed'):
        client['is_closed'] = True
        reporter().send('client-closed', client=client['id'], stack=as_stack(frames()))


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
