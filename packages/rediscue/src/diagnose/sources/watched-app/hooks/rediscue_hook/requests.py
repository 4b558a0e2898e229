"""Reports the HTTP requests that the app reads from a socket, and the status that it writes back."""
import os

from .report import reporter
from .wrapping import wrap

HEAD_BYTES = 4096
# By socket: the reporter and the ID of the request that has no answer yet.
waiting = {}


def key_of(sock) -> int:
    # A server may read and write through copies of a descriptor. On macOS, TCP sockets have no inode.
    return os.fstat(sock.fileno()).st_ino or -sock.fileno()


def kind_of(head: bytes) -> str:
    if b'\naccept: text/event-stream' in head or b'\nupgrade: websocket' in head:
        return 'stream'
    return 'page' if b'\naccept: text/html' in head else 'other'


def on_read(sock, data: bytes) -> None:
    if not data[:3].isalpha():
        return
    words = data[:HEAD_BYTES].partition(b'\r\n')[0].split(b' ')
    if len(words) == 3 and words[2].startswith(b'HTTP/1.') and key_of(sock) not in waiting:
        request = reporter().next_id()
        waiting[key_of(sock)] = (reporter(), request)
        reporter().send('request', request=request, kind=kind_of(data[:HEAD_BYTES].lower()))


def on_read_into(sock, size: int, _, buffer, *__) -> None:
    on_read(sock, bytes(memoryview(buffer).cast('B')[:min(size, HEAD_BYTES)]))


def on_write(sock, data, *_, **__) -> None:
    if not waiting or not data:
        return
    start = bytes(data[:12])
    status = int(start[9:]) if len(start) == 12 and start.startswith(b'HTTP/1.') else None
    # The real answer follows these.
    if status not in (100, 102, 103):
        finish(sock, 'answer', status=status)


def finish(sock, event: str, **fields) -> None:
    owner, request = waiting.pop(key_of(sock), (None, None))
    if owner is reporter():
        owner.send(event, request=request, **fields)


def watch_requests(cls: type) -> None:
    wrap(cls, 'recv', lambda sock, _, flags=0: None if flags else sock, lambda sock, data, *_: on_read(sock, data))
    wrap(cls, 'recv_into', lambda sock, _, size=0, flags=0: None if flags else sock, on_read_into)
    wrap(cls, 'send', on_write)
    wrap(cls, 'sendall', on_write)
    wrap(cls, 'sendmsg', lambda sock, buffers, *_: on_write(sock, buffers[0]))
    wrap(cls, 'close', lambda sock: finish(sock, 'request-closed') if waiting else None)
