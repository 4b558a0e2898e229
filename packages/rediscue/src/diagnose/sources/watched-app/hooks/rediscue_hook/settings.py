"""Reports the variables and files that the app reads."""
import os
import sys

from .report import reporter, thread_id
from .stacks import HOOK_FOLDER, as_stack, frames, is_own
from .wrapping import quietly, wrap


def report_variable(action, name):
    was_set = bool(os.environ._data.get(os.environ.encodekey(name)))
    if action == 'set':
        reporter().variables.discard(name)
    elif name in reporter().variables or is_copying():
        return
    else:
        reporter().variables.add(name)
    reporter().send('variable', name=name[:200], action=action, wasSet=was_set, stack=as_stack(frames(), 6))


# By thread: the frame and the instruction that last listed all variables.
copying = {}


def is_copying():
    frame = sys._getframe()
    while frame.f_code.co_filename.startswith(HOOK_FOLDER):
        frame = frame.f_back
    return frame.f_code.co_name in ('__iter__', 'copy') or copying.get(thread_id()) == (id(frame), frame.f_lasti)


def before_iteration(_):
    # `dict(os.environ)` lists the names, and reads each of them from the same instruction.
    frame = sys._getframe()
    while frame.f_code.co_filename.startswith(HOOK_FOLDER) or frame.f_code.co_name == '__iter__':
        frame = frame.f_back
    copying[thread_id()] = (id(frame), frame.f_lasti)
    if (frame.f_code, frame.f_lasti) not in reporter().variables:
        reporter().variables.add((frame.f_code, frame.f_lasti))
        reporter().send('variable', name='*', action='read', wasSet=True, stack=as_stack(frames(), 6))


def patch_variables():
    cls = type(os.environ)
    wrap(cls, '__iter__', before_iteration)
    wrap(cls, '__getitem__', lambda owner, name: report_variable('read', name) if owner is os.environ else None)
    wrap(cls, '__setitem__', lambda owner, name, _: report_variable('set', name) if owner is os.environ else None)


def report_file(path, _, flags):
    if isinstance(path, int) or flags & os.O_WRONLY:
        return
    path = os.path.abspath(os.fsdecode(path))
    if path not in reporter().files and is_own(path) and not path.endswith('.pyc') and os.path.isfile(path):
        reporter().files.add(path)
        reporter().send('file', path=path)


def audit(event, args):
    if event == 'open':
        quietly(report_file, *args)
