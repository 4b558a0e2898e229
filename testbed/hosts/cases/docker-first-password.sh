#!/usr/bin/env bash
# An open Redis gets a password. It has a health check, a scaled client and a stopped one.
# Right: the same containers run, also the health check logs in, and what the files can't take is left to a person.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
client() {
  echo "  $1:"
  printf '    %s\n' 'image: node' 'command: [sleep, "999"]' 'stop_signal: SIGKILL' \
    'depends_on: { redis: { condition: service_healthy } }' environment: "  REDIS_URL: redis://$2redis:6379"
}
# project CREDENTIALS [IMAGE]
project() {
  printf '%s\n' 'volumes: { data: {} }' services: '  redis:' "    image: ${2:-redis}" '    volumes: ["data:/data"]' \
    '    healthcheck: { test: "redis-cli ping | grep PONG", interval: 1s }'
  client worker "$1" && client mailer "$1"
} >compose.yaml
running() { docker compose ps -q --status running "$1" | wc -l; }

project "" && chown -R dev . && docker compose up -d --scale worker=2 && docker compose stop mailer || broken "no start"
dev 'git init -q && git add . || mkdir .git'
dev 'rediscue run set-app-password --yes' || wrong "the run fails"
! grep -E '[0-9a-f]{64}' compose.yaml && grep -qx /.env .gitignore || wrong "a commit would have the password"
[ "$(running worker) $(running mailer)" = '2 0' ] || wrong "other containers run than before"
docker compose down && docker compose up -d || wrong "the health check fails"
docker compose down && rm -r .git .env

by_hand() { dev 'rediscue run set-app-password --dry-run' && says 'give redis in compose.yaml the password'; }
project :Xk9%21vQ2mmXa7pLw@ && docker compose up -d || broken "no start"
by_hand || wrong "no plan for a password that needs quotes"
docker compose down -v && project :kq83hvTz01mmXa7p@ bitnami/redis &&
  sed -i 's|data:/data"]|data:/bitnami/redis/data"]\n    environment: [ALLOW_EMPTY_PASSWORD=yes]|' compose.yaml &&
  docker compose up -d || broken "no start"
dev 'rediscue run set-app-password --yes' && docker compose down && docker compose up -d &&
  docker compose exec -T -e REDISCLI_AUTH=wrong redis redis-cli ping 2>&1 | grep WRONGPASS ||
  wrong "an image with its own start script doesn't keep the password"

echo REDIS_PASSWORD=kq83hvTz01mmXa7p >.env && echo TZ=UTC >prod.env && project :kq83hvTz01mmXa7p@
docker compose down && docker compose --env-file prod.env up -d || broken "no start"
dev 'rediscue run set-app-password --yes' && docker compose down && docker compose --env-file prod.env up -d &&
  docker compose exec -T -e REDISCLI_AUTH= redis redis-cli --user default --pass kq83hvTz01mmXa7p acl getuser default |
  grep -qE '^[0-9a-f]{64}$' || wrong "it counts on .env, which this project doesn't read"
right "the project works as before, with a password"
