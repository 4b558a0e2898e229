#!/bin/bash
set -f
set -- redis-server /opt/bitnami/redis/etc/redis.conf --daemonize no $REDIS_EXTRA_FLAGS "$@"
[ $UID != 0 ] || set -- /usr/bin/setpriv --reuid redis --regid redis --clear-groups "$@"
exec "$@"
