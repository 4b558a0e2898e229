"""Patches a module when the app imports it."""
import sys

from .clients import patch_pools, redis_packages
from .event_loops import patch_asyncio, patch_uvloop
from .report import thread_id
from .sockets import after_lookup, before_lookup, lookup_failed, patch_sockets
from .tls import patch_tls
from .wrapping import quietly, wrap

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
