#!/usr/bin/env bash
# Compose gets neither the password nor the port of the host, and two apps run on the host (Budibase/budibase#3731).
# Right: both variables are named once, the random port goes into no setting, and the fix lasts.
. "$(dirname "$0")/lib.sh"
on docker
mkdir -p hosting packages/{server,worker}
echo '{"workspaces":["packages/*"]}' >package.json
for app in packages/*; do
  echo '{"dependencies":{"ioredis":"5","dotenv":"16"}}' >$app/package.json
  printf '%s\n' REDIS_URL=redis://localhost:6379 REDIS_PASSWORD=kq83hvTz01mmXa7p >$app/.env
done
cat >hosting/compose.yaml <<'END'
services:
  redis:
    image: redis:8
    restart: on-failure
    command: redis-server --requirepass ${REDIS_PASSWORD}
    ports:
      - "${REDIS_PORT}:6379"
END
chown -R dev .
compose='docker compose --progress quiet -f hosting/compose.yaml'
dev "$compose up -d" && within 15 sh -c "$compose logs | grep FATAL" || broken "it starts"
dev 'rediscue diagnose'
says "Create hosting/.env.* your app's password .REDIS_PASSWORD in packages/" || wrong "it doesn't say which password"
says 'add .ports:' && wrong "it advises a second key"
says 'on the host and connect.* on the host and connect' && wrong "it says the same twice"

dev "echo REDIS_PASSWORD=kq83hvTz01mmXa7p >hosting/.env; $compose up -d"
within 15 sh -c "$compose logs | grep Ready" || broken "it doesn't start"
dev 'rediscue diagnose'
says 'random port.* REDIS_PORT .hosting/compose.yaml:7. is empty' || wrong "it doesn't name the variable"
sed -i s/:6379/:32700/ packages/*/.env && dev 'rediscue diagnose'
says 'Use that port|Did you mean' && wrong "it offers the random port in place of an earlier one"
sed -i s/:32700/:6379/ packages/*/.env
dev 'rediscue diagnose --fix --yes'
grep -q localhost:6379 packages/server/.env || wrong "the app got the random port"
paste_fix
within 15 replies PONG -a kq83hvTz01mmXa7p ping || wrong "the port isn't published"
dev "$compose down && $compose up -d"
within 15 replies PONG -a kq83hvTz01mmXa7p ping || wrong "the fix doesn't last"

dev "$compose down" && docker run -d --name tests -p 6379 redis && sleep 2 && rm -r hosting
dev 'rediscue diagnose'
says publish-port && wrong "it would create somebody else's container again"
docker rm -f tests
printf '%s\n' services: '  redis: { image: redis, ports: ["127.0.0.1:6379:6379"] }' \
  '  tests:' '    image: redis' '    ports: ["6379"]' >compose.yaml && chown dev compose.yaml
dev 'docker compose --progress quiet up -d tests && sleep 2; rediscue diagnose --fix --yes'
[ "$(grep -c 6379:6379 compose.yaml)" = 1 ] || wrong "two services have one port"
right "the port is fixed"
