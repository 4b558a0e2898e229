#!/usr/bin/env bash
# A replica's compose service has `--replicaof`. Right: a promotion lasts through a restart and through new containers.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

row_planned() {
  pair 7001
  promote
  docker compose restart && within 30 copies 7001 || wrong "the roles don't last through a restart"
  docker compose down && docker compose up -d && within 30 copies 7001 || wrong "the roles don't last in new containers"
  finish 'rediscue undo promote-replica-1 --yes'
  docker compose restart && within 30 copies 7002 || wrong "the undo doesn't last"
  right "the roles last"
}
row_undone() {
  pair 7001; cp compose.yaml /tmp
  dev 'rediscue run promote-replica --yes'
  finish 'rediscue undo --yes'
  diff /tmp/compose.yaml compose.yaml || wrong "the undo leaves another compose file"
  docker compose restart && within 30 copies 7002 || wrong "the undo doesn't last"
  right "the undo lasts"
}
row_dead_primary() { pair 7002; emergency; }
row_typed_url() { pair 7001; emergency --target redis://localhost:7002; }
emergency() {
  docker compose kill first
  promote --set fenced=yes "$@"
  ! grep replicaof compose.yaml || wrong "a new container would be a replica"
  replies OK -p 7002 set order:1 sent && docker compose restart second && within 30 replies master -p 7002 role &&
    replies sent -p 7002 get order:1 || wrong "it copies the dead primary again"
  right "the promotion lasts"
}

copies() { redis-cli -p $1 role | xargs | grep -q "^slave .* connected" && [ "$(redis-cli -p $1 dbsize)" = 500 ]; }
# pair PORT: of the server that the app uses.
pair() {
  dev "echo REDIS_URL=redis://localhost:$1 >.env; cat >compose.yaml" <<'END'
services:
  first:
    image: redis
    dns_opt: ["timeout:1", "attempts:1"]
    ports: ["127.0.0.1:7001:6379"]
    volumes: ["first:/data"]
  second:
    image: redis
    command: redis-server --appendonly yes --replicaof first 6379
    dns_opt: ["timeout:1", "attempts:1"]
    ports: ["127.0.0.1:7002:6379"]
    volumes: ["second:/data"]
volumes:
  first:
  second:
END
  docker compose up -d && within 30 replies PONG -p 7001 ping &&
    seq -f 'SET order:%g paid' 500 | redis-cli -p 7001 >/dev/null && within 30 copies 7002 || broken "no pair"
}
# finish COMMAND: runs it, and then the commands that it prints with exit code 1.
finish() {
  dev "$1"
  case $? in 0) return ;; 1) ;; *) wrong "$1 is refused" ;; esac
  local command commands
  commands=$(tr -s ' \n' ' ' <$out | grep -o 'rediscue run recreate-container[^`]*' | awk '!seen[$0]++')
  [ -n "$commands" ] || wrong "$1 names no next step"
  while read -r command; do dev "$command --yes" </dev/null || wrong "$command fails"; done <<<"$commands"
}
promote() { finish "rediscue run promote-replica $* --yes"; }

"row_$(tr - _ </opt/hosts/row)"
