#!/usr/bin/env bash
# The project runs from compose.prod.yaml, where the app has a wrong host, and Redis has no password.
# Right: the fixes change that file only, and work after `down` and `up`.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
cat >compose.yaml <<'END'
volumes: { data: {} }
services:
  redis:
    image: redis:8-alpine
    command: redis-server --appendonly yes
    volumes: ["data:/data"]
  app:
    image: node:24-alpine
    command: sleep 999
    stop_signal: SIGKILL
    environment:
      REDIS_URL: redis://redis:6379
END
sed s,//redis,//localhost, compose.yaml >compose.prod.yaml && cp compose.yaml /tmp/before && chown dev ./*
prod() { docker compose --progress quiet -f compose.prod.yaml "$@"; }
url_of_app() { prod exec -T app node -p process.env.REDIS_URL | sed s,//:,//default:,; }
prod up -d && within 10 prod exec -T redis redis-cli set order paid || broken "it doesn't start"

dev 'rediscue diagnose --fix --yes'
[ "$(url_of_app)" = redis://redis:6379 ] || paste_fix
[ "$(url_of_app)" = redis://redis:6379 ] || wrong "the app keeps the wrong host"
dev 'rediscue run set-app-password --yes' || wrong "no password is set"
prod down && prod up -d && within 10 prod exec -T redis redis-cli ping || wrong "it doesn't start again"
[[ $(url_of_app) == *@* ]] || wrong "the app has no password"
prod exec -T redis redis-cli -u "$(url_of_app)" get order | grep paid || wrong "the app can't read its keys"
cmp compose.yaml /tmp/before || wrong "a file that doesn't run was changed"
right "the files that run are fixed"
