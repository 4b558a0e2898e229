"""Finds the lines of the app that led to a call."""
import os
import sys
from _contextvars import ContextVar

HOOK_FOLDER = os.path.join(os.path.dirname(sys._getframe().f_code.co_filename), '')
project = os.path.join(os.environ['REDISCUE_OBSERVE_PROJECT'], '')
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
    found = [(os.path.abspath(f), line or 0) for f, line in found if not f.startswith((HOOK_FOLDER, '<'))]
    kept = found[:inner]
    for index in range(inner, len(found)):
        if any(is_own(file) for file, _ in found[index : index + 2]):
            kept.append(found[index])
    return kept[: inner + 15]
