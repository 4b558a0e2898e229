#!/usr/bin/env bash
# Everyday troubles of a compose project, one for each row. Right: after the steps of the first report, the app writes,
# and the keys that could be kept are there, also after `down` and `up`.
. "$(dirname "$0")/lib.sh" && on docker && . "$(dirname "$0")/everyday-lib.sh" || exit 2

# A row changes the healthy project below, starts it, and waits for the trouble.
redis=('volumes:' '  - data:/data') app=() settings=('REDIS_URL: redis://redis:6379') rest=('volumes:' '  data:')
service=redis image=shop-app password="" redis_folder=.

row_localhost_in_container() {
  printf '%s\n' REDIS_HOST=localhost REDIS_PORT=6379 >.env
  settings=() app=('env_file: .env')
  start && fails ECONNREFUSED
}
row_service_has_another_name() {
  service=immich_redis image=ghcr.io/immich-app/immich-server:release settings=('TZ: UTC')
  start && fails getaddrinfo
}
row_port_not_published() {
  echo REDIS_URL=redis://localhost:6379 >.env
  image=""
  if_asked 'add .ports: ."127.0.0.1:6379:6379"' "sed -i '2a\\    ports: [127.0.0.1:6379:6379]' compose.yaml"
  app_log() { timeout 1.5 node --env-file .env /opt/app/main.js 2>&1; }
  start && fails ECONNREFUSED
}
row_different_networks() {
  redis+=('networks:' '  - backend') rest+=('networks:' '  backend:')
  start && fails getaddrinfo
}
row_different_projects() {
  if_asked 'networks: .default, cache_default.*external: true' \
    "printf '%s\n' '    networks: [default, cache_default]' 'networks: { cache_default: { external: true } }' \
      >>compose.yaml"
  mkdir ../cache && (cd ../cache && image="" start) && redis_folder=../cache && make_app &&
    { echo services: && app_service | grep -v depends_on; } | install -o dev -m 644 /dev/stdin compose.yaml &&
    docker compose up -d && fails getaddrinfo
}
row_port_in_use() {
  redis+=('ports:' '  - "127.0.0.1:6379:6379"')
  start && docker compose down && systemctl enable --now redis-server && ! docker compose up -d
}
row_password_missing() { require_password; start && fails NOAUTH; }
row_password_wrong() {
  require_password
  settings=('REDIS_HOST: redis' 'REDIS_PASSWORD: w7Rt20bnQx55LmPa')
  start && fails WRONGPASS
}
row_password_not_on_server() {
  settings=('REDIS_HOST: redis' 'REDIS_PASSWORD: ${REDIS_PASSWORD}') password=kq83hvTz01mmXa7p
  echo REDIS_PASSWORD=$password >.env
  start && fails 'without any password'
}
row_folder_of_root() {
  redis=('user: "1001"' 'volumes:' '  - ./data/redis:/data') rest=()
  start && inside bgsave && fails MISCONF
}
row_no_volume() { redis=() rest=(); start; }
row_volume_elsewhere() { redis=('volumes:' '  - data:/var/lib/redis'); start; }
row_damaged_aof() {
  redis+=('command: redis-server --appendonly yes' 'restart: unless-stopped')
  start && damage 'head -c 600 /dev/zero >>appendonlydir/appendonly.aof.1.incr.aof' 'Bad file format'
}
row_damaged_snapshot() {
  # The file ends in the name of the 701st key.
  start && keys=700 &&
    damage 'truncate -s $(grep -abo order: dump.rdb | sed -n "701s/:.*//p") dump.rdb' 'Unexpected EOF'
}
row_snapshot_too_new() {
  if_asked 'Redis 8[.0-9]* or newer.*compose.yaml, line 3' 'sed -i 3s/redis:7.0/redis:8/ compose.yaml'
  start && make_old_redis && sed -i 3s/redis/redis:7.0/ compose.yaml && docker compose up -d &&
    within 30 redis_logs "Can't handle RDB format"
}
row_replica_of_stranger() {
  redis+=('ports:' '  - "6379:6379"')
  if_asked 'break-in.*127.0.0.1:6379:6379' 'sed -i s/6379:6379/127.0.0.1:6379:6379/ compose.yaml'
  # The guest itself plays the stranger's machine.
  ip address add 203.0.113.9/32 dev lo && start && inside replicaof 203.0.113.9 8886 && fails READONLY
}
row_mac_folder_of_root() { row_folder_of_root && as_on_mac; }
row_mac_no_volume() { row_no_volume && as_on_mac; }
row_mac_damaged_aof() { row_damaged_aof && as_on_mac; }
row_mac_damaged_snapshot() { row_damaged_snapshot && as_on_mac; }

require_password() {
  password=kq83hvTz01mmXa7p redis+=('command: redis-server --requirepass ${REDIS_PASSWORD}')
  echo REDIS_PASSWORD=$password >.env
}

# damage COMMAND COMPLAINT: runs the command in the volume of the stopped server.
damage() {
  docker compose stop && (cd "$(docker volume inspect -f '{{.Mountpoint}}' shop_data)" && bash -c "$1") &&
    docker compose up -d && within 30 redis_logs "$2"
}
redis_logs() { docker compose logs $service | grep -q "$1"; }

# The image redis:7.0 has Debian's server.
make_old_redis() {
  docker create --name draft redis && docker cp -L /usr/bin/redis-server draft:/usr/local/bin/redis-server &&
    ldd /usr/bin/redis-server | grep -oE '/lib\S+' | tar -chT - | docker cp - draft:/ &&
    docker commit draft redis:7.0 && docker rm draft
}

# Docker Desktop has its engine in a virtual machine. Not even root reaches its folder, processes or addresses.
as_on_mac() {
  dev_prefix=(unshare --net --pid --fork --kill-child --mount-proc
    sh -c 'ip link set lo up && mount -t tmpfs none /var/lib && "$@"' -)
  rm /usr/bin/redis-* && dev 'sudo test ! -e /var/lib/docker'
}

start() {
  make_app && compose_file >compose.yaml && chown -R dev: . && docker compose up -d && within 30 inside ping &&
    inside eval "$fill_orders" 0 &&
    [ "$(count_keys)" = $keys ]
}

compose_file() {
  printf '%s\n' services: "  $service:"
  printf '    %s\n' 'image: redis' "${redis[@]}"
  [ -z "$image" ] || app_service
  printf '%s\n' "${rest[@]}"
}
app_service() {
  echo '  app:'
  printf '    %s\n' "image: $image" "depends_on: [$service]" "${app[@]}" ${settings:+environment:} "${settings[@]/#/  }"
}

app_log() { docker compose logs --since 2s app; }
app_says() { app_log | tail -n 1 | grep -q "$1"; }
app_writes() { app_says 'saved$'; }
fails() { within 30 app_says "$1"; }
inside() {
  timeout 20 env -C $redis_folder docker compose exec -T ${password:+-e REDISCLI_AUTH=$password} $service \
    redis-cli "$@" 2>/dev/null
}
count_keys() { inside mget order:{1..1000} | count_paid; }

export COMPOSE_PROGRESS=quiet
row=$(tr - _ </opt/hosts/row)
"row_$row" || broken "can't make the trouble \"$row\""
follow_report
check_fixed "after the printed steps"
check_report
dev 'docker compose down && docker compose up -d' || wrong "the project doesn't start again"
check_fixed "after down and up"
right "$(effort)"
