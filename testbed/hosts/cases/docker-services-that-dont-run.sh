#!/usr/bin/env bash
# Services that Compose has created and never started, and jobs that have exited. Right: one fix repairs all services
# that have the fault, and an app that has never run gets no tick.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet

# The app writes twice a second. With an argument it is a job: it writes once, and exits with that code if it can't.
cat >/tmp/main.js <<'END'
const { REDIS_HOST, REDIS_SERVER_HOST, REDIS_PASSWORD } = process.env;
const [code] = process.argv.slice(2);
process.on('SIGTERM', () => process.exit());
setInterval(() => {
  const host = REDIS_HOST ?? REDIS_SERVER_HOST ?? '127.0.0.1';
  const socket = require('net').connect({ host, port: 6379, family: 4 });
  const report = (text) => (console.log(text), code && process.exit(text === 'saved' ? 0 : Number(code)));
  socket.on('error', (error) => report(`[ioredis] Unhandled error event: ${error}`));
  socket.on('data', (data) => report(/^-(.*)/m.exec(data)?.[0].replace('-', 'ReplyError: ') ?? 'saved'));
  socket.end(`${REDIS_PASSWORD ? `AUTH ${REDIS_PASSWORD}\r\n` : ''}INCR visits\r\n`);
}, 500);
END
known=ghcr.io/toeverything/affine:stable # It reads REDIS_SERVER_HOST.
make_image() {
  { docker create --name draft node node /main.js && docker cp /tmp/main.js draft:/ && docker commit draft shop-app &&
    docker tag shop-app $known && docker rm draft; } >/dev/null || broken "can't make the app's image"
}
make_image

saves() { docker logs --tail 1 "shop-$1-1" 2>&1 | grep -q saved; }
diagnose() { dev 'rediscue diagnose --budget 30s'; }
works() {
  within 20 saves app && saves job || wrong "$1: the app or its job doesn't work"
  # Between two requests, nothing shows where an app connects whose address is hidden.
  local verdict='✔ '
  [ -z "${hides_host:-}" ] || verdict="✔ app is using|\? Redis works, but app wasn't seen"
  diagnose && says "$verdict" || wrong "$1: a healthy stack gets an alarm, or no tick"
}

# With `hides_host`, the image has the address, so no file shows that the services use this Redis.
without_password() {
  echo REDIS_PASSWORD= >.env && cat >compose.yaml <<'END'
services:
  redis:
    image: redis:8
    restart: always
    command: redis-server --requirepass ${REDIS_PASSWORD}
    healthcheck: { test: redis-cli ping, interval: 1s, retries: 2 }
  job:
    image: shop-app
    command: node /main.js 1
    environment: [REDIS_HOST=redis, REDIS_PASSWORD]
    depends_on: { redis: { condition: service_healthy } }
  app:
    image: shop-app
    environment: [REDIS_HOST=redis, REDIS_PASSWORD]
    depends_on: { redis: { condition: service_healthy }, job: { condition: service_completed_successfully } }
  sockets: { image: node, command: sleep 999 }
  tool: { image: shop-app, profiles: [tools], environment: [REDIS_HOST=redis, TZ=UTC] }
END
  [ -z "${hides_host:-}" ] || {
    sed -i 's/REDIS_HOST=redis, //' compose.yaml && sed -i "s/'127.0.0.1'/'redis'/" /tmp/main.js && make_image
  }
  chown -R dev: .
  ! timeout 40 docker compose up -d && docker compose ps -a app | grep -qi created || broken "the app starts"
}

row_empty_password() {
  without_password
  diagnose
  says 'has no value' && ! says ' 2\. ' || wrong "the empty password isn't the one cause"
  echo REDIS_PASSWORD=kq83hvTz01mmXa7p >.env && paste_fix
  works "after the fix"
  docker compose create tool && works "beside a container of an unused profile"
}

row_never_started() {
  without_password
  echo REDIS_PASSWORD=kq83hvTz01mmXa7p >.env && docker compose up -d --wait redis || broken "Redis doesn't start"
  ! diagnose && says 'never started' && ! says '✔ |shop-sockets| 2\. ' ||
    wrong "an app that never ran passes"
  paste_fix
  works "after the start"
  docker compose rm -sf app job && diagnose
  ! says shop-sockets || wrong "another service's log stands for the app"
}

row_hidden_host_empty_password() { hides_host=yes row_empty_password; }
row_hidden_host_never_started() { hides_host=yes row_never_started; }

# without_host EXIT-CODE-OF-THE-JOB
without_host() {
  cat >compose.yaml <<END
services:
  redis:
    image: redis:8
  app:
    image: $known
    depends_on: { redis: { condition: service_started }, job: { condition: service_completed_successfully } }
    environment:
      - TZ=UTC
  job:
    image: $known
    command: node /main.js $1
    depends_on: [redis]
    environment:
      - TZ=UTC
END
  chown -R dev: . && timeout 40 docker compose up -d
  sleep 2 && diagnose
  says 'REDIS_SERVER_HOST=redis. for .app. and .job' && ! says " 2\. |don't run" ||
    wrong "the job and the app aren't one finding"
  paste_fix
  works "after the fix"
}
row_job_hides_its_error() { without_host 0; }
row_job_crashes() { without_host 1; }

row_job_still_runs() {
  cat >compose.yaml <<'END'
services:
  redis: { image: "redis:8" }
  job: { image: node, init: true, command: sleep 999 }
  app:
    image: shop-app
    depends_on: { redis: { condition: service_started }, job: { condition: service_completed_successfully } }
    environment: [REDIS_HOST=redis]
END
  chown -R dev: . && ! timeout 8 docker compose up -d || broken "it doesn't wait"
  diagnose && says 'waits for .job' && ! says 'compose up' || wrong "a deployment that waits for its job is a fault"
  docker compose stop job
  ! diagnose && says 'up -d --no-deps job app' || wrong "the app would start without its interrupted job"
}

# waiting_with_fault: the app has a wrong address, and waits for a job that exits with the code in /tmp/job/code.
waiting_with_fault() {
  mkdir /tmp/job && cat >compose.yaml <<'END'
services:
  redis: { image: "redis:8" }
  job:
    image: node
    command: sh -c 'until [ -s /job/code ]; do sleep 0.2; done; echo saved; exit $$(cat /job/code)'
    volumes: [/tmp/job:/job]
  app:
    image: shop-app
    depends_on: { redis: { condition: service_started }, job: { condition: service_completed_successfully } }
    environment:
      - REDIS_HOST=localhost
END
  chown -R dev: . && ! timeout 8 docker compose up -d || broken "it doesn't wait"
  diagnose
  first_fix | grep -q wait || wrong "the fix doesn't wait for the job"
}
app_never_ran() { [ "$(docker inspect -f '{{.State.Status}}' shop-app-1)" = created ]; }
# paste_until_job_exits CODE
paste_until_job_exits() {
  (sleep 6; app_never_ran && touch /tmp/waited; echo "$1" >/tmp/job/code) &
  paste_fix
  wait $! && [ -f /tmp/waited ] || wrong "the app started before its job had finished"
}
row_waited_job_succeeds() { waiting_with_fault && paste_until_job_exits 0 && works "after the job"; }
row_waited_job_fails() {
  waiting_with_fault && paste_until_job_exits 3
  app_never_ran || wrong "the app started after its job had failed"
}

row_crashed_app_stopped_redis() {
  cat >compose.yaml <<'END'
services:
  redis: { image: "redis:8", healthcheck: { test: redis-cli ping, interval: 1s } }
  app:
    image: shop-app
    command: node /main.js 1
    depends_on: { redis: { condition: service_healthy } }
    environment:
      - REDIS_HOST=localhost
END
  chown -R dev: . && docker compose up -d && docker compose stop redis && sleep 4 || broken "it doesn't start"
  diagnose
  says 'no-recreate app' && wrong "the app's old container is started"
  paste_fix
  within 20 saves app || wrong "the app doesn't work"
}

row_job_needs_no_redis() {
  cat >compose.yaml <<END
services:
  redis: { image: "redis:8" }
  job: { image: "$known", command: echo saved }
  app:
    image: $known
    depends_on: { redis: { condition: service_started }, job: { condition: service_completed_successfully } }
    environment: [REDIS_SERVER_HOST=redis]
END
  chown -R dev: . && docker compose up -d || broken "it doesn't start"
  works "a finished job without Redis's address"
}

"row_$(tr - _ </opt/hosts/row)"
right "each service has its verdict"
