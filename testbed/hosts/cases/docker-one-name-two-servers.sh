#!/usr/bin/env bash
# Two projects share a network, and each has a service `redis`, so the app may reach either.
# Right: without sudo, `diagnose` names the other container. With the name that it offers, it finds nothing.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

shared='networks: { default: { name: proxy, external: true } }'
cat >compose.yaml <<END
services:
  redis: { image: redis, container_name: shop_redis, volumes: ["data:/data"] }
  app: { image: node, command: sleep 600, init: true, environment: { REDIS_HOST: redis } }
volumes: { data: {} }
$shared
END
chown dev compose.yaml
install -d -o dev ../notes && printf '%s\n' 'services: { redis: { image: redis } }' "$shared" >../notes/compose.yaml
docker network create proxy >/dev/null && dev 'docker compose --progress quiet up -d' &&
  dev 'cd ../notes && docker compose --progress quiet up -d' &&
  within 15 sh -c 'docker logs shop_redis | grep Ready' || broken "the projects don't start"

dev 'rediscue diagnose' && wrong "exit code 0, while the app's data may go to two servers"
says notes-redis && says 'only your server has: .shop_redis' || wrong "the other server or the fix isn't named"
sed -i 's/REDIS_HOST: redis/REDIS_HOST: shop_redis/' compose.yaml
dev 'docker compose --progress quiet up -d && rediscue diagnose' || wrong "the report stays after the fix"
right "both servers are named"
