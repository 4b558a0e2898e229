#!/usr/bin/env bash
# A stopped container has no port and no named volume. A newer override has both, or its file has no port either.
# Right: the printed steps publish the port, and the key stays.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
local_project
stopped() {
  printf '%s\n' services: '  redis:' '    image: redis' "$@" >compose.yaml
  chown -R dev . && docker compose up -d && within 10 docker compose exec -T redis redis-cli set order paid &&
    docker compose stop || broken "the project doesn't start"
}
follow() { dev 'rediscue diagnose' || paste_fix; }

stopped
echo '{ services: { redis: { ports: ["127.0.0.1:6379:6379"], volumes: ["data:/data"] } }, volumes: { data: {} } }' \
  >compose.override.yaml
follow
within 10 replies paid get order || wrong "with an override, the port or the key is missing"
docker compose down -v && rm compose.override.yaml

echo 'dir /tmp' >redis.conf
stopped '    command: redis-server /etc/redis.conf' '    volumes: ["./redis.conf:/etc/redis.conf"]'
follow
replies PONG ping || follow
within 10 replies paid get order || wrong "without a volume, the port or the key is missing"
right "the new container has the port and the key"
