"""Follows one outgoing connection, and pairs its commands with their replies."""
import _weakref
from _collections import deque
from time import monotonic

from .clients import find_origin
from .error_codes import code_of
from .report import reporter
from .resp import RespReader, pubsub_kinds, with_subcommands
from .stacks import as_stack, frames_of_call
from .wrapping import quietly

# By file descriptor; for the objects of TLS in memory and of uvloop, by a tuple.
connections = {}
# Connections that failed at one address of a name. The client will probably try the next one.
unfinished = []


class Connection:
    def __init__(self, host=None, port=None, path=None, origin=None):
        self.reporter, self.id = reporter(), reporter().next_id()
        self.phase, self.since = 'connect', monotonic()
        self.owner = self.key = self.address = self.next_address = self.code = None
        self.tried, self.waiting, self.replied, self.refusals = [], deque(), {}, {}
        self.commands, self.replies = RespReader(self.on_command, 7), RespReader(self.on_reply, 1)
        self.is_followed, self.has_sent, self.has_reply, self.is_encrypted = True, False, False, False
        self.call, self.has_subscribed, self.confirmed = (), False, 0
        client, tls, stack = origin or find_origin()
        self.report('connect', client=client, host=host, port=port, path=path, tls=tls, stack=stack)

    def report(self, event, **fields):
        # A connection that a forked child inherits stays the parent's.
        if self.reporter is reporter() and self.phase != 'over':
            reporter().send(event, connection=self.id, **fields)

    def on_connected(self):
        if self.phase == 'connect':
            self.phase = 'use'
            self.report('connected', address=self.address)

    def on_tls(self):
        if self.phase == 'use' and not self.is_encrypted:
            self.phase, self.since, self.is_encrypted = 'tls', monotonic(), True
            self.report('tls')

    def on_secured(self, *_):
        if self.phase == 'tls':
            self.phase = 'use'

    def on_error(self, error):
        code = code_of(error)
        # Clients wait for messages and jobs with a timeout, which is no failure.
        if code is not None and not (code == 'ETIMEDOUT' and self.phase == 'use' and not self.is_unanswered()):
            self.fail(code)

    def is_unanswered(self):
        return self.has_sent and not self.has_reply

    def awaited(self):
        return self.waiting[0][0] if self.waiting and self.is_followed else None

    def fail(self, code):
        if self.phase == 'connect':
            # "No IPv6 here" says less than the refusal at the name's other address.
            code = self.code = self.code if self.code in ('ECONNREFUSED', 'ETIMEDOUT') else code
            if self.next_address is not None:
                self.release()
                self.key, self.next_address = self.next_address, None
                unfinished.append(self)
                return
        self.report('failed', code=code, during=self.phase, addresses=self.tried or None, unanswered=self.awaited())
        self.end()

    def on_closed(self, by='app'):
        # With asyncio, a client's timeout shows only in that it closes the socket.
        is_late = by == 'app' and monotonic() - self.since > 0.2
        if is_late and (self.phase in ('connect', 'tls') or self.is_unanswered()):
            return self.fail('ETIMEDOUT')
        if self.phase == 'tls' and by == 'server':
            return self.fail('ECONNRESET')
        self.report('closed', by=by, unanswered=self.awaited())
        self.end()

    def end(self):
        self.phase, self.is_followed = 'over', False
        self.release()

    def release(self):
        if connections.get(self.key) is self:
            del connections[self.key]
        self.owner = None

    def attach(self, key, owner):
        self.key, connections[key] = key, self
        # Many apps never close a socket, and leave it to the garbage collector.
        self.owner = _weakref.ref(owner, lambda _: quietly(self.on_closed))

    def on_sent(self, data):
        self.on_connected()
        if not self.is_followed or not data:
            return
        if not self.has_sent and not self.commands.first and data[:1] != b'*':
            # A TLS library that is not wrapped, such as pyOpenSSL, starts its handshake.
            self.report('tls' if data[:2] == b'\x16\x03' else 'other-protocol')
            self.end()
            return
        self.call = frames_of_call()
        try:
            self.commands.feed(data)
        except ValueError:
            self.is_followed = False

    def on_command(self, first, words):
        name = words[0].upper() if words and first[:1] == b'*' else ''
        if not (name[:1].isalpha() and name.isascii() and len(name) <= 40) or len(self.waiting) > 200000:
            raise ValueError('not a command')
        if name in with_subcommands and len(words) > 1 and words[1].replace('-', '').isalpha():
            name += ' ' + words[1].upper()[:40]
        if not self.has_sent:
            self.has_sent, self.since = True, monotonic()
            self.report('sent', command=name)
        if name == 'AUTH' and len(words) > 1:
            self.report('login', user=words[1] if len(words) > 2 else None, password=words[-1])
        elif name == 'HELLO' and len(words) > 4 and words[2].upper() == 'AUTH':
            self.report('login', user=words[3], password=words[4])
        elif name == 'SELECT' and len(words) > 1 and words[1].isdigit():
            self.report('select', database=int(words[1]))
        elif name == 'CLIENT REPLY':
            # Replies can no longer be paired with commands, and none may be due.
            self.is_followed, self.has_reply = False, True
        self.has_subscribed |= name in pubsub_kinds
        self.waiting.append((name, self.call, int(first[1:]) - 1))

    def on_received(self, data):
        if not data:
            return self.on_closed('server')
        if not self.is_followed:
            return
        try:
            self.replies.feed(data)
        except ValueError:
            self.is_followed = False
            if self.is_unanswered():
                self.has_reply = True
                looks_like = 'tls' if data[0] in (0x15, 0x16) else 'http' if data[:5] == b'HTTP/' else 'other'
                self.report('not-resp', looksLike=looks_like)

    def on_reply(self, first, words):
        kind = words[0].upper() if words and self.has_subscribed and first[0] in b'>*' else ''
        if first[:1] == b'>' or kind in pubsub_kinds:
            if self.awaited() != kind:
                return
            # Each channel is confirmed by itself.
            self.confirmed += 1
            if self.confirmed < self.waiting[0][2]:
                return
        self.has_reply, self.confirmed = True, 0
        name, call, _ = self.waiting.popleft() if self.waiting else (None, (), 0)
        if name == 'SENTINEL GET-MASTER-ADDR-BY-NAME' and first in (b'*-1', b'_'):
            first = b'-ERR No such master with that name'
        if first[0] in b'-!':
            has_worked = self.replied.pop(name, None)
            self.refusals[name] = count = self.refusals.get(name, 0) + 1
            if has_worked or count <= 20 or count % 100 == 0:
                reply = words[0] if words else first[1:].decode('utf-8', 'replace')
                self.report('refused', command=name, reply=reply[:300], stack=as_stack(call))
        elif name is not None:
            count, reported_at = self.replied.get(name, (0, None))
            if reported_at is None or monotonic() - reported_at > 1:
                self.report('replied', command=name, count=count + 1)
                self.replied[name] = (0, monotonic())
            else:
                self.replied[name] = (count + 1, reported_at)


def finish_unfinished(is_wanted=lambda _: True):
    for connection in [each for each in unfinished if is_wanted(each)]:
        unfinished.remove(connection)
        connection.fail(connection.code)
