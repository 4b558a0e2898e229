#!/bin/sh
# The server's user gets the whole data folder.
case $1 in -* | *.conf) set -- redis-server "$@" ;; esac
umask 077
[ "$1 $(id -u)" = 'redis-server 0' ] || exec "$@"
find . ! -user redis -print0 | xargs -0r chown redis || exit
exec /usr/bin/setpriv --reuid redis --regid redis --clear-groups "$@"
