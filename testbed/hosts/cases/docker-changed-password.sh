#!/usr/bin/env bash
# A compose project changes its password: first with the runbook, then by hand, where the app's container is forgotten.
# Right: the printed steps end with one password that lasts through a restart. Only the last step says done.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet

cat >compose.yaml <<'END'
volumes: { data: {} }
services:
  redis:
    image: redis:8-alpine
    command: redis-server --requirepass ${REDIS_PASSWORD}
    volumes: ["data:/data"]
  app:
    image: node:24-alpine
    command: sleep 999
    stop_signal: SIGKILL
    environment:
      REDIS_URL: redis://default:${REDIS_PASSWORD}@redis:6379
END
app_password() { docker inspect shop-app-1 | sed -nE 's/.*default:(.*)@redis.*/\1/p'; }
as_app() { docker exec -e REDISCLI_AUTH="$(app_password)" shop-redis-1 redis-cli "$@"; }
has_order() { as_app get order | grep -q paid; }
echo REDIS_PASSWORD=changeme >.env && chown -R dev . && docker compose up -d && within 10 as_app set order paid ||
  broken "no start"

dev 'rediscue run rotate-passwords --dry-run'
says 'Change it where you start Redis' && wrong "it asks for an edit that it makes itself"
dev 'rediscue run rotate-passwords --yes' && wrong "it says done, though a restart would lock the app out"
retire=$(sed -nE 's/.*: (rediscue run recreate.*)/\1 --yes/p' $out | tail -1)
dev "$(sed -nE 's/.*: (docker compose .*)/\1/p' $out | tail -1)"
dev 'rediscue run remove-old-passwords --dry-run'
says 'would restart with only the old password' || wrong "nothing warns that a restart locks the app out"
dev "$retire"
docker compose restart && within 10 has_order || wrong "the app is locked out after a restart"
as_app auth changeme | grep -q WRONGPASS || wrong "the old password is still valid"

echo REDIS_PASSWORD=kq83hvTz01mmXa7p >.env && docker compose up -d --wait redis || broken "no new container"
dev 'rediscue run recreate-container --yes' && has_order || wrong "the app's new container counts as a failure"
right "the app and Redis have the same new password"
