# The machine of systemd-everyday.sh: a server from Debian's package, and an app in a unit, as the seed draws them.

draw server redis valkey
draw server_settings file arguments
draw password "" q7Lm2ZxT9wRb4KdV
draw app_settings .env unit
draw address url host-and-port
draw app_folder "$PWD" /srv/shop
variations=(server server_settings password app_settings address app_folder)

unit=$server-server conf=/etc/$server/$server.conf data=/var/lib/$server socket=/run/$server/$server.sock
app_unit=/etc/systemd/system/shop.service host=localhost app_user=dev habit="" arguments=""

# A row may override what was drawn.
describe_variations() {
  local name password=${password:+yes}
  for name in "${variations[@]}"; do printf ' %s' "$name=${!name:-no}"; done
}

install_server() {
  systemctl stop redis-server || return
  [ $server = valkey ] || return 0
  dpkg --purge redis-server redis-tools && dpkg -i /opt/hosts/valkey/*.deb && systemctl enable $unit &&
    systemctl stop $unit
}

cli() { env ${password:+REDISCLI_AUTH=$password} timeout 10 $server-cli "$@"; }
answers() { [[ $(cli "${@:2}" 2>&1) == *"$1"* ]]; }
restart_server() { systemctl daemon-reload && systemctl restart $unit && within 10 answers PONG ping; }
drop_in() { printf '%s\n' '[Service]' "${@:2}" | install -Dm 644 /dev/stdin /etc/systemd/system/$unit.service.d/$1.conf; }

configure() {
  [ $server_settings = arguments ] || { printf '%s\n' "$@" >>$conf; return; }
  arguments+=$(printf ' --%s' "$@")
  drop_in override ExecStart= "ExecStart=/usr/bin/$unit $conf --supervised systemd --daemonize no$arguments"
}

app_variables() {
  if [ $address = host-and-port ]; then printf '%s\n' REDIS_HOST=$host REDIS_PORT=6379 ${1:+REDIS_PASSWORD=$1}
  elif [ $host = $socket ]; then echo "REDIS_URL=unix://${1:+:$1@}$host"
  else echo "REDIS_URL=redis://${1:+:$1@}$host:6379"
  fi
}

# configure_app PASSWORD
configure_app() {
  app_password=$1
  if [ $app_settings = .env ]; then app_variables "$1" | install -o $app_user -m 600 /dev/stdin $app_folder/.env
  else sed -i /^Environment=REDIS/d $app_unit && app_variables "$1" | sed s/^/Environment=/ >>$app_unit
  fi
  systemctl daemon-reload
}

# A habit stands for the app's code.
give_habit() { echo "$1" | install -Do dev -m 644 /dev/stdin /opt/app/habit; }

# The app writes twice a second, and logs "saved" or the error. To Redis, a client of 10.9.0.1 comes from outside.
install_app() {
  install -Dm 644 /dev/stdin /opt/app/main.js <<'END'
const { REDIS_URL, REDIS_HOST, REDIS_PORT, REDIS_PASSWORD } = process.env;
const habit = require('fs').readFileSync('/opt/app/habit', 'utf8').trim();
const [, password, host, port] = REDIS_URL
  ? /\/\/(?:\w*:(.*)@)?([^:]+):?(\d*)/.exec(decodeURIComponent(REDIS_URL))
  : [, REDIS_PASSWORD, REDIS_HOST, REDIS_PORT];
const connect = () => require('net').connect(host.startsWith('/') ? { path: host } : { host, port, family: 4 });
const post = () => `SET wp:posts:${Math.floor(Math.random() * 1e9)} ${'x'.repeat(10_000)}\r\n`;
let started = false;
setInterval(() => {
  if (habit === 'leaks') for (let i = 0; i < 20; i++) connect().on('error', () => {}).resume();
  const posts = Array.from({ length: habit === 'caches' ? 300 : 0 }, post).join('');
  const socket = connect();
  socket.write((password ? `AUTH ${password}\r\n` : '') + posts + 'INCR wp:visits\r\nQUIT\r\n');
  let replies = '', failure = 'no reply';
  socket.on('data', (data) => (replies += data)).on('error', (error) => (failure = String(error)));
  socket.on('close', () => {
    const result = /^-(.*)/m.exec(replies)?.[1] ?? (/^:/m.test(replies) ? 'saved' : failure);
    console.log(result);
    if (result === 'saved') started = true;
    else console.error(result);
    if (habit === 'gives-up' && !started) process.exit(1);
  });
}, 500);
END
  local options=""
  [ $app_settings = unit ] || options='--env-file .env '
  printf '%s\n' '[Install]' WantedBy=multi-user.target '[Service]' "User=$app_user" "WorkingDirectory=$app_folder" \
    StandardOutput=append:/run/shop.log StandardError=journal \
    "ExecStart=/usr/local/bin/node $options/opt/app/main.js" >$app_unit
  printf '%s\n' '[Unit]' Before=$unit.service '[Service]' Type=oneshot RemainAfterExit=yes \
    'ExecStart=ip address add 10.9.0.1/32 dev lo' '[Install]' WantedBy=multi-user.target \
    >/etc/systemd/system/address.service
  install -do $app_user $app_folder && give_habit "$habit" && configure_app "$password" &&
    systemctl enable -q --now shop address
}

app_says() { tail -n 1 /run/shop.log | grep -qE "$1"; }
# Several in a row: a fix that only makes room doesn't last that long.
app_writes() { : >/run/shop.log && sleep 3 && [ "$(sort -u /run/shop.log)" = saved ]; }
# With the server's password, so this also stands for the other clients, which no fix may lock out.
count_keys() { cli mget order:{1..1000} | count_paid; }
