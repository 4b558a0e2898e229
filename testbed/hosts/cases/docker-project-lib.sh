# The compose project of docker-everyday.sh: its variations, its files, and its app.

project=$PWD redis_folder=$PWD service=redis image=shop-app secret=kq83hvTz01mmXa7p
redis=() app=() rest=() # more lines of the two services, and of the file
directives=() mounts=() volumes=() settings=()
app_host=redis listen=127.0.0.1: depends="" habit="" arguments=""
reads_conf=yes saves_first=""

# A row sets the variations that its trouble needs. The others are drawn.
vary() { [ -v "$1" ] || draw "$@"; }
draw_project() {
  vary auth none password
  vary server redis valkey redis7 stack bitnami
  # An append-only file without a volume is a trouble of its own: row_no_volume.
  [[ $server != bitnami && ${directives[*]} != *appendonly* ]] || vary storage volume folder
  vary storage volume folder none
  vary variables environment env_file
  vary address url host
  vary port closed published
  vary config arguments file
  case $server in stack | bitnami) base=debian launch=direct ;; esac
  vary launch direct shell
  vary base debian alpine
  use_server $server
  vary typed project elsewhere
  password="" app_password=""
  [ $auth = none ] || password=$secret app_password=$secret
}

official_server() { vary server redis valkey redis7; }
server_with_snapshots() { vary server redis valkey redis7 stack; }
# For a trouble that begins with a new container: the keys have to get there without the product's help.
outlives_container() { vary storage volume folder; saves_first=yes; }

# `flags_in` is the key of the compose file that takes the server's flags.
use_server() {
  server=$1 brand=redis data_dir=/data flags_in=command conf_path=/usr/local/etc/redis/redis.conf
  case $server in
    redis) server_image=redis:8 ;;
    redis7) server_image=redis:7 ;;
    valkey) server_image=valkey/valkey:8 brand=valkey ;;
    stack) server_image=redis/redis-stack-server flags_in=REDIS_ARGS conf_path=/redis-stack.conf ;;
    bitnami)
      server_image=bitnami/redis flags_in=REDIS_EXTRA_FLAGS data_dir=/bitnami/redis/data
      conf_path=/opt/bitnami/redis/mounted-etc/overrides.conf
      ;;
  esac
  [ $base = debian ] || server_image+=-alpine
  data_path=$data_dir
}

# Starts the project without its trouble.
healthy() {
  draw_project
  echo "drawn:$drawn"
  [ "$server $storage" != 'bitnami folder' ] || install -d -o 1001 data/redis
  build_app && start && within 30 app_writes && at_prompt check_healthy || return
  [ -z "$saves_first" ] || ! misses_stop || inside save
  echo "(the trouble begins)"
}
start() { up && within 30 answers && inside eval "$fill_orders" 0 && [ "$(count_keys)" = $keys ]; }
start_empty() { docker compose down -v && rm -rf data && start; }
up() { write_project && docker compose up -d "$@"; }
recreate() { up --force-recreate; }

# at_prompt COMMAND …: in the folder where the user types. From elsewhere, the text has to lead to the project.
at_prompt() {
  if [ $typed = elsewhere ]; then
    install -d -o dev /home/dev/other && dev "cd /home/dev/other && $diagnose"
    says "cd $project && rediscue diagnose" || wrong "from another folder, the text doesn't lead to the project"
    [ "$1" != follow_report ] || commands=$((commands + 1))
  fi
  "$@"
}

# The first report may only ask for a second one, by root.
allow_sudo() {
  dev "$diagnose"
  [ "$(first_fix)" != "    sudo $diagnose" ] || diagnose="sudo $diagnose" commands=1
}

write_project() {
  rm -f .env
  [ -z "$password" ] || [ $config = file ] || echo REDIS_PASSWORD=$password >.env
  {
    echo services:
    [ "$redis_folder" != "$PWD" ] || redis_service
    if [ -n "$image" ]; then app_service; else app_variables >>.env; fi
    [ $storage != volume ] || local volumes=("${volumes[@]}" data:)
    printf '%s\n' ${volumes:+volumes:} "${volumes[@]/#/  }" "${rest[@]}"
  } >compose.yaml
  chown dev: . && find . -maxdepth 1 -type f -exec chown dev: {} +
}

redis_service() {
  local mounts=("${mounts[@]}") flags="" command="" environment=() own_password=$password each
  case $storage in
    volume) mounts+=("data:$data_path") ;;
    folder) mounts+=("./data/redis:$data_path") ;;
  esac
  if [ $server = bitnami ]; then
    own_password=""
    if [ -z "$password" ]; then environment=('ALLOW_EMPTY_PASSWORD: "yes"')
    elif [ $config = file ]; then environment=("REDIS_PASSWORD: $password")
    else environment=('REDIS_PASSWORD: ${REDIS_PASSWORD}')
    fi
  fi
  if [ $config = file ]; then
    printf '%s\n' "dir $data_dir" ${own_password:+"requirepass $password"} "${directives[@]}" >redis.conf
    mounts+=("./redis.conf:$conf_path:ro")
    [ $flags_in != command ] || flags=${reads_conf:+ $conf_path}
  else
    for each in ${own_password:+'requirepass ${REDIS_PASSWORD}'} "${directives[@]}"; do flags+=" --$each"; done
  fi
  flags+=${arguments:+ $arguments}
  if [ $flags_in != command ]; then environment+=(${flags:+"$flags_in:$flags"})
  elif [ $launch = shell ]; then command="sh -c \"$brand-server$flags\""
  else command=${flags:+$brand-server$flags}
  fi
  echo "  $service:"
  printf '    %s\n' "image: $server_image" ${command:+"command: $command"} \
    ${environment:+environment:} "${environment[@]/#/  }" ${mounts:+volumes:} "${mounts[@]/#/  - }" "${redis[@]}"
  [ $port = closed ] || printf '    %s\n' ports: "  - \"${listen}6379:6379\""
}

app_service() {
  echo '  app:'
  printf '    %s\n' "image: $image" "${app[@]}"
  [ "$redis_folder" != "$PWD" ] || echo "    depends_on: ${depends:-[$service]}"
  if [ $variables = environment ]; then
    echo '    environment:'
    app_variables | sed 's/=/: /; s/^/      /' |
      if [ -f .env ]; then sed "s/$secret/\${REDIS_PASSWORD}/"; else cat; fi
  else
    local file=.env
    [ ! -f .env ] || file=app.env
    app_variables >$file
    echo "    env_file: $file"
  fi
}

app_variables() {
  local credentials=${app_password:+:$app_password@}
  case $address in
    url) echo "REDIS_URL=redis://$credentials$app_host:6379" ;;
    host) printf '%s\n' "REDIS_HOST=$app_host" REDIS_PORT=6379 ;;
    socket) echo REDIS_URL=unix:///run/redis/redis.sock ;;
  esac
  [ $address = url ] || [ -z "$app_password" ] || echo "REDIS_PASSWORD=$app_password"
  printf '%s\n' TZ=UTC ${habit:+HABIT=$habit} "${settings[@]}"
}

# The user's edits. add_flag FLAG prints one. asks_for_password [PATTERN COMMAND] expects a new password, and more.
add_flag() {
  if grep -q " $flags_in:" compose.yaml; then echo "sed -i -E '/ $flags_in:/s/\"?\$/ $1&/' compose.yaml"
  elif [ $flags_in = command ]; then echo "sed -i '3a\\    command: $brand-server $1' compose.yaml"
  elif [ $server = bitnami ]; then echo "sed -i '4a\\      $flags_in: $1' compose.yaml"
  else echo "sed -i '3a\\    environment: { $flags_in: \"$1\" }' compose.yaml"
  fi
}
asks_for_password() {
  password=$new_password
  if_asked "In .env, add a line .REDIS_PASSWORD=.*(change .://. to|also set).*--requirepass.*${1:-}" "
    sed -i -E 's|redis://|&:$password@|; s/^( *)REDIS_PORT: .*/&\n\1REDIS_PASSWORD: $password/' $(ls -A | grep -E 'env|yaml' | xargs) &&
    echo REDIS_PASSWORD=$password >>.env && $(add_flag '--requirepass ${REDIS_PASSWORD}') && ${2:-true}"
}

# Makes $image. The app writes twice a second, and logs "saved" or the error. HABIT makes it fill a cache, leak
# connections, or exit if its first write fails. As Immich, it takes its host from Immich's variable.
build_app() {
  local host=REDIS_HOST
  [[ $image != *immich* ]] || host=REDIS_HOSTNAME
  install -Dm 644 /dev/stdin /opt/app/main.js <<END
const { REDIS_URL, $host: host = 'redis', REDIS_PORT = 6379, REDIS_PASSWORD, HABIT } = process.env;
const url = new URL(REDIS_URL ?? 'redis://' + host + ':' + REDIS_PORT);
const password = REDIS_URL && url.host ? decodeURIComponent(url.password) : REDIS_PASSWORD;
const address = url.host ? { host: url.hostname, port: url.port || 6379, family: 4 } : { path: url.pathname };
const connect = () => require('net').connect(address);
const auth = password ? 'AUTH ' + password + '\r\n' : '';
const page = () => 'SET cache:page:' + Math.floor(Math.random() * 1e9) + ' ' + 'x'.repeat(10000) + '\r\n';
process.on('SIGTERM', () => process.exit());
// The engine passes unknown names on to this address. Without "no such name", each lookup would take 10 s.
const dns = require('dgram').createSocket('udp4').bind(53, '127.0.0.1');
dns.on('message', (query, from) => dns.send(query.fill('8183', 2, 4, 'hex'), from.port, from.address));
let started = false;
setInterval(() => {
  if (HABIT === 'leaks') for (let i = 0; i < 20; i++) connect().on('error', () => {}).resume().write(auth + 'GET a\r\n');
  const pages = Array.from({ length: HABIT === 'caches' ? 300 : 0 }, page).join('');
  const socket = connect();
  socket.write(auth + pages + 'INCR visits\r\nQUIT\r\n');
  let replies = '', failure = 'no reply';
  socket.on('data', (data) => (replies += data)).on('error', (error) => (failure = String(error)));
  socket.on('close', () => {
    const refusal = /^-(.*)/m.exec(replies);
    const result = refusal ? 'ReplyError: ' + refusal[1] : /^:/m.test(replies) ? 'saved' : failure;
    console.log(result);
    started ||= result === 'saved';
    if (HABIT === 'exits' && !started) process.exit(1);
  });
}, 500);
END
  [ -z "$image" ] || {
    docker create --name draft node node /main.js && docker cp /opt/app/main.js draft:/ &&
      docker commit draft "$image" && docker rm draft
  } >/dev/null
}

app_log() { docker logs --since 2s shop-app-1 2>&1; }
app_says() { app_log | tail -n 1 | grep -qE "$1"; }
app_writes() { app_says 'saved$'; }
app_gets() { within 30 app_says "$1"; }
redis_container() { echo "${redis_folder##*/}-$service-1"; }
inside() { timeout 20 docker exec ${password:+-e REDISCLI_AUTH=$password} "$(redis_container)" redis-cli "$@" 2>/dev/null; }
answers() { [ "$(inside ping)" = PONG ]; }
is_set() { [ "$(inside config get "$1" | tail -n 1)" = "$2" ]; }
count_keys() { inside mget order:{1..1000} | count_paid; }
redis_logs() { docker logs "$(redis_container)" 2>&1 | grep -qE "$1"; }
complains() { within 30 redis_logs "$1"; }
# Whether a shell stands between the engine and Redis.
misses_stop() { docker top "$(redis_container)" | grep -qE '[0-9] +(/bin/)?sh (-c .*-server|/entrypoint)'; }
has_volume() { docker compose config --format json | jq -e "any(.services.$service.volumes[]?; .target == \"$data_dir\")"; }
