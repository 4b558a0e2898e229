#!/usr/bin/env bash
# An app takes its Redis from a setting whose name doesn't say so. Right: the report names that setting beside what
# Redis has, and one `--fix` changes it for all services, but never a database's address.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
secret=kq83hvTz01mmXa7p old=Zr55plWq92nnBc4d

install -d /srv/app && cat >/srv/app/main.js <<'END'
const { env, argv } = process;
const file = env.FILE ?? argv.find((word) => /\.conf$/.test(word));
const text = file ? require('fs').readFileSync(file, 'utf8').split(/^store:$/m).at(-1) : '';
const read = (name) => new RegExp(`${name} ?[:=] ?(\\S+)`).exec(text)?.[1] ?? env[`STORE_${name.toUpperCase()}`];
const [host, port] = argv[2] === '--store' ? argv[3].split(':') : [read('host'), read('port') ?? 6379];
const password = read('password');
setInterval(() => {
  const socket = require('net').connect({ host, port, family: 4 });
  socket.on('error', (error) => console.error(env.SAYS ?? `[ioredis] Unhandled error event: ${error}`));
  socket.on('data', (reply) => /^-/.test(reply) && console.error(`ReplyError: ${String(reply).slice(1).split('\r')[0]}`));
  socket.write(`${password ? `AUTH ${password}\r\n` : ''}SET ${env.NAME ?? 'web'} 1\r\n`);
  setTimeout(() => socket.destroy(), 2000);
}, 500);
process.on('SIGTERM', () => process.exit());
END
docker tag node shop:1

# service NAME LINE…
service() {
  printf '%s\n' "  $1:" '    image: shop:1' "    command: node /srv/app/main.js ${words:-}" '    volumes:' \
    '      - /srv/app:/srv/app' ${mount:+"      - $mount"} '    environment:' "      NAME: $1"
  shift && printf '      %s\n' "$@"
}
up() {
  { echo services: && cat && printf '%s\n' '  cache:' '    image: redis' ${options:+"    command: $options"} \
    '    volumes: ["data:/data"]' 'volumes: { data: }'; } >compose.yaml
  chown -R dev: . && docker compose up -d && sleep 3 || broken "the stack doesn't start"
}
wrote() { [ "$(docker compose exec -T cache redis-cli exists "$@")" = $# ]; }
fails() { dev "${sudo:-} rediscue diagnose"; [ $? = 1 ] || wrong "the exit code isn't 1"; }
# repair SERVICE…
repair() {
  dev 'rediscue diagnose --fix --yes'
  local up
  up=$(grep -E '^ +docker compose' $out)
  fails
  says 'docker compose up' || wrong "before the change is loaded, the report doesn't say how to load it"
  dev "$up"
  within 10 wrote "$@" || wrong "one round doesn't repair $*"
  dev 'rediscue diagnose' || wrong "the error stays after the repair"
}
store=('STORE_HOST: localhost' 'STORE_PORT: 6379')

row_beside_a_database() {
  up < <(service web 'DB_HOST: localhost' "${store[@]}" 'MAIL_HOST: localhost' && service worker "${store[@]}" 'JOBS_HOST: localhost' 'JOBS_PORT: 5432')
  fails
  says 'address localhost:6379.*cache:6379.*STORE_HOST' && ! says 'DB_HOST|Likely causes' || wrong "the sides aren't shown"
  repair web worker
  [ "$(grep -c ': localhost' compose.yaml)" = 3 ] || wrong "another service's host has changed"
}

row_value_shared_with_a_database() {
  echo HOST=localhost >.env
  up < <(service web 'DB_HOST: ${HOST}' 'STORE_HOST: ${HOST}' 'STORE_PORT: 6379')
  fails
  says STORE_HOST || wrong "the setting isn't named"
  dev 'rediscue diagnose --fix --yes'
  docker compose config | grep -q 'DB_HOST: localhost' || wrong "the database's host has changed"
}

row_right_password_in_the_command() {
  options="--requirepass $secret" up < <(service web "${store[@]}" "STORE_PASSWORD: $secret")
  fails
  says 'the same, in compose.yaml' || wrong "equal passwords aren't called the same"
  right "the passwords are compared"
}

row_error_in_its_own_words() {
  up < <(service web 'REDIS_HOST: localhost' 'SAYS: ERROR the backend is not available')
  fails
  says 'container itself' && ! says ' 2\. ' || wrong "one mistake isn't one problem"
  right "it is reported once"
}

row_second_redis() {
  up < <(service web 'STORE_HOST: localhost' 'STORE_PORT: 6380' 'SESSION_ADDR: cache:6379' &&
    printf '%s\n' '  jobs:' '    image: redis' '    ports: ["127.0.0.1:6380:6379"]')
  fails
  dev 'rediscue diagnose --fix --yes'
  grep -q 'STORE_HOST: jobs' compose.yaml && grep -q 'cache:6379' compose.yaml || wrong "it has the wrong server"
}

row_file_with_an_anchor() {
  printf '%s\n' 'store:' '  <<: &base' '    host: localhost' '  port: 6379' 'db: *base' >app.yml && cp app.yml /tmp/before
  up < <(mount=./app.yml:/srv/app.yml service web 'FILE: /srv/app.yml')
  fails
  dev 'rediscue diagnose --fix --yes'
  cmp app.yml /tmp/before || wrong "the database's host has changed"
}

row_argument() {
  up < <(words='--store localhost:6379' service web 'A: b')
  fails
  says 'set in --store' || wrong "the argument isn't named"
  repair web
}

row_file_in_a_large_mount() {
  install -d data/uploads && printf '%s\n' db: '  host: localhost' '  port: 5432' store: '  host: localhost' '  port: 6379' >data/app.yml
  (cd data/uploads && seq -f '%g.json' 50000 | xargs touch) && truncate -s 2G data/big.conf
  up < <(mount=./data:/srv/data service web 'FILE: /srv/data/app.yml')
  docker compose exec -T web sh -c 'yes "GET /index.html 200 in 3 ms" | head -c 50000000 >/proc/1/fd/1'
  sleep 2 && fails
  says 'store.host, data/app.yml:5' && ! says 'longer than' || wrong "the file's line isn't named in time"
  repair web
  [ "$(sed -n 2p data/app.yml)" = '  host: localhost' ] || wrong "the database's host has changed"
}

# Laravel is in ./src, and its .env has an address of an old network.
row_old_address_in_the_code() {
  install -d src/storage/logs && printf '%s\n' REDIS_HOST=192.168.1.57 REDIS_PORT=6379 >src/.env
  echo '{"require": {"laravel/framework": "^11", "predis/predis": "^2"}}' >src/composer.json && touch src/artisan
  up <<'END'
  php:
    image: shop:1
    command: node -e "require('net').createServer().listen(9000)"
    working_dir: /var/www/html
    stop_signal: KILL
    volumes: ["./src:/var/www/html"]
END
  echo "[$(date '+%F %T')] local.ERROR: Connection timed out [tcp://192.168.1.57:6379] {\"exception\":\"[object] (Predis\\\\Connection\\\\ConnectionException(code: 110): Connection timed out [tcp://192.168.1.57:6379])\"}" >src/storage/logs/laravel.log
  fails
  says 'src/.env' && says 'cache:6379' || wrong "the setting or the project's Redis is missing"
  dev 'rediscue diagnose --json' >/dev/null
  says src/storage/logs/laravel.log || wrong "the log isn't read"
}

row_file_of_a_unit() {
  echo "requirepass $secret" >>$conf && systemctl start redis-server && install -d /etc/shop || broken "no Redis"
  printf '%s\n' host=127.0.0.1 port=6379 "password=$old" >/etc/shop/shop.conf
  printf '%s\n' '[Service]' "WorkingDirectory=$PWD" "ExecStart=$(command -v node) /srv/app/main.js /etc/shop/shop.conf" \
    >/etc/systemd/system/shop.service
  systemctl start shop && sleep 3 && sudo=sudo fails
  says '/etc/shop/shop.conf:3' && ! says "$old|$secret" || wrong "the file isn't named, or a password is shown"
  sed -i /password/d /etc/shop/shop.conf && systemctl restart shop && sleep 3 && sudo=sudo fails
  says '/etc/shop/shop.conf.*password none seen' || wrong "the file without a password isn't named"
}

"row_$(tr - _ </opt/hosts/row)"
right "the setting is named, and only it is changed"
