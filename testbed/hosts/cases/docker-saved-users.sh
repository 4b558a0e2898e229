#!/usr/bin/env bash
# Users stand in a mounted redis.conf, which CONFIG REWRITE would spoil. Later, a second container has it.
# Right: new rights are saved on the host, can be undone, and outlive a restart. A shared file stays.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
secret=kq83hvTz01mmXa7p
user="user worker on >$secret ~* +@all"
local_project && dev "mkdir conf && printf '%s\n' 'protected-mode no' '$user' 'hz 10' >conf/redis.conf"
# start MOUNT
start() {
  docker rm -f cache
  docker run -d --name cache -p 127.0.0.1:6379:6379 -v "$PWD/$1" redis:8 redis-server /conf/redis.conf &&
    within 10 replies PONG ping || broken "it doesn't start"
}
restart() { docker restart cache && within 10 replies PONG ping || wrong "it doesn't start again"; }
apply() { dev "rediscue acl apply worker $1 --yes"; }
worker_gets() { replies "$1" --user worker --pass $secret "${@:2}"; }

start conf/redis.conf:/conf/redis.conf:ro
apply -keys || wrong "the rights aren't saved"
restart && worker_gets NOPERM keys a || wrong "a restart undoes them"
grep -q ">$secret" conf/redis.conf || wrong "a rotation wouldn't find the password in the file"
dev 'rediscue undo --yes' && restart && ! worker_gets NOPERM keys a || wrong "the undo isn't saved"

chown root conf/redis.conf && apply -echo
[ $? = 1 ] && says 'conf/redis.conf.*-echo' && worker_gets NOPERM echo a || wrong "no way on without write permission"

chown dev conf/redis.conf && cp conf/redis.conf /tmp/before && start conf:/conf
dev 'rediscue acl apply reports on +get --yes' && grep -q '^user reports' conf/redis.conf || wrong "no new user"
dev 'rediscue undo --yes' && cmp conf/redis.conf /tmp/before || wrong "the undo leaves the new user"

docker create --name queue -v "$PWD/conf:/conf" redis:8 redis-server /conf/redis.conf
apply -keys
[ $? = 1 ] && cmp conf/redis.conf /tmp/before || wrong "the other server would get these rights"
dev 'rediscue acl rotate worker --reconnect --yes'
says 'First start queue with a copy' || wrong "the advice would change the other server's password"
docker rm queue && sed -i "s/$secret/$(cat .rediscue/runs/*/password-worker)/" conf/redis.conf
dev "$(grep -o 'rediscue acl rotate.*' $out) --yes" || wrong "the way on fails"
secret=$(cat .rediscue/runs/*/password-worker)
restart && worker_gets worker acl whoami || wrong "a restart undoes the new password"
right "users are saved where the next start reads them"
