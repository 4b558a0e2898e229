"""Sends events to Rediscue."""
import _socket
import _thread
import os
import sys

from .pipe import Pipe, pipe_path
from .wrapping import quietly

# Taken now: gevent and eventlet replace these later.
raw_socket, new_lock, thread_id = _socket.socket, _thread.RLock, _thread.get_ident
socket_path = os.environ['REDISCUE_OBSERVE_SOCKET']
escapes = {code: '\\u%04x' % code for code in (*range(32), 34, 92)}


def as_json(value):
    if isinstance(value, str):
        return '"%s"' % value.translate(escapes)
    if isinstance(value, dict):
        return '{%s}' % ','.join('"%s":%s' % (key, as_json(v)) for key, v in value.items() if v is not None)
    if isinstance(value, (list, tuple)):
        return '[%s]' % ','.join(map(as_json, value))
    return str(value).lower() if isinstance(value, bool) else '%d' % value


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


current = Reporter()


def reporter() -> Reporter:
    return current


def after_fork() -> None:
    global current
    quietly(current.close)
    current = Reporter()
