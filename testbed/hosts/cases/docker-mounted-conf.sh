#!/usr/bin/env bash
# `docker run` mounts a redis.conf that the server can't rewrite. Later, a second container has the same file.
# Right: a setting is saved on the host, can be undone, and outlives the container. A shared file stays.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
file=/home/dev/redis.conf
local_project && dev "printf 'save \"\"\nhz 10\nprotected-mode no' >$file" && cp $file /tmp/before
start() {
  docker run -d --name cache -p 127.0.0.1:6379:6379 -v cache:/data -v $file:/etc/redis.conf:ro redis:8 \
    redis-server /etc/redis.conf "$@" && within 10 replies PONG ping
}
start && replies OK set order paid || broken "it doesn't start"

dev 'rediscue config apply hz=20 timeout=300 "save=" --yes' || wrong "the change isn't saved"
dev "$(grep -o 'rediscue undo.*' $out) --yes" && cmp $file /tmp/before || wrong "the undo leaves the file changed"

dev 'rediscue config apply appendonly=yes "save=900 1 60 50" --yes' || wrong "persistence isn't saved"
echo '# was: appendonly no' >>$file && dev "$(grep -o 'rediscue undo.*' $out) --yes"
replies yes config get appendonly || wrong "the undo leaves a file that would load old data"

cp /tmp/before $file
dev 'rediscue config apply save= hz=20 --yes' || wrong "the change isn't saved"
docker rm -f cache && start && replies paid get order && replies 20 config get hz || wrong "a new container loses it"

docker rm -f cache && start --appendonly yes || broken "it doesn't start"
dev 'rediscue config apply "save=900 1" --yes' || wrong "an argument that agrees is in the way"
replies OK config set appendonly no && dev 'rediscue config apply "save=60 1" --yes'
says 'sets appendonly' || wrong "an argument that would undo the other half isn't named"
docker rm -f cache && start || broken "it doesn't start"

cp /tmp/before $file && docker create -v $file:/etc/redis.conf:ro redis:8 redis-server /etc/redis.conf
for sudo in '' sudo; do
  replies OK config set appendonly no && dev "$sudo rediscue config apply appendonly=yes --yes"
  cmp $file /tmp/before || wrong "the other server would start with an empty append-only file"
  says 'loses all keys' || wrong "nothing warns of the restart"
done
right "a mounted file keeps the settings"
