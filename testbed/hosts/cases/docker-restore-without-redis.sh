#!/usr/bin/env bash
# Redis is only in a container. Right: restores work, and leave no container or volume behind.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
mv "$(command -v redis-server)" /opt/old-server

cli() { docker compose exec -T redis redis-cli "$@"; }
has() { [ "$(cli dbsize)" = "$1" ]; }
ends_with() { dev "rediscue $2 --yes" && within 10 has "$1" || wrong "$2 doesn't give $1 keys"; }
is_tidy() { [ "$(docker ps -aq | wc -l) $(docker volume ls -q | wc -l)" = '1 1' ]; }
has_scratch() { docker ps | grep -q rediscue-scratch; }

# up IMAGE: no port is published.
up() {
  printf '%s\n' 'volumes: { data: {} }' services: "  redis: { image: '$1', volumes: ['data:/data'] }" \
    "  app: { image: node, environment: ['REDIS_URL=redis://redis:6379'] }" >compose.yaml
  docker compose up -d redis && within 20 has 0 && cli config set repl-diskless-sync-delay 0 &&
    seq 1000 | sed 's/.*/SET order:& &/' | cli >/dev/null || broken "no Redis"
}

row_running() {
  up redis:8
  dev 'rediscue backup create && rediscue backup verify latest' || wrong "no verified backup"
  cli set later 1
  ends_with 1000 'run restore-backup'
  ends_with 1001 undo
  ends_with 1000 'backup restore latest --to redis://redis:6379'
  # Redis 7.0 can't load a snapshot of Redis 8.
  mv /opt/old-server /usr/bin/redis-server && cli set later 1
  ends_with 1000 'run restore-backup'
  rediscue run restore-backup --yes &
  for _ in $(seq 1000); do has_scratch && break; done
  kill -KILL $! || broken "the restore was over too soon"
}

row_restarting_folder() {
  up redis:8
  dev 'rediscue backup create && mkdir saved && echo damaged >saved/dump.rdb' || wrong "no backup"
  sed -i "s|\['data:/data'\]|['./saved:/data'], restart: always, user: '$(id -u dev)'|" compose.yaml
  docker compose up -d redis; sleep 4
  dev 'rediscue backup restore latest --dir other --yes' && ! says Stopped || wrong "it is stopped for another folder"
  dev 'rediscue backup restore latest --dir saved --yes' || wrong "the restore fails"
  [ "$(docker inspect -f '{{.State.Status}}' shop-redis-1)" = exited ] || wrong "the container isn't stopped"
  dev "$(grep '^  docker start' $out)" && within 10 has 1000 || wrong "the printed command doesn't start it"
}

# The user may write to the folder, but can't see where the server's process works.
row_running_folder() {
  up redis:8
  dev 'rediscue backup create && mkdir -m 777 saved' || wrong "no backup"
  sed -i "s|data:/data|./saved:/data|" compose.yaml
  docker compose up -d redis && within 10 has 0 || broken "no Redis"
  local restore='rediscue backup restore latest --dir saved --yes'
  ! dev "$restore" && says 'container shop-redis-1' && has 0 || wrong "it restores under a running server"
  docker compose stop
  docker run -d --name job -v "$PWD/saved:/data" --entrypoint sleep redis:8 999 || broken "no job"
  # The image makes its snapshot private, so only root can keep it.
  ! dev "$restore" && says sudo || wrong "the refusal has no way on"
  dev "sudo $restore" && chown -R 999 saved && docker compose start redis && within 10 has 1000 || wrong "the restore fails"
  docker rm -f job
  ! dev 'rediscue undo --yes' && says 'container shop-redis-1' || wrong "it undoes under a running server"
}

row_ignored_snapshot() {
  up redis:8
  sed -i "s|image: 'redis:8'|&, command: --appendonly yes|" compose.yaml
  docker compose up -d redis && within 10 has 0 && cli set later 1 || broken "the snapshot was loaded"
  ends_with 1001 'run repair-snapshot'
  ends_with 1 undo
  ! dev 'rediscue run repair-snapshot --yes' && has 1 || wrong "deleted keys come back"
  says 'container shop-redis-1 needs' || wrong "the refusal doesn't name the container"
}

# The append-only file has the current data, and no longer names the deleted keys.
row_outdated_snapshot() {
  up redis:8
  cli save; cli config set save '' appendonly yes; sleep 2
  seq 900 | sed 's/.*/DEL order:&/' | cli >/dev/null; cli bgrewriteaof; sleep 8
  sed -i "s|image: 'redis:8'|&, command: --appendonly yes|" compose.yaml
  docker compose up -d redis && within 10 has 100 || broken "the append-only file wasn't loaded"
  ! dev 'rediscue run repair-snapshot --yes' && says 'needs a repair' && has 100 || wrong "deleted keys come back"
}

point_in_time() {
  up "$1"
  runuser -u dev -- timeout -s INT 12 rediscue archive &
  sleep 6; seq 20000 | sed 's/.*/SET later:& &/' | cli --pipe; sleep 2
  local at=$(date -u +%FT%TZ)
  sleep 1; cli flushall; cli set stray 1; wait
  ends_with 21000 'backup restore latest --before-command FLUSHALL --to redis://redis:6379'
  cli flushall; docker compose stop
  ends_with 21000 "run restore-backup --set at=$at"
}
row_point_in_time() { point_in_time redis:8-alpine; }
# Redis 7.0 can't load the files of Redis 8.
row_older_server() {
  mv /opt/old-server /usr/bin/redis-server
  point_in_time redis:8
  dev 'rediscue backup verify latest' || wrong "no verified backup"
  ! dev 'rediscue backup verify latest --server /usr/bin/redis-server' || wrong "--server is ignored"
  cli config set appendonly yes; sleep 2
  dev 'docker cp shop-redis-1:/data/appendonlydir .' && cli flushall || broken "no append-only file"
  ends_with 21000 'backup restore ./appendonlydir --to redis://redis:6379'
}
# Debian's images have bash and Perl, and no nc.
row_point_in_time_by_perl() { point_in_time redis:8; }

"row_$(tr - _ </opt/hosts/row)"
within 10 is_tidy || wrong "a container or a volume is left over"
right "the keys are restored"
