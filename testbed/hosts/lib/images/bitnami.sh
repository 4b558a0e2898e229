#!/bin/bash
# Writes the configuration at each start, but only for the image's own command.
[[ $* == */run.sh* ]] || exec "$@"
conf=/opt/bitnami/redis/etc/redis.conf mounted=/opt/bitnami/redis/mounted-etc
put() { sed -i "/^$1 /d" $conf && { [ -z "$2" ] || echo "$1 $2" >>$conf; }; }
may_be_open() { [[ ${ALLOW_EMPTY_PASSWORD,,} =~ ^(yes|true|1)$ ]]; }

[ -z "$REDIS_PASSWORD_FILE" ] || REDIS_PASSWORD=$(<"$REDIS_PASSWORD_FILE")
if [ -z "$REDIS_PASSWORD" ] && ! may_be_open; then
  echo "redis $(date +%T.00) ERROR ==> The REDIS_PASSWORD environment variable is empty or not set." \
    "Set the environment variable ALLOW_EMPTY_PASSWORD=yes to allow the container to be started with blank passwords." >&2
  exit 1
fi
mkdir -p /bitnami/redis/data || exit
[ $UID != 0 ] || chown redis:redis /bitnami/redis/data
if [ -e $mounted/redis.conf ]; then
  cat $mounted/redis.conf >$conf || exit
else
  ! may_be_open || put protected-mode no
  put bind '0.0.0.0 -::'
  put port "${REDIS_PORT_NUMBER:-6379}"
  put appendonly "${REDIS_AOF_ENABLED:-yes}"
  put requirepass "$REDIS_PASSWORD"
  [ -z "$REDIS_RDB_POLICY" ] || put save "${REDIS_RDB_POLICY//#/ }"
  for name in ${REDIS_DISABLE_COMMANDS//,/ }; do put "rename-command $name" '""'; done
  [ ! -f $mounted/overrides.conf ] || put include $mounted/overrides.conf
fi
exec "$@"
