#!/usr/bin/env bash
# The files suggest a fault, but the running app works. Right: at most a warning, and no step that would break the app.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet

install -d /srv/app && cat >/srv/app/main.js <<'END'
const socket = require('net').connect(6379, 'cache');
if (process.env.SENDS) socket.write(`AUTH ${process.env.REDIS_PASSWORD}\r\n`);
socket.on('data', (reply) => /^-/.test(reply) && console.error(`ResponseError: ${String(reply).slice(1)}`));
setInterval(() => socket.write('INCR visits\r\n'), 300);
END
docker tag node shop:1

# up VARIABLE…
up() {
  printf '%s\n' services: '  cache: { image: redis, volumes: ["data:/data"] }' '  web:' '    image: shop:1' \
    '    init: true' '    restart: always' '    command: node /srv/app/main.js' \
    '    volumes: ["/srv/app:/srv/app", ".:/code"]' '    environment:' "${@/#/      - }" 'volumes: { data: }' >compose.yaml
  chown -R dev: . && docker compose up -d cache && sleep 1 && docker compose up -d && sleep 2 || broken "it doesn't start"
}

row_password_that_is_not_sent() {
  up REDIS_HOST=cache REDIS_PASSWORD=kq83hvTz01mmXa7p
  dev 'rediscue diagnose --budget 30s' || wrong "a working app gets an error"
  says 'may not send that password' && ! says set-app-password || wrong "the advice would lock the app out"
  up REDIS_HOST=cache REDIS_PASSWORD=kq83hvTz01mmXa7p SENDS=1
  dev 'rediscue diagnose --budget 30s' && wrong "a refused login gets no error"
  says set-app-password || wrong "a refused login gets no fix"
}

row_first_restart() {
  for code in 1 0; do
    echo "console.error('ERROR the backend is not available'); setTimeout(() => process.exit($code), 8000)" >/srv/app/main.js
    docker compose down web 2>/dev/null
    up REDIS_HOST=cache
    within 20 sh -c 'docker logs shop-web-1 2>&1 | grep -c ERROR | grep -x 2' || broken "it doesn't restart"
    dev 'rediscue diagnose --budget 30s'
    [ $? = $code ] || wrong "an exit with $code has the wrong verdict"
  done
}

row_code_that_does_not_run() {
  echo redis >requirements.txt && cat >store.py <<'END'
import os, redis
store = redis.Redis(host=os.environ['REDIS_HOST'])
if 'LINKED' in os.environ:
    store = redis.Redis(host=os.environ.get('LINKED_REDIS_HOST', '127.0.0.1'))
END
  up REDIS_HOST=cache
  docker compose exec -T cache redis-cli config set maxmemory 1 && sleep 1
  dev 'rediscue diagnose --budget 30s' && wrong "the full memory gets no error"
  says 'memory is full' && ! says '[0-9]\. It looks as if' || wrong "a guess is an error beside the server's replies"
}

"row_$(tr - _ </opt/hosts/row)"
right "what the app does counts"
