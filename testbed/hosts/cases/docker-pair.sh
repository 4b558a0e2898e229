#!/usr/bin/env bash
# Two containers whose replica calls its primary by name. Right: a failover and its undo keep all keys, and the roles
# last through a restart in which the two swap their addresses. A frozen primary is found behind its published port.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

row_by_primary() { port=7001 successor=localhost:7002; }
row_by_replica() { port=7002 successor=second; }
row_with_third() { row_by_primary; third=third; }
row_user_on_primary() { row_by_primary; user=app; }
row_file_fails() {
  mode=ro; pair first; promote
  chmod 444 /srv/second/redis.conf
  ! dev 'rediscue undo --yes' || wrong "the undo claims to last"
  docker restart first second; within 30 copies 7001 second || wrong "only one role is saved"
  grep -qx 'replicaof first 6379' .rediscue/runs/*/before-role-* || wrong "the old file isn't kept"
  right "a restart leaves one primary"
}
row_by_address() {
  mode=ro; pair 172.30.0.2; promote
  says 'may get another' || wrong "nothing warns of the address"
  dev 'rediscue undo --yes' && says 'may get another' || wrong "the undo doesn't warn of the address"
  right "it warns of the address"
}
# killed COMMAND: it gets SIGKILL when it has written the first of the two files. Then both servers restart, unless
# $restart is `no`.
killed() {
  cat >/tmp/kill.cjs <<'END'
const fs = require('node:fs'), { fsyncSync } = fs;
fs.fsyncSync = (file) => {
  fsyncSync(file);
  if (fs.readlinkSync(`/proc/self/fd/${file}`).startsWith('/srv/')) process.kill(process.pid, 'SIGKILL');
};
require('node:module').syncBuiltinESMExports();
END
  ! dev "NODE_OPTIONS='-r /tmp/kill.cjs' rediscue $* --yes" || broken "it isn't killed"
  [ "${restart:-}" != no ] || return 0
  docker restart first second && within 30 cli 7001 ping && within 30 cli 7002 ping || broken "no restart"
  [ "$( (cli 7001 role; cli 7002 role) | grep -c ^master)" != 2 ] || wrong "a restart leaves two primaries"
}
# repairs COMMAND PORT HOST: the server on that port copies that host, also after a restart.
repairs() {
  dev "rediscue $1 --yes" && within 30 copies $2 $3 || wrong "$1 doesn't repair the roles"
  docker restart first second; within 30 copies $2 $3 || wrong "the roles of $1 don't last"
}
row_killed() {
  mode=ro; pair first; killed run promote-replica; repairs 'run resume promote-replica-1' 7001 second
  killed undo; repairs undo 7002 first
  right "a kill between the two files is repaired"
}
row_killed_and_undone() {
  mode=ro; pair first; killed run promote-replica; repairs undo 7002 first
  right "a kill between the two files is undone"
}
# It gets SIGKILL when FAILOVER is over and the clients are let go. Only the old primary restarts.
row_killed_after_failover() {
  mode=ro; pair first
  cat >/tmp/kill.cjs <<'END'
const { prototype } = require('node:net').Socket, { write } = prototype;
prototype.write = function (data, ...rest) {
  if (String(data).includes('UNPAUSE')) process.kill(process.pid, 'SIGKILL');
  return write.call(this, data, ...rest);
};
END
  ! dev "NODE_OPTIONS='-r /tmp/kill.cjs' rediscue run promote-replica --yes" || broken "it isn't killed"
  docker restart first && within 30 cli 7001 ping || broken "no restart"
  [ "$( (cli 7001 role; cli 7002 role) | grep -c ^master)" = 1 ] || wrong "a restart leaves two primaries, or none"
  repairs 'run resume promote-replica-1' 7001 second
  right "a kill right after FAILOVER leaves one primary"
}
# Without a restart, the undo has only a file to repair.
row_killed_before_failover() {
  mode=ro; pair first; restart=no killed run promote-replica
  repairs undo 7002 first
  right "a kill right before FAILOVER is undone"
}
row_aborted() {
  mode=ro; pair first; cli 7001 config set masterauth wrong
  ! dev 'rediscue run promote-replica --yes' || broken "it fails over"
  ! grep replicaof /srv/first/redis.conf || wrong "the primary would restart as a replica"
  right "a failover that is aborted leaves the files alone"
}
third="" user="" mode=rw port=7001

start() {
  printf '%s\n' 'requirepass of-both' 'masterauth of-both' 'repl-diskless-sync-delay 0' "${3:-}" |
    install -Dm 666 /dev/stdin /srv/$1/redis.conf && chown 999 /srv/$1 &&
    docker run -d --name $1 --network shop --dns-opt timeout:1 --dns-opt attempts:1 -p 127.0.0.1:$2:6379 \
      -v /srv/$1:/etc/redis:$mode redis /etc/redis/redis.conf
}
cli() { REDISCLI_AUTH=of-both redis-cli -p "$@"; }
copies() { cli $1 role | xargs | grep -q "^slave $2 6379 connected" && [ "$(cli $1 dbsize)" = 500 ]; }

# pair HOST: what the replica calls its primary.
pair() {
  docker network create --subnet 172.30.0.0/24 shop && start first 7001 && start second 7002 "replicaof $1 6379" &&
    within 30 cli 7001 ping && seq -f 'SET order:%g paid' 500 | cli 7001 >/dev/null && within 30 copies 7002 $1 ||
    broken "no pair"
  dev "echo REDIS_URL=redis://:of-both@localhost:$port >.env"
}
promote() { dev 'rediscue run promote-replica --yes' || wrong "no failover"; }

"row_$(tr - _ </opt/hosts/row)"
pair first
[ -z "$third" ] || {
  start third 7003 'replicaof first 6379' && within 30 copies 7003 first && docker network create other &&
    docker network connect other first && docker network connect other second
} || broken "no third server"
if [ -n "$user" ]; then
  cli 7001 acl setuser $user on '>of-the-app' allkeys allchannels +@all
  ! dev "rediscue failover $successor --target redis://$user:of-the-app@localhost:7001 --yes" &&
    says "doesn't replicate users" || wrong "the refusal has no reason"
  right "the missing user is named"
fi

dev "rediscue run promote-replica --set to=$successor --yes" && within 10 copies 7001 second ||
  wrong "no failover"
dev 'rediscue undo --yes' && within 10 copies 7002 first || wrong "no undo"
dev "rediscue run promote-replica ${third:+--set to=second} --yes" || wrong "no second failover"
docker stop first second $third && docker start $third second first
within 30 copies 7001 second || wrong "the roles don't last"
dev 'rediscue undo --yes' && within 10 copies 7002 first || wrong "no undo after the restart"
[ -z "$third" ] || within 10 copies 7003 first || wrong "the third server is lost"

kill -STOP "$(docker inspect -f '{{.State.Pid}}' first)"
dev 'echo REDIS_URL=redis://:of-both@localhost:7001 >.env && rediscue diagnose --budget 40s'
paste_fix
REDISCLI_AUTH=of-both replies PONG -p 7001 ping || wrong "it stays frozen"
right "the roles last"
