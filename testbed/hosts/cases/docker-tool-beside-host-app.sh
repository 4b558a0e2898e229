#!/usr/bin/env bash
# The app is developed on the host. Compose runs Redis, and a ready-made image that may be a tool or the app.
# Right: if the host's settings don't lead to that Redis, the report has both readings, and no error.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
docker tag node example/queue-viewer
echo '{ "scripts": { "start": "node main.js" }, "dependencies": { "dotenv": "16", "ioredis": "5" } }' >package.json
echo "require('dotenv').config(); new (require('ioredis'))(process.env.REDIS_URL);" >main.js
cat >compose.yaml <<'END'
services:
  cache:
    image: redis:8-alpine
    ports: ["127.0.0.1:6379:6379"]
  viewer:
    image: example/queue-viewer
    init: true
    command: [node, -e, "require('net').connect(6379, 'cache')"]
    environment: [REDIS_URL=redis://cache:6379]
    depends_on: [cache]
END
chown -R dev: .
docker compose up -d cache && within 15 replies PONG ping && docker compose up -d || broken "it doesn't start"
diagnose_with() { dev "echo REDIS_URL=redis://$1 >.env && rediscue diagnose --budget 30s" || wrong "$1: exit code $?"; }

for address in localhost:6380 cache:6379 :kq83hvTz01mmXa7p@localhost:6379; do
  diagnose_with $address
  says 'If `viewer` is your app.*on the host.*\.env:1' || wrong "$address: the report has only one reading"
done
diagnose_with localhost:6379
says 'is your app' && wrong "right settings are doubted"

echo '    volumes: [".:/app"]' >>compose.yaml && docker compose up -d
diagnose_with localhost:6380
says 'is your app' && wrong "a container that mounts the code is doubted"
right "only the project's own container stands for the app"
