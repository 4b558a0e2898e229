#!/bin/sh
# The server's user gets the whole data folder. Any command gets the extra flags.
case $1 in -* | *.conf) set -- valkey-server "$@" ;; esac
set -- "$@" $VALKEY_EXTRA_FLAGS
umask 077
[ "$1 $(id -u)" = 'valkey-server 0' ] || exec "$@"
find . ! -user valkey -print0 | xargs -0r chown valkey || exit
exec /usr/bin/setpriv --reuid valkey --regid valkey --clear-groups "$@"
