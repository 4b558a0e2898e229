#!/usr/bin/env bash
# `contain-breach` in a compose project. First the password is an argument, then in a file that two servers read.
# Right: the app's file gets the new password, the printed last step makes it last, and the shared file stays.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
old=kq83hvTz01mmXa7p
service() {
  echo "  $1:"
  printf '    %s\n' 'image: redis:8' "command: redis-server $3" "ports: ['127.0.0.1:$2:6379']" \
    "volumes: ['$1:/data', './redis.conf:/etc/redis.conf:ro']"
}
start() {
  printf '%s\n' 'volumes: { redis: {}, queue: {} }' services: "$@" >compose.yaml
  echo "requirepass $old" >redis.conf && echo "REDIS_URL=redis://:$old@localhost:6379" >.env
  chown -R dev . && docker compose up -d && within 10 app_gets OK set order paid || broken "no start"
}
app_gets() { replies "$1" -a "$(sed -nE 's/^REDIS_URL.*:(.*)@.*/\1/p' .env)" "${@:2}"; }
is_contained() { app_gets paid get order && replies NOAUTH -a $old ping; }

start "$(service redis 6379 "--requirepass $old")"
dev 'rediscue run contain-breach --yes' && is_contained || wrong "the run fails"
dev "$(grep -o 'rediscue run recreate-container.*' $out | tail -n 1) --yes" || wrong "the last step fails"
docker compose restart && within 10 is_contained || wrong "a restart lets the attacker in"

docker compose down -v && start "$(service redis 6379 /etc/redis.conf)" "$(service queue 6380 /etc/redis.conf)"
dev 'rediscue run contain-breach --yes'
[ $? = 1 ] && says 'queue also reads redis.conf.*A restart undoes this' || wrong "it doesn't say what is left"
is_contained || wrong "the app is locked out"
grep -q $old redis.conf || wrong "the other server would lock its clients out"

docker compose down -v && start "$(service redis 6379 "/etc/redis.conf --requirepass $old")"
dev 'rediscue run rotate-passwords --yes'
[ $? = 1 ] && says 'rediscue run recreate-container' || wrong "a rotation overlooks the argument beside a file"
dev 'rediscue run recreate-container --yes' && docker compose restart && within 10 is_contained ||
  wrong "a restart undoes the rotation"
right "only the attacker is locked out"
