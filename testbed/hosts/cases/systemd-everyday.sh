#!/usr/bin/env bash
# Everyday troubles of the package's Redis, one for each row. Right: after the steps of the first report, the app
# writes, and the keys that could be kept are there, also after a reboot.
. "$(dirname "$0")/lib.sh" && on systemd 3 && . "$(dirname "$0")/everyday-lib.sh" || exit 2

# A row sets the machine up, and names the error that the app gets after the next boot. `then_NAME` runs in that boot.
url=redis://localhost:6379 app_user=dev app_folder=$PWD habit="" error=""

row_down_after_reboot() { error=ECONNREFUSED; systemctl disable -q redis-server; }
row_down_without_project() { app_folder=/srv/shop; row_down_after_reboot; }

row_protected_mode() { error=DENIED url=redis://10.9.0.1:6379; configure 'bind 0.0.0.0'; }
row_protected_without_project() { app_folder=/srv/shop; row_protected_mode; }
row_bound_to_loopback() { error=ECONNREFUSED url=redis://10.9.0.1:6379; }

row_socket_closed() {
  error=EACCES url=unix:///run/redis/redis.sock
  configure 'unixsocket /run/redis/redis.sock' 'unixsocketperm 700'
}
row_socket_of_nextcloud() {
  row_socket_closed && app_user=www-data app_folder=/srv/shop &&
    install -D -o www-data -g www-data -m 640 /dev/stdin config/config.php <<'END'
<?php
$CONFIG = array (
  'dbhost' => 'localhost',
  'memcache.locking' => '\\OC\\Memcache\\Redis',
  'redis' =>
  array (
    'host' => '/run/redis/redis.sock',
    'port' => 0,
  ),
);
END
}

row_disk_full() { error=MISCONF; }
# The guest has no disk to fill, so Redis and the app's log share a tmpfs until the next reboot.
then_disk_full() {
  if_asked /mnt/log/shop/debug.log 'truncate -s 0 /mnt/log/shop/debug.log'
  systemctl stop redis-server && mount -t tmpfs -o size=32m,mode=755 none /mnt && cp -a /var/lib/redis /mnt &&
    rm /var/lib/redis/dump.rdb && mount --bind /mnt/redis /var/lib/redis && restart_unit &&
    install -D -o dev -m 644 /dev/null /mnt/log/shop/debug.log && ! cat /dev/zero >>/mnt/log/shop/debug.log &&
    redis-cli bgsave || return
  dev 'sudo rediscue run free-disk-space --dry-run'
  says "$asked.*BGSAVE" || wrong "free-disk-space doesn't name the file, and the way on"
  before_reboot() { systemctl stop redis-server && umount /var/lib/redis && cp -a /mnt/redis /var/lib; }
}

# A cache has no keys to keep, and never stops growing.
row_cache_full() { error=OOM habit=caches; configure 'maxmemory 8mb'; redis-cli flushall; }
row_memory_limit_too_low() {
  error=OOM
  redis-cli eval "for i = 1, 9000 do redis.call('set', 'session:' .. i, string.rep('x', 1000)) end" 0 &&
    configure 'maxmemory 10mb'
}

row_max_clients() { error='max number of clients' habit=leaks; configure 'maxclients 60'; }
# The user fixes the leak of the app that the report names.
then_max_clients() {
  if_asked 'shop.service' 'sed -i /^HABIT/d .env'
  within 30 app_says "$error" || return
  dev 'rediscue run kill-clients --set wait=1s --dry-run'
  says shop.service || wrong "kill-clients doesn't name the app"
  dev 'cd / && sudo -u nobody rediscue diagnose redis://localhost:6379'
  says 'user dev hold.*sudo rediscue' || wrong "another user isn't told whose programs hold the connections"
}

configure() { printf '%s\n' "$@" >>$conf; }

# The app writes twice a second, and logs "saved" or the error. To Redis, a client of 10.9.0.1 comes from outside.
install_app() {
  printf '%s\n' "REDIS_URL=$url" ${habit:+HABIT=$habit} | install -D -o $app_user -m 600 /dev/stdin $app_folder/.env
  install -Dm 644 /dev/stdin /opt/app/main.js <<'END'
const { REDIS_URL, HABIT } = process.env;
const { hostname: host, port, pathname: path, password } = new URL(REDIS_URL);
const connect = () => require('net').connect(host ? { host, port, family: 4 } : { path });
const post = () => `SET wp:posts:${Math.floor(Math.random() * 1e9)} ${'x'.repeat(10_000)}\r\n`;
setInterval(() => {
  if (HABIT === 'leaks') for (let i = 0; i < 20; i++) connect().on('error', () => {}).resume();
  const posts = Array.from({ length: HABIT === 'caches' ? 300 : 0 }, post).join('');
  const socket = connect();
  socket.write((password ? `AUTH ${decodeURIComponent(password)}\r\n` : '') + posts + 'INCR wp:visits\r\nQUIT\r\n');
  let replies = '', failure = 'no reply';
  socket.on('data', (data) => (replies += data)).on('error', (error) => (failure = String(error)));
  socket.on('close', () => console.log(/^-.*/m.exec(replies)?.[0] ?? (/^:/m.test(replies) ? 'saved' : failure)));
}, 500);
END
  printf '%s\n' '[Service]' "User=$app_user" "WorkingDirectory=$app_folder" 'StandardOutput=append:/run/shop.log' \
    'ExecStart=/usr/local/bin/node --env-file .env /opt/app/main.js' '[Install]' WantedBy=multi-user.target \
    >/etc/systemd/system/shop.service
  printf '%s\n' '[Unit]' Before=redis-server.service '[Service]' Type=oneshot \
    'ExecStart=ip address add 10.9.0.1/32 dev lo' '[Install]' WantedBy=multi-user.target \
    >/etc/systemd/system/address.service
  systemctl enable -q shop address
}

app_says() { tail -n 1 /run/shop.log | grep -q "$1"; }
# Several in a row: a fix that only makes room doesn't last that long.
app_writes() { : >/run/shop.log && sleep 3 && [ "$(sort -u /run/shop.log)" = saved ]; }
count_keys() {
  local password=$(sed -n 's|^REDIS_URL=.*:\(.*\)@.*|\1|p' $app_folder/.env)
  env ${password:+REDISCLI_AUTH=$password} redis-cli mget order:{1..1000} | count_paid
}
give_password() {
  sed -i "s|//|//:$new_password@|" $app_folder/.env
  [ $app_folder = "$PWD" ] || export REDIS_PASSWORD=$new_password
}
before_reboot() { :; }

row=$(tr - _ </opt/hosts/row)
if [ "$BOOT" = 1 ]; then
  redis-cli eval "$fill_orders" 0 && "row_$row" &&
    install_app && keys=$(count_keys) || broken "can't set up \"$row\""
  declare -p error keys app_folder >/root/row
  next_boot
fi
. /root/row
if [ "$BOOT" = 2 ]; then
  { ! declare -F "then_$row" >/dev/null || "then_$row"; } && within 30 app_says "$error" ||
    broken "can't make the trouble \"$row\""
  follow_report
  ! was_told NEW_PASSWORD: || give_password
  ! was_told 'restart (the service of )?(your|the) app' || systemctl restart shop
  check_fixed "after the printed steps"
  check_report
  effort >/root/effort
  before_reboot || broken "can't keep the disk"
  next_boot
fi
check_fixed "after a reboot"
right "$(cat /root/effort)"
