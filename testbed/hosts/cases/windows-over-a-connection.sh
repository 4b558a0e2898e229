#!/usr/bin/env bash
# Right: the commands that only need a connection find the project's Redis, and work.
. "$(dirname "$0")/windows-lib.sh" || exit 2
export REDISCLI_AUTH=u8Zr2Kq0pLw5
server 6379 --requirepass $REDISCLI_AUTH
redis-cli set order:1 a
write .env "REDIS_URL=redis://:$REDISCLI_AUTH@localhost:6379"
works() { dev "env -u REDISCLI_AUTH rediscue $1" && ! says $REDISCLI_AUTH || wrong "$1 fails, or shows the password"; }
for line in diagnose 'top --once --window 1s' keys 'backup create' 'backup list' incidents 'acl plan default -keys' \
  "status --target 'redis://:***@localhost:6379'" 'verify --category foundation --yes' \
  'config apply maxmemory=100mb --yes'; do
  works "$line"
done
replies 104857600 config get maxmemory || wrong "the setting wasn't changed"
works 'undo --yes'
! replies 104857600 config get maxmemory || wrong "the setting wasn't changed back"
works "keys delete 'order:*' --yes"
works 'undo --yes'
replies a get order:1 || wrong "the key isn't back"

rediscue watch >$out &
within 60 says 'http://' && sleep 5 && redis-cli shutdown nosave
within 60 says 'nothing is running|down'
status=$?
cat $out
[ $status = 0 ] || wrong "watch misses the outage"
right "all work"
