#!/usr/bin/env bash
# An app with one URL beside `render compose`. Right: it is sent to the proxy, and the proxy's faults are named.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
. "$(dirname "$0")/diagnosed-proxy-lib.sh"

dev 'rediscue render compose >/dev/null' || broken "nothing is rendered"
write_app
cat >compose.yaml <<END
include: [deploy/compose/compose.yaml]
services:
  app:
    image: node
    init: true
    command: node /app/app.js
    volumes: ['./app.js:/app/app.js']
    environment:
      REDIS_URL: redis://app:$(cat deploy/compose/secrets/app)@redis-2:6380
END
chown dev compose.yaml
dev 'docker compose up -d --wait 2>/dev/null' || broken "no stack"
sleep 12

start_app() { dev 'docker compose up -d app 2>/dev/null'; }
fail_over() { docker kill "shop-redis-$(($1 - 6378))-1"; }
start_parts() { dev 'docker compose up -d --wait 2>/dev/null'; }
stop_parts() { docker stop $(docker ps -qf "name=redis-$1"); }
try_proxy deploy/compose
