#!/usr/bin/env bash
# A compose service has its password from a variable, and a run changes it. Right: after exit code 0, the app's password
# works after a restart and in a new container, with all keys. Otherwise the run names the step that is left.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
old=old-S3cret-0123456789 env_file=.env

compose() { docker compose --env-file $env_file "$@"; }
options='--requirepass ${REDIS_PASSWORD}' user='' more=''
up() {
  printf '%s\n' 'volumes: { one: {} }' services: '  redis:' '    image: redis:8' '    ports: ["127.0.0.1:6379:6379"]' \
    '    volumes: ["one:/data"]' "    command: redis-server $options" '  app:' \
    '    image: node' '    command: [sleep, "999"]' '    stop_signal: SIGKILL' '    environment:' \
    "      REDIS_URL: redis://$user:\${REDIS_PASSWORD}@redis:6379" "$more" >compose.yaml
  echo "REDIS_PASSWORD=$old" >$env_file
  chown -R dev: . && compose up -d && within 30 as_app PONG ping || broken "no Redis"
  as_app 100 eval 'for n = 1, 100 do redis.call("SET", "order:" .. n, n) end return 100' 0 || broken "no keys"
}
app_password() { docker inspect -f '{{.Config.Env}}' shop-app-1 | grep -oP '//\w*:\K[^@]+'; }
as_app() { REDISCLI_AUTH=$(app_password) replies "$1" ${user:+--user $user} "${@:2}"; }
whole() { within 20 as_app PONG ping || wrong "the app is locked out $1"; as_app 100 dbsize || wrong "keys are lost $1"; }
lasts() {
  whole "by the run"
  [ "$(app_password)" != $old ] || wrong "the app has the old password"
  compose restart -t 2 redis; whole "by a restart"
  ! replies PONG ping || wrong "a restart opens Redis"
  compose down && compose up -d; whole "by down and up"
}
finished() { dev "rediscue $* --yes" || wrong "the run doesn't finish"; lasts; }
# by_steps COMMAND: it exits with 1, and the commands that it prints finish the job.
by_steps() {
  dev "rediscue $* --yes"; [ $? = 1 ] && says recreate-container || wrong "no exit code 1 that names the step"
  tr -s ' \n' ' ' <$out | grep -oE 'docker compose [^.]*(\.env [^.]*)?-force-recreate app' | head -n 1 >/tmp/pasted
  dev 'bash -ev /tmp/pasted && rediscue run recreate-container --yes' || wrong "the last step fails"
  lasts
}

row_set() { up; finished run set-app-password; }
row_set_env_file() { env_file=prod.env; row_set; }
row_undo_of_set() {
  up; dev 'rediscue run set-app-password --yes' && dev 'rediscue undo --yes' || wrong "the undo fails"
  [ "$(app_password)" = $old ] || wrong "the app keeps the new password"
  old=none; lasts
}
row_set_with_host_app() { up; echo "REDIS_URL=redis://:$old@127.0.0.1:6379" >>.env; by_steps run set-app-password; }
# A client that stays connected, in the container of the app or in one that the project doesn't have.
client=(node -e "require('net').connect(6379, 'redis').write('AUTH $old\r\n')")
is_connected() { within 20 as_app cmd=auth client list || broken "no client"; }
row_set_with_connected_app() { up; docker exec -d shop-app-1 "${client[@]}"; is_connected; finished run set-app-password; }
row_set_with_other_client() {
  up; docker run -d --network shop_default node "${client[@]}"; is_connected
  dev 'rediscue run set-app-password --yes'; [ $? = 1 ] && says recreate-container || wrong "the last step isn't named"
  REDISCLI_AUTH=$old replies PONG ping || wrong "the other client is locked out"
}
row_set_in_older_container() {
  options=''; up; sed -i 's/command: redis-server/& --requirepass ${REDIS_PASSWORD}/' compose.yaml
  old=none; finished run set-app-password
}
# cancelled COMMAND: Ctrl-C when the container of Redis has stopped.
cancelled() {
  rediscue "$@" --yes >$out 2>&1 &
  local run=$!
  read -r < <(timeout 60 docker events --filter event=die --filter label=com.docker.compose.service=redis) ||
    broken "nothing is stopped"
  kill -INT $run; wait $run; cat $out
}
row_set_cancelled() {
  up; cancelled run set-app-password; whole "by Ctrl-C"
  ! says 'locked out' || wrong "false alarm"
  rediscue run resume --yes || { rediscue undo --yes && rediscue run set-app-password --yes; } || wrong "no way on"
  lasts
}
row_undo_of_set_cancelled() {
  up; rediscue run set-app-password --yes || wrong "the run doesn't finish"
  cancelled undo
  within 5 as_app PONG ping || says 'locked out.*rediscue undo' || wrong "nothing says that the app is locked out"
  rediscue undo --yes || wrong "the undo fails"
  old=none; lasts
}
row_set_with_failed_start() {
  up; sed -i 's/command: redis-server/& --loadmodule missing.so/' compose.yaml
  ! dev 'rediscue run set-app-password --yes' && says 'missing.so' || wrong "no failure"
  whole "by the failure"
}
row_restart_with_blind_health_check() {
  up; sed -i '/command: redis-server/a\    healthcheck: { test: redis-cli -a outdated incr ping, interval: 300ms }' compose.yaml
  compose up -d && within 30 as_app errorstat_WRONGPASS info errorstats || broken "no health check"
  dev 'rediscue run restart-redis --yes' || wrong "false alarm"
}
row_rotate() { up; by_steps run rotate-passwords; }
row_rotate_env_file() { env_file=prod.env; row_rotate; }
row_rotate_named_user() {
  user=app options='--user app on ">${REDIS_PASSWORD}" allkeys allchannels +@all --user default off'; row_rotate
}
row_acl_rotate() { up; by_steps acl rotate --wait 2s; }
row_replica_without_link() {
  more='  replica: { image: redis:8, command: "redis-server --replicaof redis 6379 --requirepass ${REDIS_PASSWORD}" }'
  up; dev 'rediscue run rotate-passwords --yes'
  [ $? = 3 ] && says '`replica` runs' && grep -q $old .env || wrong "the replica is left out"
  dev 'rediscue diagnose'; says 'replica.*masterauth|masterauth.*replica' || wrong "the refusal has no way on"
  ! dev 'rediscue run set-app-password --yes' && says '`replica` runs' || wrong "nothing names the replica"
  sed -i 's/--replicaof/--masterauth ${REDIS_PASSWORD} &/' compose.yaml
  compose up -d && within 30 as_app state=online info replication || broken "no link"
  dev 'rediscue run rotate-passwords --dry-run' || wrong "a healthy pair is refused"
}

"row_$(tr - _ </opt/hosts/row)"
right "the password lasts"
