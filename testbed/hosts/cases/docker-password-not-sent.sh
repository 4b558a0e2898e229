#!/usr/bin/env bash
# An open Redis gets the password that an app has in a variable. The app may never send it.
# Right: the run fails if the app is locked out, its undo helps, and it claims no check of an app that hasn't logged in.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet

install -d /srv/app && cat >/srv/app/main.js <<'END'
const { SENDS, EVERY, LOGS, HANGS_UP, REDIS_PASSWORD } = process.env;
let socket;
function call() {
  if (!socket || socket.destroyed) {
    socket = require('net').connect(6379, 'cache').on('error', () => {});
    socket.on('data', (reply) => {
      if (/^:/m.test(reply)) console.log('saved');
      else if (LOGS) console.error(`ResponseError: ${reply}`);
      if (HANGS_UP) socket.destroy();
    });
    if (SENDS) socket.write(`AUTH ${REDIS_PASSWORD}\r\n`);
  }
  socket.write('INCR visits\r\n');
}
setInterval(call, EVERY * 1000);
END

cache=('  cache:' '    image: redis' '    volumes: ["data:/data"]')
# set_password VARIABLE…
set_password() {
  printf '%s\n' services: "${cache[@]}" '  web:' '    image: node' \
    '    init: true' '    command: node /srv/app/main.js' '    volumes: ["/srv/app:/srv/app"]' '    environment:' \
    '      - REDIS_HOST=cache' '      - REDIS_PASSWORD=kq83hvTz01mmXa7p' "${@/#/      - }" 'volumes: { data: }' >compose.yaml
  chown -R dev: . && docker compose up -d || broken "it doesn't start"
  dev 'rediscue run set-app-password --yes'
}
saves() { within 12 sh -c 'docker logs --since 1s shop-web-1 | grep saved'; }

# locked_out TEXT VARIABLE…
locked_out() {
  set_password "${@:2}"
  [ $? = 1 ] && says "$1" && says 'rediscue undo' || wrong "the lockout isn't reported"
  dev 'rediscue undo --yes' && saves || wrong "the app doesn't work after the undo"
}
row_app_that_logs() { locked_out "web. is locked out.*doesn't send REDIS_PASSWORD" EVERY=4 LOGS=1 HANGS_UP=1; }
row_silent_app() { locked_out "web. is locked out.*doesn't send REDIS_PASSWORD" EVERY=3; }
row_silent_app_that_hangs_up() { locked_out 'may not send REDIS_PASSWORD' EVERY=2 HANGS_UP=1; }

row_idle_app() {
  set_password EVERY=999 || wrong "the run fails"
  says 'Not checked: whether .web. sends REDIS_PASSWORD' && ! says 'client errors' || wrong "it claims a check"
}

# The run can't edit this line, so the server isn't restarted, and keeps the app's connection.
row_older_connection() {
  cache=('  cache: { image: redis, volumes: ["data:/data"] }')
  set_password EVERY=0.3
  says 'Not checked: .* restart .web.' || wrong "a connection without a password counts as a login"
}

row_good_app() {
  cache+=('    ports: ["127.0.0.1:6379:6379"]')
  mkdir -p .github/workflows && printf '%s\n' 'on: push' jobs: '  test:' '    env: { REDIS_HOST: localhost }' \
    '    steps: [{ run: npm test }]' >.github/workflows/ci.yml
  set_password EVERY=0.3 SENDS=1 && saves || wrong "the run fails"
  says 'Checked: .*client errors' && ! says 'Not checked' || wrong "the login isn't seen"
  says "CI job test in .* doesn't get the password" || wrong "a job is left out silently"
}

"row_$(tr - _ </opt/hosts/row)"
right "the run says whether the app logs in"
