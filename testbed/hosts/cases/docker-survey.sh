#!/usr/bin/env bash
# No URL leads to the Redis that matters. Right: it is found by what runs, as a user and with sudo. It gets no write,
# and no password but its own.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
secret=kq83hvTz01mmXa7p

up() { chown -R dev: . && docker compose up -d || broken "it doesn't start"; }
inside() { timeout 20 docker compose exec -T "$1" redis-cli "${@:2}" 2>&1; }
answers() { [[ $(inside "${@:2}") == *"$1"* ]]; }

# reports EXIT-CODE PATTERN: with sudo, with the containers out of sight as on a Mac, and as the user.
reports() {
  local call
  for call in sudo 'sudo unshare --net --pid --fork --mount-proc sh -c "ip link set lo up; runuser -u dev -- \$0 \$1"' ''; do
    [[ $call != *unshare* || -z ${needs_host:-} ]] || continue
    dev "$call rediscue diagnose"
    [ $? = "$1" ] && says "$2" || wrong "'${call:0:12}' doesn't exit with $1 and say: $2"
    ! says "$secret|have no Redis yet" || wrong "it shows the password, or advises a second Redis"
  done
}
lists() {
  dev 'rediscue diagnose --json >report.json'
  jq -e "any((.report // .).running.servers[]; $1)" report.json | grep -q true ||
    wrong "no server with $1 in $(jq -c '(.report // .) | [.running, .targets]' report.json)"
  ! grep -q $secret report.json || wrong "the JSON has the password"
}

row_crashed_with_socket() {
  cat >compose.yaml <<'END'
services:
  app:
    image: node
    command: sleep 999
    volumes: ["run:/run/redis"]
  redis:
    image: redis:8-alpine
    restart: always
    command: sh -c "chmod 777 /run/redis && exec redis-server --port 0 --unixsocket /run/redis/redis.sock --unixsocketprem 777"
    volumes: ["run:/run/redis", "data:/data"]
volumes: { run: {}, data: {} }
END
  up && sleep 4
  reports 1 'unixsocketprem'
  lists '.name == "shop-redis-1" and .state == "crashed" and .isOfProject'
  install -d -o dev ../other && cd ../other
  reports 1 'unixsocketprem.*cd /home/dev/shop'
  echo {} >package.json
  reports 2 'no-target'
  cd ../shop && sed -i s/socketprem/socketperm/ compose.yaml && up
  within 20 answers PONG redis -s /run/redis/redis.sock ping || broken "the repair fails"
  reports 0 '(✔|Redis works, but no app).*shop-redis-1'
}

row_unknown_image() {
  printf '%s\n' 'dir /var/lib/redis' 'save 900 1' "requirepass $secret" >/tmp/redis.conf
  docker run --name draft --entrypoint mkdir redis:7 -p /var/lib/redis && docker cp /tmp/redis.conf draft:/etc/ &&
    docker commit -c 'ENTRYPOINT ["env"]' -c 'CMD ["redis-server", "/etc/redis.conf"]' draft vendor/store-photon &&
    docker rm draft || broken "no image"
  cat >compose.yaml <<'END'
services:
  core:
    image: node
    command: sleep 999
    init: true
  redis:
    image: vendor/store-photon
    volumes: ["./data/redis:/data"]
END
  up && within 20 answers OK redis -a $secret mset order:1 paid || broken "no Redis"
  REDIS_PASSWORD=of-another-server reports 1 '/var/lib/redis is not on a volume'
  inside redis -a $secret info everything | grep -E 'cmdstat_(set|del):|WRONGPASS' && wrong "it got a write or a password"
  paste_fix || wrong "the fix fails"
  docker compose down && docker compose up -d
  within 20 answers paid redis -a $secret get order:1 || wrong "the key is lost"
  reports 0 '(✔|Redis works, but no app)'
  dev 'rediscue keys delete "*" --yes' && wrong "keys are deleted on a server that nobody named"
  dev 'rediscue run restart-container --yes' && wrong "a server that nobody named is restarted"
}

row_inside_the_app() {
  echo 'REDIS_URL=redis://127.0.0.1:6379' >.env
  echo '{ "dependencies": { "ioredis": "5" } }' >package.json
  echo "new (require('ioredis'))(process.env.REDIS_URL);" >main.js
  printf '%s\n' 'bind 127.0.0.1' 'maxmemory 4mb' 'daemonize yes' >/tmp/redis.conf
  printf '%s\n' 'redis-server /etc/redis.conf' 'mkfifo /tmp/requests' 'exec cat /tmp/requests' >/tmp/start.sh
  docker create --name draft --entrypoint sh redis:7 /start.sh && docker cp /tmp/redis.conf draft:/etc/ &&
    docker cp /tmp/start.sh draft:/ && docker commit draft vendor/all-in-one && docker rm draft &&
    docker run -d --name store -v "$PWD:/var/www" vendor/all-in-one && within 20 docker exec store redis-cli ping ||
    broken "no container"
  reports 0 "(✔|Redis works, but (no app|none of its clients)).*app's container store"
  echo 'REDIS_URL=rediss://127.0.0.1:6379' >.env
  dev 'rediscue diagnose' && wrong "the app's TLS isn't tried"
  echo 'REDIS_URL=redis://127.0.0.1:6379/20' >.env
  dev 'rediscue diagnose' && wrong "the app's database isn't tried"
  echo 'REDIS_URL=redis://127.0.0.1:6379' >.env
  seq 600 | sed 's/.*/SETRANGE cache:page:& 10000 x/' | docker exec -i store redis-cli | grep -c OOM || broken "not full"
  docker exec store redis-cli config set maxmemory 3mb
  reports 1 "container store.*(full|maxmemory)"
  systemctl start redis-server
  needs_host=yes reports 1 "container store.*(full|maxmemory)"
  docker exec store redis-cli info commandstats | grep cmdstat_set: && wrong "it got a write"
  paste_fix
  [ "$(docker exec store redis-cli set order:1 paid)" = OK ] || wrong "it is still full"
  ! replies 'cmdstat_config|set' info commandstats || wrong "the fix went to the machine's Redis"
  systemctl stop redis-server && docker exec store redis-cli flushall
  echo "requirepass $secret" >>/tmp/redis.conf && docker cp /tmp/redis.conf store:/etc/ &&
    docker exec store redis-cli config set maxmemory 4mb requirepass $secret || broken "no password"
  reports 1 'needs a password.*\.env'
  echo "REDIS_URL=redis://:$secret@127.0.0.1:6379" >.env
  reports 0 "(✔|Redis works, but (no app|none of its clients)).*app's container store"
  docker exec store sh -c 'echo "bind 127.0.0.1" >/etc/redis.conf' && echo 'REDIS_URL=redis://127.0.0.1:6379' >.env
  reports 1 'needs a password.*\.env'
}

row_beside_a_job() {
  cat >compose.yaml <<END
services:
  app: { image: node, command: sleep 999, init: true }
  redis:
    image: redis
    command: redis-server --requirepass $secret
    volumes: ["data:/data"]
  seed: { image: redis, command: sh -c "cat /seed.txt" }
  wait: { image: redis, command: redis-cli -h redis-server ping }
volumes: { data: {} }
END
  up && within 20 answers NOAUTH redis ping || broken "no Redis"
  reports 0 '(✔|Redis works, but no app)'
  lists '.name == "shop-redis-1"'
  [ "$(jq '.running.servers | map(select(.isOfProject)) | length' report.json)" = 1 ] || wrong "a job counts as a server"
  dev_seconds=30 dev 'rediscue diagnose redis://redis:6379'
  [ $? -le 1 ] || wrong "a typed name without the password gets no report"
}

row_two_on_one_port() {
  sed -i 's/^bind .*/bind ::1/' $conf && systemctl start redis-server || broken "no Redis on the host"
  echo "REDIS_URL=redis://:$secret@localhost:6379" >.env
  cat >compose.yaml <<END
services:
  redis:
    image: redis
    command: redis-server --requirepass $secret
    ports: ["127.0.0.1:6379:6379"]
END
  up && within 20 replies NOAUTH ping || broken "no container"
  lists '.name == "redis-server.service" and .checkedAt == ["localhost:6379"]'
  lists '.name == "shop-redis-1" and .checkedAt == []'
  needs_host=yes reports 1 'Two servers.*redis-server.service.*shop-redis-1'
  paste_fix
  needs_host=yes reports 0 '(✔|Redis works, but no app)'
  dev 'rediscue diagnose -v'
  says 'shop-redis-1: running; in this project.*checked as 127.0.0.1:6379' || wrong "-v doesn't list it"
}

row_of_a_stranger() {
  docker run -d --name cache -p 127.0.0.1:6390:6379 redis --requirepass $secret
  docker run --name client redis redis-cli -p 1 ping
  within 20 replies NOAUTH -p 6390 ping || broken "no container"
  REDIS_PASSWORD=of-another-server needs_host=yes reports 2 'Found on this machine: the container cache'
  REDIS_PASSWORD=of-another-server dev "sleep 1 | script -qec 'rediscue keys' /dev/null" && ! says "Y/n|$secret" ||
    wrong "keys doesn't take it with its own password"
  lists '.name == "cache" and (.isOfProject | not)'
  redis-cli -p 6390 -a $secret config set maxmemory 1
  needs_host=yes reports 1 'container cache.*maxmemory'
  echo {} >package.json
  needs_host=yes reports 2 'container cache.*maxmemory'
  redis-cli -p 6390 -a $secret info everything | grep -E 'cmdstat_set:|WRONGPASS' && wrong "it got a write or a password"
}

row_name_of_another() {
  echo {} >package.json && mkdir data && echo '127.0.0.1 redis' >>/etc/hosts && systemctl start redis-server &&
    docker run -d --name redis -v "$PWD/data:/data" redis --maxmemory 1 && within 20 docker exec redis redis-cli ping ||
    broken "no servers"
  needs_host=yes reports 1 'container redis.*memory is full'
  paste_fix
  [ "$(docker exec redis redis-cli set order:1 paid)" = OK ] || wrong "it is still full"
  ! replies 'cmdstat_config|set' info commandstats || wrong "the fix went to the machine's Redis"
  docker stop redis
  needs_host=yes reports 1 'container redis.*is not running'
}

row_one_service_twice() {
  docker create --name draft redis && docker commit draft vendor/store && docker rm draft && mkdir .git a b ||
    broken "no image"
  for part in a b; do
    echo 'services: { store: { image: vendor/store, volumes: ["./data:/data"] } }' >$part/compose.yaml
    (cd $part && up) || exit
  done
  within 20 docker exec b-store-1 redis-cli config set maxmemory 1 || broken "no Redis"
  reports 1 'b-store-1:6379.*memory is full'
  paste_fix
  needs_host=yes reports 0 'Redis works, but no app is connected to it'
}

row_one_known_service_twice() {
  mkdir .git a b
  for part in a b; do
    echo 'services: { app: { image: node, command: sleep 999 }, redis: { image: redis, volumes: ["./data:/data"] } }' >$part/compose.yaml
    (cd $part && up) || exit
  done
  within 20 docker exec b-redis-1 redis-cli config set maxmemory 1 || broken "no Redis"
  reports 1 'b-redis-1:6379.*memory is full'
}

row_unpublished_strangers() {
  docker run -d --name cache redis --maxmemory 1 && within 20 docker exec cache redis-cli ping || broken "no container"
  reports 1 'container cache.*memory is full'
  paste_fix
  [ "$(docker exec cache redis-cli set order:1 paid)" = OK ] || wrong "it is still full"
  docker commit cache vendor/all-in-one && docker rm -f cache &&
    docker run -d --name store --entrypoint sh vendor/all-in-one \
      -c 'redis-server --protected-mode yes --daemonize yes; mkfifo /tmp/requests; cat /tmp/requests' &&
    within 20 docker exec store redis-cli ping || broken "no app"
  reports 2 'container store: it only accepts local clients'
}

row_without_redis() {
  local_project
  printf '%s\n' services: '  postgres:' '    image: postgres' '    command: sleep 999' >compose.yaml
  docker tag node postgres && rm -r /lib/systemd/system/redis-server*.service /etc/init.d/redis-server /etc/redis &&
    systemctl daemon-reload && up
  needs_host=yes reports 1 'no Redis yet. Add the service'
  tr -s ' \n' ' ' <$out | sed -E 's/.*service `([^`]*)`.*/  \1\n/' >>compose.yaml
  paste_fix
  within 20 replies PONG ping || wrong "the advice starts no Redis"
}

"row_$(tr - _ </opt/hosts/row)"
right "the server is found"
