#!/bin/sh
# Owners are only changed in a folder that has nothing but the files of Redis. Each module of the image is loaded.
as_redis='/usr/bin/setpriv --reuid redis --regid redis --clear-groups'
# hand_over FILE TEST: unless Redis can use it already.
hand_over() { $as_redis test -r "$1" -a "$2" "$1" || { chown redis "$1" && chmod "u+rX${2#-}" "$1"; }; }

case $1 in -* | *.conf) set -- redis-server "$@" ;; esac
case "${1##*/} $* " in
  'redis-sentinel '* | 'redis-server '*' --sentinel '*) role=sentinel needs=-w ;;
  'redis-server '*) role=server needs=-r ;;
  *) role="" ;;
esac
if [ -n "$role" ] && [ "$(id -u)$SKIP_DROP_PRIVS" = 0 ] && $as_redis true 2>/dev/null; then
  if [ -z "$SKIP_FIX_PERMS" ]; then
    other=$(ls -A | grep -m 1 -vxE '.*[.]rdb|appendonlydir')
    if [ $role = sentinel ]; then :
    elif [ -n "$other" ]; then echo "Notice: Unknown file './$other' found in data dir. Permissions will not be modified."
    else find . | while read -r file; do hand_over "$file" -w; done
    fi
    if [ -f "$2" ] && [ "$(ls -A "$(dirname "$2")")" = "${2##*/}" ]; then
      hand_over "$(dirname "$2")" $needs
      hand_over "$2" $needs
    fi
  fi
  exec $as_redis --nnp "$0" "$@"
fi
umask 077
[ "$role" != server ] || set -- "$@" $(find /usr/local/lib/redis/modules -name '*.so' | sed 's/^/--loadmodule /; s|modules/|&/|')
exec "$@"
