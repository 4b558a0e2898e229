#!/usr/bin/env bash
# Packaged services, diagnosed from the home folder. Right: each app is found and named, what isn't in use raises no
# alarm, and no password is shown or sent.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2
cd /home/dev || exit 2
secret=kq83hvTz01mmXa7p other=Zr55plWq92nnBc4d socket=/run/redis/redis-server.sock

# It keeps one connection, and logs only if its settings name a log.
cat >/usr/lib/client.js <<'END'
const fs = require('fs');
const { store: { address, password }, log } = JSON.parse(fs.readFileSync(`/etc/${process.argv[2]}/main.json`, 'utf8'));
const note = (text) => log && fs.appendFileSync(log, `${new Date().toISOString()} ${text}\n`);
const [, host, port] = /^redis:\/\/(.*):(\d+)/.exec(address) ?? [];
(function open() {
  const socket = require('net').connect(host ? { host, port } : { path: address });
  const timer = setInterval(() => socket.write(`INCR ${process.argv[2]}\r\n`), 300);
  if (password) socket.write(`AUTH ${password}\r\n`);
  socket.on('data', (data) => /^-/.test(data) && note(`store: ${String(data).slice(1).trim()}`));
  socket.on('error', (error) => note(String(error))).on('close', () => (clearInterval(timer), setTimeout(open, 500)));
})();
END
# service NAME ADDRESS [PASSWORD [LOG]]
service() {
  id "$1" &>/dev/null || useradd -r "$1"
  install -d -o "$1" "/var/log/$1" && mkdir -p "/etc/$1"
  jq -n --arg address "$2" --arg password "${3:-}" --arg log "${4:-}" '{store: {$address, $password}, $log}' \
    >"/etc/$1/main.json"
  printf '%s\n' '[Service]' "User=$1" "ExecStart=$(command -v node) /usr/lib/client.js $1" >"/lib/systemd/system/$1.service"
  systemctl daemon-reload && systemctl restart "$1" && sleep 2 || broken "$1 doesn't start"
}
with_password() { echo "requirepass $secret" >>$conf && systemctl restart redis-server && export REDISCLI_AUTH=$secret; }
with_socket() { printf '%s\n' "unixsocket $socket" "unixsocketperm $1" >>$conf && systemctl restart redis-server; }
writes() { local before; before=$(redis-cli get "$1") && sleep 0.7 && [ "$(redis-cli get "$1")" != "$before" ]; }

# exits CODE PATTERN [OPTION …]
exits() {
  dev "sudo rediscue diagnose ${*:3}"
  [ $? = "$1" ] && says "$2" || wrong "not exit code $1 with '$2'"
  cp $out /tmp/screen
  dev "sudo rediscue diagnose ${*:3} -v --save-facts /tmp/facts.json; sudo rediscue diagnose ${*:3} --json" >/dev/null
  ! grep -E "$secret|$other" /tmp/screen $out /tmp/facts.json || wrong "a password is shown"
  cp /tmp/screen $out
}

row_two_apps_on_one_socket() {
  with_password && with_socket 770
  useradd -r -G redis wiki && useradd -r -G redis mail-filter
  service wiki $socket $secret && service mail-filter $socket $secret
  exits 0 '✔ mail-filter.service and wiki.service are using Redis'
  service mail-filter $socket
  exits 1 '✖ .*Redis needs a password, but mail-filter.service has none'
  says '✔ wiki.service' && [ "$(grep -c wiki.service $out)" = 1 ] || wrong "the app that works is blamed"
}

row_socket_closed_to_the_apps_user() {
  with_socket 700 && service wiki $socket
  exits 1 'The user wiki, who runs wiki.service, may not open the socket'
  paste_fix && within 10 writes wiki || wrong "the fix doesn't work"
  systemctl restart redis-server && within 10 writes wiki || wrong "the fix doesn't last"
  exits 0 '✔ wiki.service is using Redis'
}

row_no_tcp_port() {
  echo 'port 0' >>$conf && with_socket 770 && service filter redis://127.0.0.1:6379 '' /var/log/filter/filter.log
  exits 1 "✖ filter.service can't reach Redis.*no TCP port.*$socket.*/etc/filter/main.json"
}

row_a_wrong_password_is_only_compared() {
  with_password && service shop redis://127.0.0.1:6379 $other && systemctl kill -s STOP shop && redis-cli acl log reset
  exits 1 'shop.service has another password than Redis.*Edit /etc/shop/main.json'
  [ "$(redis-cli acl log)" = '' ] || wrong "the password was sent"
  before=$(cksum /etc/shop/main.json) && dev 'sudo rediscue diagnose --fix --yes'
  [ "$(cksum /etc/shop/main.json)" = "$before" ] || wrong "--fix changed a file in /etc"
}

row_another_machine_is_not_contacted() {
  ip netns add far && ip link add near type veth peer name far netns far && ip addr add 192.0.2.1/24 dev near &&
    ip link set near up && ip -n far addr add 192.0.2.2/24 dev far && ip -n far link set far up || broken "no network"
  service shop redis://192.0.2.2:6379 $other && systemctl kill -s STOP shop
  ip netns exec far node -e "require('net').createServer(() => console.log('contacted')).listen(6379)" >/tmp/far &
  sleep 1 && exits 2 '\? Redis works, but shop.service'
  [ ! -s /tmp/far ] || wrong "another machine was contacted"
}

row_what_is_not_in_use() {
  install -d /var/log/shop /etc/shop /etc/removed /var/log/removed
  refusal="Error: connect ECONNREFUSED 127.0.0.1:6380"
  echo "$(date -u -d '-3 min' +%FT%TZ) $refusal" | tee /var/log/removed/error.log >/var/log/shop/shop.log
  chmod 666 /var/log/shop/shop.log
  echo 'redis_url = redis://127.0.0.1:6380' | tee /etc/removed/main.conf /etc/shop/cache.conf.dpkg-old >/etc/shop/cache.conf.example
  printf '%s\n' '# redis_url = redis://127.0.0.1:6380' '[redis]' 'enabled = false' 'host = cache.invalid' >/etc/shop/cache.ini
  service shop redis://127.0.0.1:6379 '' /var/log/shop/shop.log
  echo "$(date -u +%FT%TZ) GET /?q=$refusal" >/var/log/shop/access.log
  exits 0 '✔ shop.service is using Redis'
  ! says '6380|cache.invalid' || wrong "something that isn't in use is reported"
}

row_a_report_of_our_own() {
  service shop redis://127.0.0.1:6380 '' /var/log/shop/shop.log
  printf '%s\n' '#!/bin/sh' 'rediscue diagnose | tee /var/log/nightly.log' 'exit 1' >/usr/local/bin/nightly
  printf '%s\n' '[Service]' Type=oneshot 'ExecStart=/bin/sh /usr/local/bin/nightly' >/lib/systemd/system/nightly.service
  ! systemctl start nightly && grep -q ECONNREFUSED /var/log/nightly.log || broken "the job has no report"
  service shop redis://127.0.0.1:6379 '' /var/log/shop/shop.log
  exits 0 '✔ shop.service is using Redis'
}

row_a_users_link() {
  service shop redis://127.0.0.1:6379 && install -d -m 700 /root/private
  echo 'redis_url = redis://hidden.invalid:6380' >/root/private/app.conf
  echo "$(date -u +%FT%TZ) Error: connect ECONNREFUSED 127.0.0.1:6388" >/root/private/app.log
  ln -s /root/private/app.conf /etc/shop/more.conf && ln -s /root/private /etc/shop/more &&
    ln -s /root/private/app.log /var/log/shop/shop.log && chown -h shop /etc/shop/more* /var/log/shop/shop.log
  exits 0 '✔ shop.service is using Redis'
  ! grep -E 'hidden.invalid|6388|/root/private' /tmp/facts.json || wrong "root followed a user's link"
}

row_other_apps_change_no_exit_code() {
  service shop redis://127.0.0.1:6380 '' /var/log/shop/shop.log
  exits 0 '! .*shop.service is set to use 127.0.0.1:6380' redis://127.0.0.1:6379
  cd /home/dev/shop && local_project && exits 0 '✔ '
}

row_in_the_apps_folder() {
  mkdir /srv/blog && touch /srv/blog/Gemfile && mkdir /etc/systemd/system/blog.service.d
  printf '%s\n' '[Service]' 'WorkingDirectory=/srv/blog' >/etc/systemd/system/blog.service.d/folder.conf
  service blog redis://127.0.0.1:6380
  service shop redis://127.0.0.1:6381 && cd /srv/blog
  exits 1 'blog.service is set to use 127.0.0.1:6380'
  ! says shop.service || wrong "another app is reported"
  service blog redis://127.0.0.1:6379
  exits 0 '✔ blog.service is using Redis'
}

row_without_root() {
  service shop redis://127.0.0.1:6379 && systemctl kill -s STOP shop
  dev 'rediscue diagnose'
  ! says '✔' && says 'sudo rediscue diagnose' || wrong "what only root can see gets a tick, or sudo isn't named"
}

row_a_large_server() {
  with_password && cp /bin/sleep /usr/local/bin/idle
  for n in $(seq 200); do
    mkdir /etc/idle$n && printf '%s\n' '[Service]' "ExecStart=/usr/local/bin/idle 99999" >/lib/systemd/system/idle$n.service
    for m in $(seq 25); do echo "name = idle$n-$m"$'\n'"password = $other" >/etc/idle$n/$m.conf; done
  done
  mkfifo /etc/idle1/pipe.conf /var/log/pipe.log && service shop redis://127.0.0.1:6380 $secret /var/log/shop/shop.log
  systemctl start $(seq -f idle%g 200) && truncate -s 2G /var/log/shop/shop.log && echo >>/var/log/shop/shop.log && sleep 2
  exits 1 "✖ shop.service can't reach Redis.*/etc/shop/main.json"
  ! grep -o 'the search ends after[^;]*' /tmp/facts.json || wrong "the search ran out of time"
  cat >/tmp/measure.cjs <<'END'
process.on('exit', () => require('fs').writeFileSync('/tmp/measured', `${process.uptime().toFixed(1)} s, ${process.resourceUsage().maxRSS >> 10} MiB`));
END
  NODE_OPTIONS='--require /tmp/measure.cjs' rediscue diagnose >/dev/null
  right "answered in $(cat /tmp/measured)"
}

"row_$(tr - _ </opt/hosts/row)"
right "each service has its verdict"
