#!/usr/bin/dumb-init /bin/sh
# The server runs as root, and as a child of this shell. A stop ends the shell, and so the container, at once.
cd /opt/redis-stack
"$PWD/bin/redis-server" $(find /redis-stack.conf -maxdepth 0 -type f 2>/dev/null) --dir "${REDIS_DATA_DIR:-/data}" \
  --protected-mode no --daemonize no --loadmodule "$PWD/lib/redisbloom.so" $REDIS_ARGS
