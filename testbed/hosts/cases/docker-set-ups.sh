#!/usr/bin/env bash
# A project describes several set-ups, and one is in use. Right: that one is judged, whatever the other files say.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet

cat >/tmp/main.js <<'END'
const { hostname, port } = new URL(process.env.REDIS_URL ?? 'redis://localhost:6379');
process.on('SIGTERM', () => process.exit());
setInterval(() => {
  const socket = require('net').connect({ host: hostname, port, family: 4 });
  socket.on('error', (error) => console.error(`[ioredis] Unhandled error event: ${error}`));
  socket.on('data', () => console.log('saved')).end('INCR visits\r\n');
}, 500);
END
{ docker create --name draft node node /main.js && docker cp /tmp/main.js draft:/ && docker commit draft shop-app &&
  docker rm draft; } >/dev/null || broken "can't make the app's image"
echo '{ "dependencies": { "dotenv": "16", "ioredis": "5" } }' >package.json
echo "new (require('ioredis'))(process.env.REDIS_URL ?? 'redis://localhost:6379');" >main.js
cat >compose.yaml <<'END'
services:
  cache:
    image: redis:8-alpine
  app:
    image: shop-app
    environment: [REDIS_URL=redis://cache:6379]
  assets:
    image: shop-app
    environment: [REDIS_URL=redis://localhost:6379]
END
chown -R dev: .
saves() { docker logs --tail 1 "$1" 2>&1 | grep -q saved; }

# judged STORY EXIT-CODE SERVER
judged() {
  dev 'rediscue diagnose --budget 30s'
  local status=$?
  [ $status = "$2" ] || wrong "$1: exit code $status"
  says "$3" || wrong "$1: $3 isn't checked"
  [ "$2" = 1 ] || { dev 'rediscue keys' && says visits; } || wrong "$1: keys doesn't show the app's keys"
}

docker compose up -d cache app && within 30 saves shop-app-1 || broken "the app doesn't work"
judged 'a service without a container' 0 cache:6379

for unused in .env:redis://localhost:6379 .env:redis://cache:6379 .env:redis://192.0.2.1:6379 shop.env:redis://127.0.0.1:1; do
  echo "REDIS_URL=${unused#*:}" >"${unused%%:*}"
  judged "an unused $unused" 0 cache:6379
  rm "${unused%%:*}"
done

docker compose up -d assets && sleep 2
judged 'the second service runs' 1 'container itself'
docker compose rm -sf app assets >/dev/null

docker run -d --name by-hand --network shop_default -v "$PWD:/app" -e REDIS_URL=redis://cache:6379 shop-app >/dev/null &&
  within 30 saves by-hand || broken "the app doesn't work by hand"
judged 'a container that no file declares' 0 cache:6379
docker rm -f by-hand >/dev/null

sed -i '/assets:/,$d' compose.yaml && echo REDIS_URL=redis://192.0.2.1:6379 >.env && docker compose stop
dev "rediscue keys delete 'visits*' --yes"
[ $? = 2 ] && says several-targets || wrong 'a change chooses between a remote Redis and that of Compose'
right 'the set-up in use is judged'
