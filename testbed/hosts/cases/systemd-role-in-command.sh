#!/usr/bin/env bash
# A replica's unit has `--replicaof`. Right: a promotion lasts through a crash and a restart, and so does its undo.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

row_with_files() { has_file=yes; planned; }
row_without_files() { planned; }
row_dead_primary() {
  pair
  dev "echo REDIS_URL=redis://127.0.0.1:7002 >.env"
  systemctl stop first
  dev 'sudo rediscue run promote-replica --set fenced=yes --yes' || wrong "no promotion"
  replies OK -p 7002 set order:1 sent && replies OK -p 7002 save && crash second 7002
  replies master -p 7002 role && replies sent -p 7002 get order:1 || wrong "it copies the dead primary again"
  right "the promotion lasts"
}

# start NAME PORT OPTIONS …
start() {
  mkdir /srv/$1 && echo 'hz 10' >/srv/$1/redis.conf
  printf '%s\n' '[Service]' Restart=always "WorkingDirectory=/srv/$1" \
    "ExecStart=/usr/bin/redis-server ${has_file:+/srv/$1/redis.conf} ${*:3} --port $2 --repl-diskless-sync-delay 0" \
    >/etc/systemd/system/$1.service
  systemctl start $1 && within 30 replies PONG -p $2 ping
}
copies() {
  redis-cli -p $1 role | xargs | grep -q "^slave 127.0.0.1 $2 connected" && [ "$(redis-cli -p $1 dbsize)" = 500 ]
}
crash() { systemctl kill -s KILL $1; sleep 1; within 30 replies PONG -p $2 ping || wrong "$1 doesn't start"; }
pair() {
  start first 7001 && start second 7002 --replicaof 127.0.0.1 7001 &&
    seq -f 'SET order:%g paid' 500 | redis-cli -p 7001 >/dev/null && within 30 copies 7002 7001 || broken "no pair"
  dev 'echo REDIS_URL=redis://127.0.0.1:7001 >.env'
}
planned() {
  pair; cat /etc/systemd/system/{first,second}.service >/tmp/units
  dev 'sudo rediscue run promote-replica --yes' || wrong "no failover"
  dev 'sudo rediscue undo --yes' && within 30 copies 7002 7001 || wrong "no undo"
  cat /etc/systemd/system/{first,second}.service | diff /tmp/units - || wrong "the undo leaves other units"
  dev 'sudo rediscue run promote-replica --yes' || wrong "no second failover"
  replies OK -p 7002 save && crash second 7002 && crash first 7001
  within 30 copies 7001 7002 || wrong "the roles don't last"
  dev 'sudo rediscue undo --yes' && systemctl restart first second && within 30 copies 7002 7001 ||
    wrong "the undo after a restart doesn't last"
  right "the roles last"
}

"row_$(tr - _ </opt/hosts/row)"
