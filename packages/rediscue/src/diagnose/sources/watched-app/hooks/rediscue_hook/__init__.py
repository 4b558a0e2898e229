"""Reports what a Python app does with Redis to `rediscue diagnose -- COMMAND`. The events are in events.ts.

It wraps sockets, so it sees any client. It imports nothing that takes time to load: a module is patched when the app
imports it. Every wrapper returns or raises what the original did, whatever happens to the report.
"""
import atexit
import os
import sys

from .connection import finish_unfinished
from .importing import PatchingFinder, patches
from .report import after_fork, reporter
from .settings import audit, patch_variables
from .wrapping import quietly


def at_exit():
    quietly(finish_unfinished)
    # Python now frees all objects. That is not the app closing its clients.
    reporter().is_off = True


os.register_at_fork(after_in_child=after_fork)
atexit.register(at_exit)
reporter().send()
for name, patch in patches.items():
    if name in sys.modules:
        quietly(patch, sys.modules[name])
sys.meta_path.insert(0, PatchingFinder())
patch_variables()
sys.addaudithook(audit)
