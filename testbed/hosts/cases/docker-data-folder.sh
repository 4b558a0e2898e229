#!/usr/bin/env bash
# A container's Redis saves in the wrong place, or its engine lacks something. Right: the advice keeps every key.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
local_project

service() {
  printf '%s\n' 'volumes: { one: {} }' services: '  redis:' >compose.yaml
  printf '    %s\n' 'image: redis:8-alpine' 'ports: ["127.0.0.1:6379:6379"]' "$@" >>compose.yaml
  chown dev: compose.yaml
}
start() { service "$@" && docker compose up -d && within 30 replies PONG ping || broken "no Redis"; }
fill() { seq 1000 | sed 's/.*/SET order:& &/' | redis-cli >/dev/null; }
up() { start "$@" && fill; }
inside() { docker exec shop-redis-1 "$@"; }
whole() { within 20 replies PONG ping && [ "$(redis-cli --scan --pattern 'order:*' | wc -l)" = 1000 ] || wrong "keys are lost $1"; }
lasts() { docker compose down && docker compose up -d && whole "after down and up"; }
restarts() { docker compose restart && whole "after a restart"; }
writes() { within 10 replies OK set written 1 || wrong "Redis refuses writes"; }
follow() { dev 'rediscue diagnose'; paste_fix; }
recreate() { dev 'rediscue run recreate-container --yes'; }
move() { inside redis-cli config set dir "$1" dbfilename "$2" | grep -q OK || broken "can't change dir"; }
save_fails() { redis-cli bgsave && within 10 replies MISCONF ping || broken "Redis can save"; }
open='command: redis-server --enable-protected-configs'
volume='volumes: ["one:/data"]'

row_intruder() {
  start "$open yes --appendonly yes" 'volumes: ["./saved:/data"]'
  redis-cli set deleted-since 1 && redis-cli save && redis-cli del deleted-since
  move /tmp root && redis-cli bgrewriteaof && fill
  for runbook in recreate-container restart-container restart-redis; do
    ! dev "rediscue run $runbook --yes" && says intruder && inside test ! -e /tmp/root || wrong "$runbook saves the intruder's file"
  done
  follow
  grep -rq deleted-since .rediscue/runs/*/evidence/*/earlier-data || wrong "the old files aren't kept"
  lasts
}
# No plan can ask this server for its folder.
row_locked_intruder() {
  up "$open yes" "$volume"; move /tmp root; redis-cli config set requirepass unknown-to-us
  ! dev 'rediscue run recreate-container --yes --set accept-data-loss=yes --set break-clients=yes' && says intruder &&
    inside test ! -e /tmp/root || wrong "the stop saves the intruder's file"
}
row_closed_folder() { up "$open local" "$volume"; move /etc dump.rdb; save_fails; follow; writes; lasts; }
row_no_volume() {
  up "$open yes --dir /home/redis --dbfilename shop.rdb"; move /tmp x.rdb
  ! dev 'rediscue run restart-container --yes' && says intruder || wrong "a restart saves there"
  follow; restarts
}
row_protected() {
  up 'command: redis-server --dir /etc' "$volume"; save_fails; follow
  dev 'rediscue diagnose'; says '--dir /data' || wrong "the volume isn't named"
  start 'command: redis-server --dir /data' "$volume"; writes; lasts
}
row_folder_of_image() {
  printf '%s\n' 'FROM redis' 'RUN install -d -o redis /var/lib/redis && echo dir /var/lib/redis >/etc/redis.conf' \
    'CMD ["redis-server", "/etc/redis.conf"]' | docker build -q -t redis:8-alpine - || broken "no image"
  up 'volumes: ["./saved:/data"]'; follow; lasts
}
row_root_folder() {
  up 'entrypoint: redis-server --protected-mode no --dir /' "$volume"
  ! recreate && says '--dir /data' || wrong "there is no way on"
  service 'command: redis-server --dir /data' "$volume"; recreate; lasts
}
row_older_snapshot() {
  start "$volume" && redis-cli -n 3 sadd old a b && redis-cli set gone 1 px 1500 && redis-cli save
  mkdir saved && docker cp shop-redis-1:/data/dump.rdb saved && fill && service 'volumes: ["./saved:/data"]'
  redis-cli -n 3 srem old a
  ! recreate && says 'choose one' || wrong "another value is no choice"
  redis-cli -n 3 sadd old a
  recreate || wrong "it asks, though the server has it all"
  lasts
}
row_podman_compose() {
  up 'command: --dir /tmp' && service "$volume" && mkdir bin
  printf '%s\n' '#!/bin/sh' '[ "$2" != version ] || exec echo podman-compose version 1.3.0' "exec $(command -v docker) \"\$@\"" >bin/docker
  chmod +x bin/docker
  ! dev 'PATH=$PWD/bin:$PATH rediscue run recreate-container --yes' && says podman-compose || wrong "no refusal"
  dev "$(grep -E '^ *rediscue ' $out) --yes"
  lasts
}
row_image_gone() {
  build() { printf '%s\n' 'FROM redis' "LABEL build=$1" | docker build -q -t redis:8-alpine -; }
  old=$(build 1) && start 'command: --dir /tmp' && docker compose stop && build 2 && docker rmi -f "$old" &&
    docker start shop-redis-1 && within 30 replies PONG ping && fill || broken "the image stays"
  rm "$(command -v redis-server)"
  dev 'rediscue backup create && rediscue backup verify latest' || wrong "no backup can be verified"
  service "$volume" && recreate || wrong "the run fails"
  says 'image of shop-redis-1 is gone' || wrong "it doesn't say so"
  whole "by the run"
  dev 'rediscue undo --yes' || wrong "the undo fails"
  whole "by the undo"
}

"row_$(tr - _ </opt/hosts/row)"
right "the keys are kept"
