#!/usr/bin/env bash
# An app on the host and its container read one .env, whose URL has localhost, a password and a database.
# Right: both work after the fix, the password stays out of compose.yaml, and Redis keeps its container.
# Another checkout gets what it got before, and a new password reaches both apps.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
secret=kq83hvTz01mmXa7p
url=redis://default:$secret@localhost:6380/2
echo "REDIS_URL=\"$url\" # cache" >.env
echo "requirepass $secret" >redis.conf
echo '{"dependencies":{"ioredis":"5","dotenv":"16"}}' >package.json
echo "require('dotenv').config(); const Redis = require('ioredis'); new Redis(process.env.REDIS_URL);" >main.js
cat >compose.yaml <<'END'
services:
  redis:
    image: redis:8-alpine
    command: redis-server /etc/redis.conf --hz 10
    ports: ["127.0.0.1:6380:6379"]
    volumes: ["./redis.conf:/etc/redis.conf"]
  app:
    image: node:24-alpine
    command: sleep 999
    stop_signal: SIGKILL
    depends_on: [redis]
    volumes: [".:/app"]
    env_file: .env
END
export COMPOSE_PROGRESS=quiet
chown -R dev . && docker compose up -d && within 10 replies OK -u $url set order paid || broken "it doesn't start"
container=$(docker compose ps -q redis)
# A plain `compose up app` would now replace Redis.
sed -i 's/--hz 10/--hz 20/' compose.yaml
cat .env compose.yaml >/tmp/before

dev 'rediscue diagnose'
dev 'rediscue diagnose --fix --yes'
says $secret && wrong "the password is printed"
paste_fix
url_of_app=$(docker compose exec -T app node -p process.env.REDIS_URL)
[ "$url_of_app" = "${url/localhost:6380/redis:6379}" ] || wrong "the container has $url_of_app"
(. ./.env && replies paid -u "$REDIS_URL" get order) || wrong "the app on the host is broken"
grep -l $secret compose.yaml $(find .rediscue -type f -not -path '*/old-files/*') && wrong "the password was copied"
[ "$(docker compose ps -q redis)" = "$container" ] || wrong "Redis was replaced"
dev 'rediscue diagnose' || wrong "it stays broken"
mkdir ../other && cp compose.yaml ../other && echo REDIS_URL=rediss://cache.shop.internal >../other/.env
(cd ../other && docker compose config) | grep -q 'REDIS_URL: rediss://cache' || wrong "another checkout has changed"
dev 'rediscue undo --yes' && cat .env compose.yaml | cmp - /tmp/before || wrong "the fix isn't undone"
docker compose up -d --no-deps app

dev 'rediscue diagnose --fix --yes'
docker compose up -d --no-deps app
dev 'rediscue run rotate-passwords --yes' && docker compose up -d --no-deps app &&
  dev 'rediscue run remove-old-passwords --yes' || wrong "no new password"
grep -q $secret .env && wrong "a line keeps the old password"
(. ./.env && replies paid -u "$REDIS_URL" get order) || wrong "the app on the host is locked out"
right "the host and the container each have their address"
