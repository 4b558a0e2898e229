#!/usr/bin/env bash
# Redis gets a new container, while an app writes. Right: no acknowledged write is lost, wherever the data was and goes.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
local_project
rm "$(command -v redis-server)"

# service LINE …: the compose file, with these lines for Redis.
service() {
  printf '%s\n' 'volumes: { one: {}, two: {} }' services: '  redis:' >compose.yaml
  printf '    %s\n' "image: ${image:-redis:8-alpine}" 'ports: ["127.0.0.1:6379:6379"]' "$@" >>compose.yaml
  chown dev: compose.yaml
}
fill() { within 30 replies PONG ping && seq 1000 | sed 's/.*/SET order:& &/' | redis-cli >/dev/null || broken "no Redis"; }
up() { service "$@" && docker compose up -d && fill; }
alone() { docker run -d --name cache -p 127.0.0.1:6379:6379 "$@" >/dev/null && fill; }
whole() { within 20 replies PONG ping && [ "$(redis-cli --scan --pattern 'order:*' | wc -l)" = 1000 ] || wrong "keys are lost $1"; }

recreate() {
  rm -f /tmp/stop
  until [ -e /tmp/stop ]; do redis-cli incr visits; sleep 0.02; done >/tmp/visits 2>&1 &
  dev "${1:-rediscue run recreate-container} --yes" || wrong "the run fails"
  touch /tmp/stop && wait $!
  whole "by the run"
  [ -z "$(grep -x '[0-9]\+' /tmp/visits | sort | uniq -d)" ] || wrong "acknowledged writes are lost"
  [ "$(docker ps -aq | wc -l)" = 1 ] || wrong "a container is left over"
}
lasts() { docker compose down && docker compose up -d && whole "after down and up"; }
undo() { dev 'rediscue undo --yes' || wrong "the undo fails"; whole "by the undo"; }
refused() { ! dev "rediscue run $1 --yes" && says "$2" || wrong "$1 doesn't refuse: $2"; whole "by a refusal"; }
# asks KEYS KEYS: of the server, and of the volume.
asks() {
  local before=$(docker ps -aq; docker volume ls -q; cat compose.yaml)
  ! dev 'rediscue run recreate-container --yes' && says "$1, in use" && says "$2, written" || wrong "no choice"
  [ "$(docker ps -aq; docker volume ls -q; cat compose.yaml)" = "$before" ] || wrong "it changes something"
}
choice() { grep -oE "(sudo )?rediscue run .*use=$1.*" $out; }

# After writes to a new place, the undo has older keys. It says so, and its command brings the newer ones back.
undo_to_older() {
  local visits=$(redis-cli get visits)
  replies OK set newer yes
  dev 'rediscue undo --yes'; [ $? = 1 ] && says 'older keys' || wrong "the undo names no loss"
  whole "by the undo"
  dev "$(grep -om1 'rediscue backup restore .* --overwrite' $out) --yes" || wrong "the printed command fails"
  replies yes get newer && [ "$(redis-cli get visits)" = "$visits" ] || wrong "the newer keys aren't back"
}

row_undo_of_move() { alone redis; recreate; undo_to_older; }
row_undo_without_writes() {
  alone redis; dev 'rediscue run recreate-container --yes' || wrong "the run fails"; undo
}
row_stray_volume() { up 'volumes: ["one:/var/lib/redis"]'; recreate; lasts; }
row_anonymous_volume() { image=redis:7; up 'command: --appendonly yes'; recreate; lasts; }
row_no_volume() { up 'command: --dir /tmp'; service 'volumes: ["one:/data"]' 'command: --appendonly yes'; recreate; lasts; }
row_other_names() {
  up 'volumes: ["one:/data"]'
  service 'volumes: ["./saved:/data"]' 'command: --dbfilename shop.rdb' 'container_name: cache'
  recreate; undo_to_older
}
row_volume_with_data() {
  up 'volumes: ["two:/data"]' && redis-cli set earlier yes && up 'volumes: ["one:/data"]'
  service 'volumes: ["two:/data"]'
  asks '1,000 keys' '1,001 keys'
  recreate "$(choice server)"; lasts; undo_to_older; lasts
  replies yes get earlier || wrong "the undo doesn't give the volume its own data back"
}
row_stray_key() {
  up 'volumes: ["two:/data"]' && up 'volumes: ["one:/data"]' && redis-cli flushall && redis-cli set stray 1
  service 'volumes: ["two:/data"]' 'command: --appendonly yes'
  asks '1 key' '1,000 keys'
  dev "$(choice volume) --yes" || wrong "the volume can't be chosen"
  whole "by the choice"; lasts
  # The compose file still names the other volume, so the next `up` would drop that key.
  dev 'rediscue undo --yes'; [ $? = 1 ] && says 'A new container .* loses keys' || wrong "the undo names no loss"
  replies 1 get stray || wrong "the undo doesn't give the server its key back"
}
row_forgotten_volume() {
  up 'command: --appendonly yes'; recreate
  docker compose down && up 'command: --appendonly yes' && redis-cli del order:1
  asks '999 keys' 'logged commands'
  dev "$(choice volume) --yes" || wrong "the volume can't be chosen"
  lasts
}
row_volume_of_empty_server() {
  up 'volumes: ["two:/data"]' && redis-cli flushall && up 'volumes: ["one:/data"]'
  service 'volumes: ["two:/data"]'
  recreate
}
row_failed_start() {
  up 'volumes: ["one:/data"]' && service 'volumes: ["one:/data"]' 'command: --loadmodule missing.so'
  ! dev 'rediscue run recreate-container --yes' && says 'missing.so failed to load' || wrong "the reason isn't quoted"
  whole "by the failure"
  undo
}
row_port_in_use() {
  up 'volumes: ["one:/data"]' && docker run -d -p 127.0.0.1:6380:6379 redis && sed -i s/:6379:/:6380:/ compose.yaml
  refused recreate-container 'failed'
}
# As podman-compose 1.3 does.
row_compose_does_nothing() {
  up 'command: --dir /tmp'
  mkdir bin && printf '%s\n' '#!/bin/sh' 'case "$*" in *--no-start*) exit ;; esac' "exec $(command -v docker) \"\$@\"" >bin/docker
  chmod +x bin/docker
  ! dev 'PATH=$PWD/bin:$PATH rediscue run recreate-container --yes' && says "didn't replace" || wrong "no failure"
  whole "by the failure"
}
# wrapped SCRIPT LINE …: a shell stays between the engine and Redis. `dev` gives up before a stop's time-out.
wrapped() {
  up 'volumes: ["one:/data"]' "command: [sh, -c, '$1']" "${@:2}"
  recreate 'rediscue run restart-redis'; recreate
}
row_behind_shell() { wrapped 'redis-server --protected-mode no --rename-command SHUTDOWN ""; exit' 'restart: always'; }
row_behind_script_that_exits() { wrapped 'redis-server --protected-mode no; exit' 'init: true' 'restart: unless-stopped'; }
row_printed_fix_behind_shell() {
  service 'volumes: ["one:/data"]' "command: [sh, -c, 'redis-server --protected-mode no; exit']"
  sed -i s/127.0.0.1:// compose.yaml && docker compose up -d && fill
  dev 'rediscue diagnose --json >report.json'
  has_finding container/stop-signal-lost || wrong "no warning of the shell"
  dev 'rediscue diagnose'; paste_fix
  docker port shop-redis-1 | grep -q 127.0.0.1 || wrong "the port is still open"
  whole "by the printed steps"
}
row_repair_without_volume() {
  up 'command: --dir /home/redis' && docker compose stop && docker cp shop-redis-1:/home/redis/dump.rdb cut && truncate -s -4 cut &&
    docker cp cut shop-redis-1:/home/redis/dump.rdb && docker compose up -d && docker wait shop-redis-1 || broken "no damage"
  dev 'rediscue run repair-snapshot --set accept-data-loss=yes --yes' || wrong "the repair fails"
  whole "by the repair"
  dev 'rediscue undo --yes' && docker cp shop-redis-1:/home/redis/dump.rdb back && cmp cut back || wrong "the undo fails"
}
# Redis 8's script changes no owners if the folder has other files than those of Redis.
row_folder_of_root() {
  up 'volumes: ["one:/data"]' && mkdir saved && redis-cli save && docker cp shop-redis-1:/data/dump.rdb saved && chown -R 0:0 saved
  service 'volumes: ["./saved:/data"]'
  recreate 'rediscue run recreate-container --set use=server'
  replies OK save || wrong "Redis can't save"
}
# interrupt SIGNAL: during the copy.
interrupt() {
  up 'volumes: ["one:/data"]' && service 'volumes: ["two:/data"]'
  rediscue run recreate-container --yes &
  until docker ps -a | grep -q rediscue-files; do kill -0 $! || broken "the run was over too soon"; done
  kill "-$1" $!; wait $!
}
row_copy_killed() {
  interrupt KILL
  docker start shop-redis-1 && within 10 replies OK set meanwhile 1
  rediscue run resume --yes || wrong "the resume fails"
  whole "by the resume"
  docker exec shop-redis-1 grep -rq meanwhile /data || wrong "a write since the interruption is gone"
  [ "$(docker ps -aq | wc -l)" = 1 ] || wrong "a container is left over"
}
row_copy_cancelled() {
  interrupt INT; whole "by Ctrl-C"
  rediscue run resume --yes || rediscue run recreate-container --yes || wrong "there is no way on"
  lasts
}
# Ctrl-C while compose has stopped the old container, and hasn't started the new one.
row_compose_cancelled() {
  up 'volumes: ["one:/data"]' && service 'volumes: ["one:/data"]' 'labels: { edited: "yes" }'
  rediscue run recreate-container --yes &
  local run=$!
  read -r < <(timeout 60 docker events --filter event=kill --filter event=die) || broken "nothing is stopped"
  kill -INT $run; wait $run
  whole "by Ctrl-C"
}
# A terminal sends Ctrl-C to compose too, which then leaves its new container beside the old one.
row_compose_cancelled_in_terminal() {
  up 'volumes: ["one:/data"]' && service 'volumes: ["one:/data"]' 'labels: { edited: "yes" }'
  set -m; rediscue run recreate-container --yes &
  local run=$!; set +m
  read -r < <(timeout 60 docker events --filter event=kill --filter event=die) || broken "nothing is stopped"
  kill -INT -- -$run; wait $run
  whole "by Ctrl-C"
  [ -z "$(docker ps -qf status=created)" ] || wrong "an unfinished container stays"
  rediscue run resume --yes || rediscue run recreate-container --yes || wrong "there is no way on"
  whole "by the way on"
}
row_no_shell() {
  printf '%s\n' 'FROM redis' 'RUN rm /bin/sh' 'ENTRYPOINT ["redis-server", "--protected-mode", "no"]' |
    docker build -q -t redis:8-alpine - || broken "no image"
  up 'volumes: ["one:/data"]' && service 'volumes: ["two:/data"]'
  recreate; lasts
}
row_owner_and_other_files() {
  up 'command: --dir /tmp --appendonly yes'; recreate; lasts
  docker compose exec redis sh -c 'mkdir /tmp/tls && echo key >/tmp/tls/key'
  service 'volumes: ["one:/data"]' 'user: "1001"'; recreate; lasts
  replies OK save && docker compose exec redis cat /data/tls/key || wrong "its user can't use the folder"
}
row_skipped_log() {
  up 'volumes: ["one:/data"]' 'command: --appendonly yes --save ""'
  service 'volumes: ["one:/data"]' && docker compose up -d && within 20 replies PONG ping
  service 'volumes: ["one:/data"]' 'command: --appendonly yes'
  dev 'rediscue run recreate-container --yes'; whole "that only the old append-only file had"
}
row_failed_copy() {
  up 'volumes: ["one:/data"]'
  service 'volumes: ["two:/data:ro"]'
  refused recreate-container 'read-only'
}
row_tmpfs() {
  up 'tmpfs: /data' 'command: --appendonly yes'
  refused recreate-container 'named volume'
  service 'volumes: ["one:/data"]' 'command: --appendonly yes'
  recreate; lasts
}
row_without_compose() {
  for options in '' '--tmpfs /data'; do
    alone $options redis; recreate
    docker inspect -f '{{.HostConfig.Binds}}' cache | grep -q cache-data || wrong "it has no named volume"
    docker rm -f cache
  done
}
row_guards() {
  echo 'timeout 0' >redis.conf
  local own='volumes: ["one:/data", "./redis.conf:/redis.conf"]'
  up "$own" 'command: /redis.conf'
  service "$own" 'command: /redis.conf --requirepass made-up'; refused recreate-container 'lock out'
  service "$own" 'command: /redis.conf --maxmemory 100kb --maxmemory-policy allkeys-lru'
  refused recreate-container 'would delete keys'
  service "$own" 'command: /redis.conf'
  # A file from the first seconds of a server counts as one that it has loaded.
  sleep 4
  echo 'timeot 0' >redis.conf; refused restart-container '/redis.conf:1 is invalid'
  echo 'timeout 0' >redis.conf
  redis-cli --rdb dump.rdb && touch -d yesterday dump.rdb && docker cp dump.rdb shop-redis-1:/data
  refused restart-container "didn't write /data/dump.rdb"
}

"row_$(tr - _ </opt/hosts/row)"
right "the keys are kept"
