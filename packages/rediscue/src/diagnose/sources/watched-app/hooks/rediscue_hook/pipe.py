"""The encrypted way to Rediscue from inside a container."""
import os

pipe_path = os.environ.get('REDISCUE_OBSERVE_PIPE')
# Taken now: gevent and eventlet replace these later.
raw_write, random_bytes = os.write, os.urandom
QUARTER_ROUNDS = ((0, 4, 8, 12), (1, 5, 9, 13), (2, 6, 10, 14), (3, 7, 11, 15),
                  (0, 5, 10, 15), (1, 6, 11, 12), (2, 7, 8, 13), (3, 4, 9, 14)) * 10


def chacha20(key, nonce, data):
    """RFC 8439. The standard library has no cipher."""
    start = b'expand 32-byte k' + key + bytes(4) + nonce
    state, stream = [int.from_bytes(start[at:at + 4], 'little') for at in range(0, 64, 4)], b''
    while len(stream) < len(data):
        x = state[:]
        for i, j, k, m in QUARTER_ROUNDS:
            a, b, c, d = x[i], x[j], x[k], x[m]
            for first, second in ((16, 12), (8, 7)):
                a = (a + b) & 0xffffffff
                d ^= a
                d = (d << first | d >> 32 - first) & 0xffffffff
                c = (c + d) & 0xffffffff
                b ^= c
                b = (b << second | b >> 32 - second) & 0xffffffff
            x[i], x[j], x[k], x[m] = a, b, c, d
        stream += b''.join(((mixed + word) & 0xffffffff).to_bytes(4, 'little') for mixed, word in zip(x, state))
        state[12] += 1
    return bytes(byte ^ mask for byte, mask in zip(data, stream))


def read_key():
    try:
        with open(os.environ.get('REDISCUE_OBSERVE_KEY_FILE', ''), 'rb') as file:
            return file.read()
    except OSError:
        return b''


# Read now: later it would count as a file that the app has read.
record_key = read_key() if pipe_path else b''


class Pipe:
    """In a container, it takes the place of the socket."""

    def __init__(self):
        pipe = os.stat(pipe_path)
        if pipe.st_mode & 0o170000 not in (0o010000, 0o140000):
            raise OSError('no pipe')
        if len(record_key) != 32:
            raise OSError('no key')
        try:
            self.descriptor = os.open(pipe_path, os.O_WRONLY)
        except OSError:
            # A process that has changed its user may not open the pipe, but may have inherited it.
            if os.fstat(2).st_ino != pipe.st_ino:
                raise
            self.descriptor = os.dup(2)

    def fileno(self):
        return self.descriptor

    def sendall(self, data, _):
        for at in range(0, len(data), 2000):
            nonce = random_bytes(12)
            record = nonce + chacha20(record_key, nonce, data[at:at + 2000])
            raw_write(self.descriptor, b'\x1erediscue %d %s\n' % (os.getpid(), record.hex().encode()))

    def close(self):
        os.close(self.descriptor)

    def detach(self):
        pass
