#!/usr/bin/env bash
# Only Redis was started from compose.dev.yaml. The app runs on the host, with the name that its container would use.
# Right: the report leads to watching the app, and that report's steps make it work, with its keys.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet

cat >compose.dev.yaml <<'END'
services:
  app: { build: ., environment: { REDIS_URL: "redis://redis:6379" } }
  redis:
    image: redis:8-alpine
    volumes: ["./redis-data:/var/lib/redis"]
END
cat >app.js <<'END'
process.loadEnvFile();
const { hostname, port } = new URL(process.env.REDIS_URL);
require('net').connect(port, hostname).end('*2\r\n$3\r\nGET\r\n$5\r\norder\r\n').pipe(process.stdout);
END
echo '{ "scripts": { "start": "node app.js" } }' >package.json
printf 'FROM node:24-alpine\nCOPY . .\n' >Dockerfile && echo REDIS_URL=redis://redis:6379 >.env && chown -R dev .
compose() { docker compose -f compose.dev.yaml "$@"; }
has_order() { node app.js | grep -q paid; }
compose up -d redis && within 10 docker exec shop-redis-1 redis-cli set order paid || broken "no start"

dev 'rediscue diagnose'
says 'rediscue diagnose -- npm start' || wrong "it doesn't say that the app wasn't checked"
dev 'rediscue diagnose -- npm start'
says 'with 127.0.0.1' && says 'rediscue run recreate-container' || wrong "a step is missing"
grep -o 'ports: \[.*\]' $out | sed 's/^/    /' >>compose.dev.yaml && sed -i 's|//redis|//127.0.0.1|' .env
dev 'rediscue run recreate-container --yes'
compose down && compose up -d redis && within 10 has_order || wrong "the app doesn't get its key"
right "the app on the host reaches Redis"
