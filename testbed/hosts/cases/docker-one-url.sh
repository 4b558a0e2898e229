#!/usr/bin/env bash
# Apps with one URL on a `render compose` stack with the proxy. Right: they write again after each fault.
. "$(dirname "$0")/one-url-lib.sh" && prepare docker compose false || exit 2

echo 127.0.0.1 redis-{1,2,3} redis-sentinel-{1,2,3} redis-proxy >>/etc/hosts
docker compose -f deploy/compose/compose.yaml up -d --wait 2>/dev/null || broken "no stack"
node ../files/on-host.mjs compose || { docker logs --tail 40 redis-redis-proxy-1; wrong "the trial failed"; }
docker run --rm --network redis_default -v "$PWD/deploy/compose/secrets:/secrets" --entrypoint sh redis:8-alpine -c \
  'REDISCLI_AUTH=$(cat /secrets/app) redis-cli --user app -h redis-proxy -p 16379 set order 1' |
  grep -q OK || wrong "a container in the stack's network can't write"
right "the apps write again, and nothing is lost in a planned restart"
