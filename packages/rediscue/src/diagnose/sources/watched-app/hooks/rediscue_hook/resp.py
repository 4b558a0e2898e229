"""Reads the protocol of Redis."""


class RespReader:
    """Finds the values in a stream. Calls `on_value` with the first line of each, and its first short strings."""

    def __init__(self, on_value, keeps):
        self.on_value, self.keeps = on_value, keeps
        self.rest, self.first, self.parts, self.missing, self.skip, self.is_kept = b'', b'', [], 0, 0, False

    def feed(self, data):
        data, at, self.rest = self.rest + data, 0, b''
        while at < len(data):
            if self.skip:
                size = min(self.skip, len(data) - at)
                if self.is_kept:
                    self.parts[-1] += data[at : at + size]
                at, self.skip = at + size, self.skip - size
            else:
                if data[at] not in b'+-:$*_,#!=(%~>|':
                    raise ValueError('not RESP')
                end = data.find(b'\r\n', at)
                if end < 0:
                    self.rest = data[at : at + 1000] + data[-1:] if len(data) - at > 1000 else data[at:]
                    return
                line, at = data[at:end], end + 2
                if not self.missing:
                    self.first, self.parts, self.missing = line, [], 1
                self.missing -= 1
                if line[0] in b'$=!':
                    size = int(line[1:])
                    self.skip = size + 2 if size >= 0 else 0
                    self.is_kept = len(self.parts) < self.keeps and size <= 16384
                    if len(self.parts) < self.keeps:
                        self.parts.append(b'')
                elif line[0] in b'*~>%|':
                    self.missing += max(int(line[1:]), 0) * (2 if line[0] in b'%|' else 1) + (line[0] in b'|')
            if not self.missing and not self.skip:
                self.on_value(self.first, [part[:-2].decode('utf-8', 'replace') for part in self.parts])


with_subcommands = ('ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION LATENCY MEMORY MODULE OBJECT PUBSUB SCRIPT SENTINEL '
                    'SLOWLOG XGROUP XINFO').split()
pubsub_kinds = {prefix + kind for prefix in ('', 'P', 'S') for kind in ('SUBSCRIBE', 'UNSUBSCRIBE', 'MESSAGE')}
