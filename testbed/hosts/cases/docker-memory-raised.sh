#!/usr/bin/env bash
# An app logs OOM twice a second, until the runbook raises the limit.
# Right: neither the runbook nor a diagnosis right after it says that the memory is full.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet

cat >main.js <<'JS'
process.on('SIGTERM', () => process.exit());
const socket = require('net').connect({ host: process.env.REDIS_HOST, port: 6379, family: 4 });
socket.on('data', (data) => {
  if (data[0] !== '-'.charCodeAt(0)) return;
  console.log(`ReplyError: ${String(data).slice(1).trim()}`);
  if (process.env.HABIT === 'exits') process.exit(1);
});
setInterval(() => socket.write('INCR visits\r\n'), 500);
JS

# full HABIT
full() {
  cat >compose.yaml <<YAML
services:
  redis: { image: "redis:8", command: redis-server --maxmemory 8mb, volumes: ["data:/data"] }
  app:
    image: node
    command: node /main.js
    restart: always
    volumes: [./main.js:/main.js]
    depends_on: [redis]
    environment: [REDIS_HOST=redis, HABIT=$1]
volumes: { data: {} }
YAML
  chown -R dev: . && docker compose up -d && sleep 2 &&
    docker compose exec redis redis-cli setrange big 9000000 x &&
    within 15 sh -c 'docker logs shop-app-1 | grep OOM' || broken "the memory isn't full"
  sleep 3
  dev 'rediscue run raise-memory-limit --yes'
  says 'memory is full, so' && wrong "the runbook ends with a full memory"
  dev 'rediscue diagnose'
  says 'memory is full|has reached .maxmemory' && wrong "the memory is still called full"
}
row_app_goes_on() { full stays; }
row_app_exits() { full exits; }

"row_$(tr - _ </opt/hosts/row)"
right "the old error isn't told as the present state"
