#!/usr/bin/env bash
# The examples CastMatch and MeStocker, each with Redis in a container, are broken by their own scripts.
# Right: the printed steps alone fix them, and the data stays.
export HOSTS_FILES=$PWD/examples
. "$(dirname "$0")/lib.sh" && on docker || exit 2
chown -R dev ../files
docker tag redis redis:8.2.13
has_data() { REDISCLI_AUTH=$(sed -n 's/^REDIS_PASSWORD=//p' .env) replies "${@}"; }

cd ../files/castmatch
dev 'node repair.mjs && docker compose --progress quiet up -d --wait redis' && has_data OK set chat king ||
  broken "CastMatch doesn't start"
for fault in incident exited unpublished duplicate; do
  dev "node break.mjs $fault" || broken "no fault $fault"
  dev 'rediscue diagnose'
  says 'data (directory|folder) /data' && wrong "it takes this machine's /data for the container's"
  [ $fault != unpublished ] || install -d -m 750 /data
  if [ $fault = duplicate ]; then dev 'rediscue diagnose -v | grep -A 9 "same port"'; fi
  [ $fault != incident ] || says 'castmatch-redis is not running.*publish port 6379' || wrong "the port isn't named"
  sed -i 's/diagnose --fix$/& --yes/' $out
  paste_fix
  within 10 has_data king get chat && dev 'rediscue diagnose' && ! says redis-old || wrong "CastMatch: $fault stays"
done
docker rm -f castmatch-redis

cd ../mestocker
# The file is read-only there: after the scripts' CONFIG REWRITE, Redis 8 would load its modules twice, and not start.
dev "mkdir data && echo 'port 6379' >redis.conf"
docker run -d --name payments -p 127.0.0.1:6379:6379 -v "$PWD/data:/data" -v "$PWD/redis.conf:/etc/redis.conf:ro" \
  redis /etc/redis.conf
within 10 replies OK set order paid && dev 'node repair.mjs && node break.mjs' || broken "MeStocker doesn't start"
dev 'rediscue diagnose' && wrong "MeStocker: nothing found"
sed -n 's/^REDIS_PASSWORD=//p' .env | paste_fix
docker restart payments
within 10 replies NOAUTH ping && has_data paid get order && dev 'rediscue diagnose' || wrong "MeStocker stays broken"
dev 'rediscue undo --yes' && [ "$(cat redis.conf)" = 'port 6379' ] || wrong "the undo leaves the password"
docker rm -f payments

# No image with Python can be pulled here, so redis-cli writes with the URL that each client has.
cd ../mestocker-compose
docker tag redis python:3.13-slim
write='redis-cli --no-auth-warning -u "$(echo "$REDIS_URL" | sed "s,//:,//default:,")" incr payments'
both_pay() {
  [ "$(REDIS_URL=${host_url:-$(grep -o 'redis://[^"]*' app/config.py)} sh -c "$write" 2>&1)" = "$1" ] &&
    [ "$(docker compose exec -T backend sh -c "$write" 2>&1 </dev/null)" = $(($1 + 1)) ]
}
dev 'docker compose --progress quiet up -d' && within 10 replies PONG ping || broken "two clients don't start"
dev 'rediscue diagnose'
says 'app/config.py:3.*Remove the password' || wrong "the host's password isn't named"
cp app/config.py /tmp && sed -i '3s/:dev-redis-password@//' app/config.py
both_pay 1 || wrong "a client fails without the password"
cp /tmp/config.py app
dev 'rediscue run set-app-password --yes' && cmp /tmp/config.py app/config.py || wrong "the run fails, or changes code"
says 'app/config.py stays.*password in REDIS_URL' || wrong "nothing says what the host needs"
host_url=$(grep -o 'redis://.*' compose.yml | sed s/@redis/@localhost/)
both_pay 3 || wrong "the run locks a client out"
docker compose restart redis
within 10 replies NOAUTH ping && both_pay 5 || wrong "the password doesn't survive a restart"
docker compose down && docker compose up -d
within 10 replies NOAUTH ping && both_pay 7 || wrong "the password doesn't survive down and up"
right "the printed steps fix both"
