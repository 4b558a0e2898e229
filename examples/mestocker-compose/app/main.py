"""Takes one payment."""

import socket
import sys
from urllib.parse import urlparse

from app import config

url = urlparse(config.REDIS_URL)
login = [("AUTH", url.password)] if url.password else []
with socket.create_connection((url.hostname, url.port), timeout=2) as link:
    replies = link.makefile()
    for words in [*login, ("INCR", "payments")]:
        link.sendall((f"*{len(words)}\r\n" + "".join(f"${len(word)}\r\n{word}\r\n" for word in words)).encode())
        reply = replies.readline().strip()
        if reply.startswith("-"):
            sys.exit(f"payment failed: {reply[1:]}")
print(f"payment {reply[1:]} taken")
