#!/usr/bin/env bash
# A primary that saves nothing is killed. Its replica got its role by hand, and has a password and no published port.
# Right: the replica is saved before the start, and the printed command brings its keys back.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

# This host has no DNS server, so Redis hangs for 10 s in each lookup of its stopped primary.
row_slow_dns() { :; }
row_quick_dns() { echo '    dns_opt: ["timeout:1", "attempts:1"]' >>/home/dev/compose.yaml; }

cat >/home/dev/compose.yaml <<'YAML'
services:
  redis:
    image: redis:8-alpine
    command: redis-server --save "" --requirepass of-the-primary --repl-diskless-sync-delay 0
    ports: ["127.0.0.1:6379:6379"]
  replica:
    image: redis:8-alpine
    command: redis-server --masterauth of-the-primary --requirepass only-its-own
YAML
"row_$(tr - _ </opt/hosts/row)"
cli() { REDISCLI_AUTH=of-the-primary redis-cli "$@"; }
dev 'mv ~/compose.yaml . && echo REDIS_URL=redis://:of-the-primary@localhost:6379 >.env'
dev 'docker compose --progress quiet up -d --wait' || broken "the containers don't start"
replica='docker compose exec -T -e REDISCLI_AUTH=only-its-own replica redis-cli'
dev "$replica REPLICAOF redis 6379"
{ seq -f 'SET order:%g paid' 500 && echo 'WAIT 1 30000'; } | cli | tail -n 1 | grep -qx 1 || broken "no replica"
dev 'docker compose --progress quiet kill redis'

dev 'rediscue diagnose --budget 40s'
dev 'rediscue run restart-container --yes' || {
  [ "$(</opt/hosts/row)" = slow-dns ] && says 'REPLICAOF NO ONE' && dev "$replica REPLICAOF NO ONE" &&
    dev 'rediscue run resume --yes'
} || wrong "it doesn't start"
says only-its-own && wrong "it shows the replica's password"
restore=$(grep -o 'rediscue backup restore .*' $out) || wrong "the replica wasn't saved"
dev "$restore --yes" || wrong "the printed command fails"
[ "$(cli DBSIZE)" = 500 ] || wrong "keys are lost"
right "all keys are back"
