# An app with one URL, beside a rendered stack. The case defines start_app, start_parts, stop_parts and fail_over.

write_app() {
  echo '{ "name": "shop", "scripts": { "start": "node app.js" } }' >package.json
  cat >app.js <<'END'
const url = new URL(process.env.REDIS_URL);
(function connect() {
  const socket = require('node:net').connect(url.port, url.hostname);
  const timer = setInterval(() => socket.write('INCR visits\r\n'), 300);
  socket.write(`AUTH ${url.username} ${url.password}\r\n`);
  socket.on('data', (reply) => /^-/.test(reply) && console.error(`ReplyError: ${reply.slice(1)}`.trim()));
  socket.on('error', (error) => console.error(`Error: ${error.message}`));
  socket.on('close', () => (clearInterval(timer), setTimeout(connect, 500)));
})();
END
  chown dev package.json app.js
}

through_proxy() { REDISCLI_AUTH=$(cat deploy/*/secrets/app) timeout 5 redis-cli -p 16379 --user app "$@" 2>/dev/null; }
app_writes() { local before; before=$(through_proxy get visits) && sleep 1 && [ "$(through_proxy get visits)" -gt "${before:-0}" ]; }
primary_port() { through_proxy info server | grep -oP '^tcp_port:\K\d+'; }
has_moved() { [[ $(primary_port) =~ ^[0-9]+$ && $(primary_port) != "$1" ]]; }

is_green() {
  within 40 app_writes || wrong "the app doesn't write $1"
  dev 'rediscue diagnose' && says '^✔' && says 'Proxy .*, leads to' || wrong "no green answer $1"
  ! grep '^ *[!✖?] ' $out | grep -qv 'plain text' || wrong "a false alarm $1"
}

# is_named PATTERN: the app's diagnosis names the proxy, and its fix works.
is_named() {
  dev 'rediscue diagnose' && wrong "it misses: $1"
  says "the stack's proxy .*$1" || wrong "it doesn't say: $1"
  ! says 'did you mean|correct the port|restart-redis' || wrong "bad advice: $1"
  paste_fix || wrong "the fix fails: $1"
  is_green "after the fix: $1"
}

# try_proxy FOLDER-OF-THE-STACK: the app's URL names a replica at first.
try_proxy() {
  dev 'rediscue diagnose' && wrong "the replica is missed"
  says 'to the proxy \S+:16379' || wrong "the fix isn't the proxy"
  dev 'rediscue diagnose --fix --yes'
  start_app
  is_green "after --fix"
  local former; former=$(primary_port)
  fail_over "$former"
  within 60 has_moved "$former" && within 20 app_writes || wrong "the app doesn't survive a failover"
  start_parts
  stop_parts proxy
  dev "cd $1 && rediscue diagnose --budget 40s"
  # Without an app, it first offers the command for the stack.
  says '^✖' || dev "cd $1 && $(grep -m 1 '^  .*rediscue diagnose' $out)"
  ! says '^✔' || wrong "the stack counts as healthy without its proxy"
  says "proxy .* is stopped" || wrong "the stack's diagnosis doesn't name the proxy"
  is_named 'is stopped'
  stop_parts sentinel
  sleep 4
  is_named 'no primary from a majority'
  right "the proxy is the fix for a replica, and its own faults are named"
}
