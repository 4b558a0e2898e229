#!/usr/bin/env bash
# The product stops a container while an app writes. Right: with each image, no acknowledged write is lost, and no stop
# runs into its time-out. If Redis can't save, the run says what may be lost.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
local_project
rm "$(command -v redis-server)"

# up IMAGE LINE …
up() {
  printf '%s\n' 'volumes: { data: {} }' services: '  redis:' >compose.yaml
  printf '    %s\n' "image: $1" 'ports: ["127.0.0.1:6379:6379"]' "${@:2}" >>compose.yaml
  chown dev: compose.yaml && docker compose up -d && within 30 replies PONG ping &&
    seq 1000 | sed 's/.*/SET order:& &/' | redis-cli >/dev/null || broken "no Redis"
}
volume='volumes: ["data:/data"]' shell='command: sh -c "redis-server --save 3600 1"'
whole() { within 20 replies PONG ping && [ "$(redis-cli --scan --pattern 'order:*' | wc -l)" = 1000 ] || wrong "$1 loses keys"; }
run_id() { redis-cli info server | grep run_id; }

# Prints each number that Redis has acknowledged.
write() {
  local number=0
  until [ -e /tmp/stop ]; do
    number=$((number + 1))
    [ "$(redis-cli sadd "$1" $number 2>&1)" != 1 ] || echo $number
    sleep 0.02
  done
}

under_writer() {
  local since=$EPOCHSECONDS before=$(run_id) id=$(docker compose ps -q) lost
  rm -f /tmp/stop
  write "$1" >/tmp/acknowledged &
  dev "rediscue run $1 --yes" || wrong "$1 fails"
  touch /tmp/stop && wait $!
  ! says 'may be lost' || wrong "$1 warns without a reason"
  whole "$1"
  [ "$(run_id)" != "$before" ] || wrong "$1 doesn't stop Redis"
  [ -s /tmp/acknowledged ] || broken "nothing was written"
  lost=$(comm -23 <(sort /tmp/acknowledged) <(redis-cli smembers "$1" | sort) | wc -l)
  [ "$lost" = 0 ] || wrong "$1 loses $lost acknowledged writes"
  # At the time-out, the engine sends SIGKILL.
  docker events --since $since --until $((EPOCHSECONDS + 1)) -f "container=$id" >/tmp/events
  grep -q 'container die' /tmp/events || broken "the engine has no record of the stop"
  ! grep -q 'signal=9' /tmp/events || wrong "$1 waits for the time-out"
  result+="${result:+, }$1 keeps $(wc -l </tmp/acknowledged) writes"
}
both() { up "$@"; under_writer restart-redis; under_writer recreate-container; }

row_redis_8() { both redis:8; }
row_redis_7() { both redis:7; }
row_valkey() { both valkey/valkey; }
row_stack() { both redis/redis-stack-server "$volume"; }
row_bitnami() { both bitnami/redis 'environment: [ALLOW_EMPTY_PASSWORD=yes]' 'volumes: ["data:/bitnami/redis/data"]'; }
row_dash() { both redis:8 "$shell"; }

# cannot_save LINE …: the disk is full, so Redis refuses to exit.
cannot_save() {
  echo 'port 6379' >redis.conf && mount --mkdir -t tmpfs -o size=1m none disk &&
    up redis:8 'volumes: ["./disk:/data", "./redis.conf:/redis.conf"]' "$@" && replies OK save &&
    ! yes >disk/filler && replies OK set unsaved 1 || broken "the disk isn't full"
}
row_cannot_save() {
  cannot_save "$shell"
  ! dev 'rediscue run restart-redis --yes' && says "can't save" && replies 1 get unsaved || wrong "no refusal"
  result="it refuses"
}
# Nobody can ask it to save, so only the stop shows that it can't. That takes the whole time-out of two minutes.
locked() {
  cannot_save "$@" && replies OK config set requirepass forgotten
  export REDISCLI_AUTH=kq83hvTz01mmXa7p
  echo "requirepass $REDISCLI_AUTH" >>redis.conf && sed -i "s|//|&:$REDISCLI_AUTH@|" .env
  dev_seconds=300 dev 'rediscue run recreate-container --yes'
  says 'was killed. Writes since its last save may be lost' || wrong "no warning"
  whole "the run"
  result="it warns"
}
row_cannot_save_locked() { locked 'command: /redis.conf'; }
row_cannot_save_locked_behind_shell() { locked 'command: sh -c "redis-server /redis.conf"'; }

# In a shared process table, the product sends no signal of its own.
row_out_of_reach() {
  docker run -d --init --name other node sleep 999 && up redis:8 "$volume" "$shell" 'pid: container:other'
  dev 'rediscue run restart-container --yes'
  says 'Writes since its last save may be lost' || wrong "no warning"
  result="it warns"
}

row_restore_without_volume() {
  up redis:8 "$shell"
  redis-cli config set repl-diskless-sync-delay 0
  dev 'rediscue backup create' && replies OK flushall || wrong "no backup"
  dev 'rediscue backup restore latest --to redis://localhost:6379 --yes' || wrong "the restore fails"
  whole "the restore"
  replies OK flushall && docker compose stop -t 0 || broken "Redis doesn't stop"
  dev 'rediscue run restore-backup --yes' || wrong "the restore into the stopped container fails"
  whole "the restore into the stopped container"
  dev 'rediscue undo --yes' && docker compose start && within 20 replies PONG ping && [ "$(redis-cli dbsize)" = 0 ] ||
    wrong "the undo fails"
  result="the keys are restored"
}

result=""
"row_$(tr - _ </opt/hosts/row)"
right "$result"
