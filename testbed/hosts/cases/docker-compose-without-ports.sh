#!/usr/bin/env bash
# The project's Redis is a compose service without ports. Another project has a service of the same name and password.
# Right: each command reaches this project's Redis, also at a new address, and never the other one.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

cat >compose.yaml <<'END'
services:
  redis:
    image: redis:8-alpine
    command: redis-server /data/redis.conf
    volumes: ["./data:/data"]
  app:
    image: node:24-alpine
    command: sleep 999
    environment:
      REDIS_URL: redis://:${REDIS_PASSWORD}@redis:6379
END
mkdir data && printf '%s\n' 'requirepass kq83hvTz01mmXa7p' 'maxmemory 50mb' >data/redis.conf
echo REDIS_PASSWORD=kq83hvTz01mmXa7p >.env
chown -R dev . && chown 999 data && cp -a . ../other
compose() { docker compose --progress quiet "$@"; }
inside() { compose exec -T -e REDISCLI_AUTH=kq83hvTz01mmXa7p redis redis-cli "$@"; }
(cd ../other && compose up -d redis) && compose up -d && within 10 inside set order:1 paid || broken "no containers"
failed=
works() { dev "rediscue $1" && says "${2:-.}" && ! says kq83hv || failed+=" [$1]"; }
name="'redis://:***@redis:6379'"

works "diagnose $name" '✔ '
works 'top --once --window 1s'
works keys '1 key'
works "status --target $name" primary
works incidents
works 'watch --once'
# The later checks fail, because this app never connects.
dev 'rediscue verify --category foundation --yes'
says '✔ instance' || failed+=" [verify]"
dev 'timeout -s INT 20 rediscue archive --store archived; rediscue backup list --store archived' && says '1 backup' ||
  failed+=" [archive]"
works 'backup create'
inside del order:1
works "backup restore latest --to $name --yes"
dev 'rediscue cli GET order:1'
[ $? = 2 ] || wrong "cli ran a command without --target"
works "$(sed -n 's/^ *rediscue \(cli --target\)/\1/p' $out)" paid
works "logs --target $name" 'Ready to accept'
works 'config apply maxmemory-samples=7 --yes'
works 'acl rotate default --dry-run'
works 'run raise-memory-limit --set to=80MiB --yes'

# Another container takes the address.
compose stop redis && docker run -d --network shop_default redis:8-alpine && compose start redis ||
  broken "no new address"
works 'undo --yes'
inside config get maxmemory | grep -qx 52428800 || failed+=" [not undone]"

compose stop redis
for line in keys 'backup create' "cli --target $name PING" 'config apply maxmemory-samples=9 --yes'; do
  dev "rediscue $line" && failed+=" [$line, while stopped]"
done
works "logs --target $name" 'shutdown'
(cd ../other && inside info stats) | grep -q '^total_connections_received:1\b' || wrong "it contacted the other project"
[ -z "$failed" ] || wrong "$failed"
right "all commands reach the project's Redis, and no other"
