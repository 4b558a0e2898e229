#!/usr/bin/env bash
# A running compose service is changed. Right: a restart and a new container have the change and all keys, no other
# server gets it, and until then both the result and the diagnosis say what is left to do.
. "$(dirname "$0")/lib.sh" && on docker || exit 2
export COMPOSE_PROGRESS=quiet
local_project

# up LINE …: starts the service redis with these lines, and the services in $more.
up() {
  { printf '%s\n' 'volumes: { one: {}, two: {} }' services: "  redis:${anchor:-}"
    printf '    %s\n' "image: ${image:-redis:8}" 'ports: ["127.0.0.1:6379:6379"]' "$@"
    echo "${more:-}"; } >compose.yaml
  chown -R dev: . && docker compose up -d && within 30 replies PONG ping || broken "no Redis"
}
keys=0
write() { keys=$((keys + 100)); seq $keys | sed 's/.*/SET order:& &/' | redis-cli >/dev/null; }
whole() { within 20 replies PONG ping && [ "$(redis-cli dbsize)" = $keys ] || wrong "keys are lost $1"; }
restart() { docker compose restart --no-deps -t 2 redis || broken "no restart"; whole "by a restart"; }
# lasts NAME VALUE
lasts() {
  restart; replies "$2" config get "$1" || wrong "a restart undoes $1"
  write; docker compose up -d --force-recreate -t 2; whole "by up"
  replies "$2" config get "$1" || wrong "a new container lacks $1"
  [ -z "$(reported)" ] || wrong "false alarm"
}
reported() {
  runuser -u dev -- rediscue diagnose --json | jq -r '.findings[] | select(.code == "config/undone-by-start").severity'
}
last_step() {
  # `paste_fix` echoes its own last lines.
  local step=$(grep -v 'kept.*status\|status.*kept' $out | tail -n 1 | grep -oE 'rediscue run recreate-container[^`]*')
  [ -n "$step" ] && ! grep -q Done $out || wrong "the result doesn't end with the new container"
  [ "$(reported)" = error ] || wrong "diagnose is silent"
  dev "$step --yes" || wrong "the last step fails"
}
apply() { dev "rediscue config apply $* --yes" || wrong "the change fails"; }
# unfinished COMMAND: it works, but a restart would lose keys.
unfinished() { dev "rediscue $* --yes"; [ $? = 1 ] && says 'A restart gives .* loses' || wrong "no exit code 1 that names the loss"; }
log_on() { unfinished config apply appendonly=yes "$@"; }
data='volumes: ["one:/data"]' with_file='volumes: ["one:/data", "./redis.conf:/etc/redis.conf:ro"]'
reads='command: redis-server /etc/redis.conf'

row_command() { up "$data"; write; log_on; last_step; lasts appendonly yes; }
# The old container writes no log, and `up` would load the one that the new container has left.
row_new_container_undone() {
  up "$data"; write; log_on; last_step
  dev 'rediscue undo --yes'; [ $? = 1 ] && says 'los(es|t)' || wrong "no exit code 1 that names the loss"
  write; dev 'rediscue run recreate-container --yes' || wrong "there is no way on"
  whole "by the way on"; lasts appendonly yes
}
row_empty_server() {
  up "$data"; log_on; write; last_step; lasts appendonly yes
  docker compose down && docker compose up -d; whole "by down and up"; dev 'rediscue diagnose' || wrong "it isn't healthy"
}
row_log_off() {
  up "$data" 'command: redis-server --appendonly yes'; write
  unfinished config apply appendonly=no; write; last_step; lasts appendonly no
}
row_runbook_in_command() {
  up "$data" 'command: redis-server --save ""'; write
  unfinished run enable-persistence; last_step; lasts appendonly yes
}
row_docker_run() {
  local start='docker run -d --name cache -p 127.0.0.1:6379:6379 -v one:/data redis:8'
  $start --appendonly yes && within 30 replies PONG ping || broken "no Redis"
  write; apply hz=20; unfinished config apply appendonly=no --accept-data-loss
  says 'create cache again with `--appendonly no`' || wrong "no way on"
  write; docker stop cache && docker rm cache && $start --appendonly no; whole "by the advice"
  apply appendonly=yes; write; docker restart cache; whole "by a restart, after exit code 0"
}
# log_by_new_container ARGUMENTS-OF-docker-run …
log_by_new_container() {
  docker run -d --name cache -p 127.0.0.1:6379:6379 "$@" && within 30 replies PONG ping || broken "no Redis"
  write; log_on ${typed:-}; write; last_step
  write; docker restart cache; whole "by a restart"
  replies yes config get appendonly && [ -z "$(reported)" ] || wrong "a restart undoes appendonly"
}
row_docker_run_log() {
  log_by_new_container -v one:/data redis:8 --save ''
  write; dev 'rediscue undo --yes' || wrong "the undo fails"
  whole "by the undo"; write; docker restart cache; whole "by a restart after the undo"
}
row_docker_run_log_with_program() {
  docker run -d --name cache -p 127.0.0.1:6379:6379 -v one:/data redis:8 redis-server --save '' &&
    within 30 replies PONG ping || broken "no Redis"
  write; log_on; says recreate-container && replies yes config get appendonly || wrong "the change is undone"
  dev 'rediscue run recreate-container --yes' || wrong "the last step fails"
  write; docker restart cache; whole "by a restart"
}
row_docker_run_log_by_runbook() {
  log_on() { unfinished run enable-persistence; }; log_by_new_container -v one:/data redis:8 --save ''
}
row_docker_run_log_without_volume() {
  typed='--target redis://127.0.0.1:6379'; log_by_new_container redis:8 redis-server --appendonly no --save ''
}
row_typed_url() {
  up "$data"; write
  local typed='rediscue config apply appendonly=yes --target redis://127.0.0.1:6379 --yes'
  dev "cd \$(mktemp -d) && $typed" && wrong "it ends with 0"
  says 'without a URL' || wrong "no way on"
  log_on; last_step; lasts appendonly yes
}
row_agent() {
  up "$data"; write; log_on
  dev 'timeout 30 rediscue watch'; says 'A restart gives|next start undoes' || wrong "the agent is silent"
}
row_undo() {
  up "$data"; write; log_on; last_step
  unfinished undo; write; last_step; lasts appendonly no
}
row_undo_without_snapshots() {
  up "$data" 'command: redis-server --save ""'; write; replies OK config set appendonly yes
  log_on; dev 'rediscue run recreate-container --yes' || wrong "no new container"
  dev 'rediscue undo config-1 --yes' && wrong "the undo ends with 0"
  says 'loses all keys' || wrong "the undo doesn't warn of the next container"
  says recreate-container && wrong "the undo advises a container that saves nothing"
  dev 'rediscue run recreate-container --yes'; says 'a restart loses all data' || wrong "the new container has no warning"
  whole "by the new container"
}
row_other_inputs() {
  up "$data" 'command: redis-server --appendonly ${AOF:-no} --save ""'
  echo AOF=yes >prod.env; docker compose --env-file prod.env up -d -t 2; whole "at first"; write
  [ -z "$(reported)" ] || wrong "false alarm for an env file"
  local other=$(mktemp --suffix .yaml); chmod a+r "$other"
  echo 'services: { redis: { command: redis-server --save "" --appendonly yes } }' >"$other"
  docker compose -f compose.yaml -f "$other" up -d -t 2; whole "by the second file"
  [ -z "$(reported)" ] || wrong "false alarm for a file elsewhere"
  sed -i 's/ --appendonly yes//' "$other"; [ "$(reported)" = error ] || wrong "a file elsewhere hides a loss"
  chmod 600 "$other"; dev 'rediscue diagnose' && says "Not checked.*$(basename "$other")" || wrong "no word of an unread file"
}
row_env_file() {
  up "$data" 'command: redis-server --appendonly yes --save "" --hz ${HZ:-10}'
  echo HZ=20 >prod.env; docker compose --env-file prod.env up -d -t 2; whole "at first"; write
  sed -i 's/--appendonly yes //' compose.yaml
  ! dev 'rediscue diagnose' && says 'loses all keys' || wrong "an env file hides the loss"
  paste_fix; dev 'rediscue diagnose' || wrong "the advice doesn't help"
  dev 'rediscue run recreate-container --yes' && replies 20 config get hz || wrong "the new container lacks the env file"
  docker compose --env-file prod.env down && docker compose --env-file prod.env up -d; whole "by down and up"
  rm prod.env; dev 'rediscue diagnose' && says 'Not checked.*prod.env' || wrong "no word of the missing env file"
}
row_undo_with_edited_file() {
  echo 'hz 10' >redis.conf; up "$with_file" "$reads"; write; echo 'hz 15' >redis.conf
  sed -i 's/command: .*/& --timeout 300/' compose.yaml
  dev 'rediscue run recreate-container --yes' || wrong "no new container"
  ! dev 'rediscue undo --yes' && grep -q "isn't as before: hz$" $out || wrong "the undo doesn't name what it leaves"
  whole "by the undo"
}
row_terminal() {
  up "$data"; write
  dev '{ for _ in 1 2 3 4 5 6 7 8; do sleep 3; echo y; done; } | script -qec "rediscue config apply hz=20" /dev/null'
  lasts hz 20
}
row_step_left_out() {
  up "$data"; write; log_on; restart; write
  ! dev 'rediscue diagnose' || wrong "nothing warns of the old log"
  paste_fix; last_step; lasts appendonly yes
}
row_step_after_reboot() { up "$data"; write; log_on; restart; write; last_step; lasts appendonly yes; }
row_down_after_reboot() {
  up "$data"; write; log_on; restart; write; docker compose down
  dev 'rediscue diagnose'; says 'set `--appendonly no`' || wrong "the advice loads the old log"
  paste_fix; says dump.rdb && sed -i 's/appendonly yes/appendonly no/' compose.yaml && docker compose up -d
  whole "by the advice"
}
row_restarted_empty() {
  up "$data" 'command: redis-server --save ""'; write; log_on
  docker compose restart -t 2 && within 20 replies PONG ping && replies OK set order:1 newer || broken "no restart"
  ! dev 'rediscue diagnose' || wrong "nothing warns of the old log"
  paste_fix; local restore=$(grep -oE 'rediscue backup restore .*' $out); last_step
  dev "${restore:-false} --yes" && replies newer get order:1 || wrong "no way back to the old keys"
  lasts appendonly yes
}
row_old_log_with_password() {
  local password=S3cret-0123456789; rm .env; export REDISCLI_AUTH=$password
  up "$data" "command: redis-server --save '' --requirepass $password"; write; leave_log
  mkdir -m 777 ../other && cd ../other
  REDISCLI_AUTH='' dev "rediscue config apply appendonly=yes --yes --target redis://:$password@127.0.0.1:6379"
  says 'REDISCLI_AUTH: rediscue backup restore' || wrong "nothing says that the restore needs the password"
  dev "$(grep -oE 'rediscue backup restore .*' $out) --yes"; whole "after the restore"
}
row_old_log_not_copied() {
  up "$data" 'command: redis-server --save ""'; write; leave_log
  docker exec shop-redis-1 sh -c 'rm appendonlydir/*.incr.aof'
  ! dev 'rediscue config apply appendonly=yes hz=20 --yes' && says "can't be copied" &&
    replies no config get appendonly || wrong "the old log is replaced without a copy"
  says 'add --accept-data-loss' || wrong "the way on is another change"
  log_on hz=20 --accept-data-loss
  says 'no copy' && replies yes config get appendonly || wrong "the way on fails"
}
leave_log() {
  replies OK config set appendonly yes && within 10 replies aof_rewrite_in_progress:0 info persistence &&
    docker compose restart -t 2 && within 20 replies PONG ping || broken "no old log"
}
row_repeated() {
  up "$data"; write; log_on; log_on --json; says '"next"' || wrong "JSON lacks the step"
  dev 'rediscue run config --set settings=appendonly=yes --yes'; says recreate-container || wrong "the runbook lacks it"
  log_on; last_step; lasts appendonly yes
}
row_set_by_hand() {
  up "$data"; write; replies OK config set maxmemory 100mb notify-keyspace-events Ex appendonly yes || broken "not set"
  apply hz=20; dev 'rediscue run recreate-container --yes' && says 'only in memory' || wrong "the last step fails"
  replies 104857600 config get maxmemory && replies xE config get notify-keyspace-events &&
    replies yes config get appendonly || wrong "a new container lacks what was set by hand"
  whole "by a new container"
}
row_rotation() {
  echo 'REDIS_URL=redis://:old-S3cret-0123456789@127.0.0.1:6379' >.env; export REDISCLI_AUTH=old-S3cret-0123456789
  up "$data" "command: redis-server --requirepass $REDISCLI_AUTH"; write; unset REDISCLI_AUTH
  ! dev 'rediscue run rotate-passwords --yes' && says recreate-container || wrong "the old container isn't named"
  ! dev 'rediscue diagnose' || wrong "diagnose is silent"
  paste_fix; export REDISCLI_AUTH=$(grep -oP '//:\K[^@]+' .env); lasts appendonly no
}
row_named_user() {
  echo 'REDIS_URL=redis://app:S3cret-0123456789@127.0.0.1:6379' >.env
  REDISCLI_AUTH=of-the-admin up "$data" 'command: redis-server --requirepass of-the-admin'
  REDISCLI_AUTH=of-the-admin redis-cli acl setuser app on '>S3cret-0123456789' allkeys allchannels +@all
  dev 'rediscue diagnose'; says 'user only in memory' || wrong "diagnose is silent"
  sed -i "s/command: .*/& --user app on '>S3cret-0123456789' allkeys allchannels +@all/" compose.yaml
  ! dev 'rediscue diagnose' || wrong "the container still lacks the user"
  paste_fix; docker compose restart && within 20 dev 'rediscue diagnose' && [ -z "$(reported)" ] || wrong "it doesn't last"
}
row_acl_file() {
  echo 'REDIS_URL=redis://app:newer-0123456789@127.0.0.1:6379' >.env
  printf '%s\n' 'user default off' 'user app on >older ~* &* +@all' >../users.acl
  docker run -d --name cache -p 127.0.0.1:6379:6379 -v one:/data -v /home/dev/users.acl:/users.acl redis:8 --aclfile /users.acl
  within 30 replies OK --user app --pass older acl setuser app '>newer-0123456789' || broken "no Redis"
  ! dev 'rediscue diagnose' && says 'another password' || wrong "diagnose is silent"
  printf '%s\n' 'user default off' 'user app on >newer-0123456789 ~* &* +@all' >../users.acl
  [ -z "$(reported)" ] || wrong "false alarm"
}
row_stack() {
  image=redis/redis-stack-server; up "$data" 'environment: ["REDIS_ARGS=--hz 15"]'; write
  log_on; last_step; lasts appendonly yes
}
row_bitnami() {
  image=bitnami/redis; up 'volumes: ["one:/bitnami/redis/data"]' 'environment: ["ALLOW_EMPTY_PASSWORD=yes"]'; write
  apply maxmemory=100mb
  says recreate-container && [ "$(reported)" = warning ] && dev 'rediscue run recreate-container --yes' || wrong "no way on"
  lasts maxmemory 104857600
}
row_runbook() {
  echo 'save ""' >redis.conf; up "$with_file" "$reads"; write
  dev 'rediscue run enable-persistence --yes' && ! says recreate || wrong "the mounted file isn't enough"
  lasts appendonly yes
}
row_partner_not_in_container() {
  echo 'save 60 1' >redis.conf; up "$with_file" "$reads --appendonly no"; write
  log_on; unfinished config apply save=; last_step; lasts appendonly yes
}
row_shared_file() {
  echo 'appendonly no' >redis.conf; ln -s redis.conf link.conf
  more="  queue: { image: redis:8, $reads, profiles: [later], volumes: [./link.conf:/etc/redis.conf] }"
  up "$with_file" "$reads"; write
  dev 'sudo rediscue config apply appendonly=yes --yes'; last_step
  [ "$(<redis.conf)" = 'appendonly no' ] || wrong "the shared file is changed"
  lasts appendonly yes
}
row_shared_command() {
  anchor=' &redis' more='  queue: { <<: *redis, ports: [], volumes: ["two:/data"] }'
  up "$data" 'command: --appendonly no'; write; cp compose.yaml /tmp/before
  ! dev 'rediscue config apply appendonly=yes --yes' && says 'queue.*\+ --appendonly yes' || wrong "no diff"
  cmp compose.yaml /tmp/before || wrong "the other service is changed"
}
row_inherited_command() {
  more='  base: { image: redis:8, command: --appendonly yes }'; up "$data" 'extends: base'; cp compose.yaml /tmp/before
  ! dev 'rediscue config apply hz=40 --yes' && says 'command of redis.*recreate-container' || wrong "no edit is named"
  cmp compose.yaml /tmp/before || wrong "a new command hides the inherited one"
}
row_promotion() {
  # By address: without a DNS server, Redis hangs in each lookup of a stopped primary.
  more='  main: { image: redis:8, command: --port 6380, network_mode: "service:redis" }'
  up "$data" 'command: redis-server --replicaof 127.0.0.1 6380'
  within 30 replies link_status:up info replication && docker compose stop main || broken "no replica"
  ! dev 'rediscue run promote-replica --set fenced=yes --yes' && says '- --replicaof 127' || wrong "no diff"
  write; [ "$(reported)" = error ] || wrong "diagnose is silent"
  sed -i 's/ --replicaof 127.0.0.1 6380//' compose.yaml
  ! dev 'rediscue diagnose' || wrong "the container still has the option"
  paste_fix; lasts replicaof ''
}
replica_by_file() {
  more='  main: { image: redis:8, command: --port 6380, network_mode: "service:redis" }'
  echo 'replicaof 127.0.0.1 6380' >redis.conf; up "$with_file" "$reads"
  within 30 replies link_status:up info replication && docker compose stop main || broken "no replica"
}
row_promotion_in_file() {
  replica_by_file; dev 'rediscue run promote-replica --set fenced=yes --yes' || wrong "the role isn't saved"
  says 'second primary' || wrong "nothing warns of the old primary"
  write; lasts replicaof ''; replies role:master info replication || wrong "it is a replica again"
}
row_promotion_in_read_only_file() {
  replica_by_file; chmod 444 redis.conf
  ! dev 'rediscue run promote-replica --set fenced=yes --yes' && says 'redis.conf:1 +- replicaof 127' || wrong "no diff"
  write; ! dev 'rediscue diagnose' || wrong "diagnose is silent"
  : >redis.conf; lasts replicaof ''
}
row_promoted_without_login() {
  export REDISCLI_AUTH=S3cret-0123456789; echo "REDIS_URL=redis://:$REDISCLI_AUTH@127.0.0.1:6379" >.env
  docker run -d --name cache -p 127.0.0.1:6379:6379 -v one:/data redis:8 \
    sh -c "redis-server --replicaof 127.0.0.1 6380 --requirepass $REDISCLI_AUTH"
  within 30 replies OK replicaof no one || broken "no Redis"
  write; replies OK config set requirepass forgotten
  dev 'rediscue run recreate-container --yes' && says 'without --replicaof' || wrong "no new container"
  whole "by a new container"; replies role:master info replication || wrong "it is a replica again"
}
row_promoted_and_stopped() {
  docker run -d --name cache -p 127.0.0.1:6379:6379 -e 'REDIS_ARGS=--replicaof 127.0.0.1 6380' redis/redis-stack-server
  within 30 replies OK replicaof no one && write && replies OK save && docker stop cache || broken "no Redis"
  dev 'rediscue run recreate-container --yes' || wrong "no new container"
  whole "by a new container"; replies role:master info replication || wrong "it is a replica again"
  dev 'rediscue diagnose -v'; says "Redis Stack's script" || wrong "its image is no longer known"
}
# promoted OPTION …: its old primary still runs, and has an older value.
promoted() {
  more='  main: { image: redis:8, command: --repl-diskless-sync-delay 0 }'
  up "$data" "command: redis-server --replicaof main 6379 $*"
  within 30 docker compose exec main redis-cli set order:1 stale && replies OK replicaof no one && write || broken "no pair"
}
way_back() {
  within 30 replies stale get order:1 || wrong "it doesn't start as a replica"
  grep -oE '(redis-cli|rediscue (backup|run)) .*' $out | sed '/^rediscue/s/$/ --yes/' >/tmp/pasted
  sed -i 's/ --replicaof main 6379//' compose.yaml $(ls start.sh 2>/dev/null)
  dev 'bash -ev /tmp/pasted' && replies 1 get order:1 || wrong "no way back"
  lasts replicaof ''
}
row_role_unknown() {
  promoted --logfile redis.log "$@"; docker compose stop redis
  dev 'cd / && rediscue run recreate-container --project /home/dev/shop --yes' || wrong "it stays down"
  says 'overwrite --project' || wrong "the way back is for another project"
  way_back
}
row_role_unknown_tls_user() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost,IP:127.0.0.1 \
    -keyout key.pem -out cert.pem 2>/dev/null && chmod 644 key.pem || broken "no certificate"
  printf '%s\n' 'port 0' 'tls-port 6379' 'tls-cert-file /shop/cert.pem' 'tls-key-file /shop/key.pem' 'tls-auth-clients no' \
    'logfile redis.log' 'user default off' 'user app on >of-the-app ~* &* +@all' >redis.conf
  printf '%s\n' REDIS_URL=rediss://app:of-the-app@localhost:6379 REDIS_TLS_CA_FILE=cert.pem >.env
  export REDISCLI_AUTH=of-the-app; local login=(--tls --insecure --user app)
  replies() { [[ $(timeout 5 redis-cli "${login[@]}" "${@:2}" 2>&1) == *"$1"* ]]; }
  up 'volumes: ["one:/data", ".:/shop:ro"]' 'command: redis-server /shop/redis.conf --replicaof 127.0.0.1 6380'
  replies OK replicaof no one && replies OK set order:1 1 && docker compose stop redis || broken "no Redis"
  dev 'rediscue run recreate-container --yes' || wrong "it stays down"
  dev "$(grep -oE 'redis-cli .*' $out)"; replies role:master info replication || wrong "the printed command fails"
}
row_role_unknown_aof() { row_role_unknown --appendonly yes; }
row_role_unknown_disk_full() {
  promoted --logfile redis.log; docker compose stop redis
  mkdir .rediscue && mount -t tmpfs -o size=8m,mode=700,uid=$(id -u dev) none .rediscue || broken "no small disk"
  ! dev 'rediscue run recreate-container --yes' && ! replies PONG ping || wrong "it starts without a copy"
  dev "$(grep -om1 'rediscue run resume [^ ]* --accept-data-loss' $out) --yes" && replies PONG ping || wrong "no way on"
}
# The log ends with the lines of a replica.
silently_promoted() {
  more='  main: { image: redis:8, command: --repl-diskless-sync-delay 0 }'
  up "$data" 'command: redis-server --replicaof main 6379'
  within 30 docker compose exec main redis-cli set order:1 stale && within 30 replies stale get order:1 &&
    replies OK config set loglevel warning && replies OK replicaof no one && write && replies OK save || broken "no pair"
}
row_role_in_old_line() {
  silently_promoted; replies OK config set requirepass forgotten
  ! dev 'rediscue run recreate-container --yes' && says 'nobody can log in' || wrong "it trusts the log of a running server"
  docker compose kill redis
  dev 'rediscue run recreate-container --yes' || wrong "it stays down"
  [ ! -e .rediscue/runs/*/kept/own-keys/expires ] || wrong "the only copy expires"
  way_back
}
row_role_unknown_files_hidden() {
  printf '%s\n' '#!/bin/sh' 'exec "$@" --dbfilename own.rdb --logfile redis.log' >start.sh; chmod 755 start.sh
  more='  main: { image: redis:8, command: --repl-diskless-sync-delay 0 }'
  up 'volumes: ["one:/data", "./start.sh:/usr/local/bin/docker-entrypoint.sh"]' \
    'command: redis-server --replicaof main 6379'
  replies OK replicaof no one && write && docker compose stop redis || broken "no pair"
  ! dev 'rediscue run recreate-container --yes' && ! replies PONG ping || wrong "it starts without a copy"
  dev "$(grep -om1 'rediscue run resume [^ ]* --accept-data-loss' $out) --yes" && replies PONG ping || wrong "no way on"
}
# scripted OPTIONS LINE …: only its start script has these options.
scripted() {
  printf '%s\n' '#!/bin/sh' "exec redis-server $1" >start.sh; chmod 755 start.sh
  more='  main: { image: redis:8, command: --repl-diskless-sync-delay 0 }'
  up "${@:2}"
  within 30 docker compose exec main redis-cli set order:1 stale && replies OK replicaof no one && write &&
    docker compose stop redis || broken "no pair"
  dev 'rediscue run recreate-container --yes' || wrong "it stays down"
}
own_script=('volumes: ["one:/data", "./start.sh:/start.sh"]' 'entrypoint: /start.sh')
row_role_in_script() { scripted '--replicaof main 6379' "${own_script[@]}"; way_back; }
row_role_in_script_of_image() {
  scripted '--replicaof main 6379 --appendonly yes' \
    'volumes: ["one:/data", "./start.sh:/usr/local/bin/docker-entrypoint.sh"]' 'command: redis-server --appendonly yes'
  way_back
}
row_script_of_primary() {
  scripted '' "${own_script[@]}"; whole "by a new container"
  ! says 'as a replica' || wrong "false alarm"
  [ -e .rediscue/runs/*/kept/own-keys/expires ] || wrong "the copy never expires"
}
row_stopped_without_files() {
  up "$data" 'command: redis-server --save ""'; docker compose stop redis
  dev 'rediscue run recreate-container --yes' && replies PONG ping || wrong "a cache stays down"
}
row_role_in_last_line() {
  promoted --loglevel warning; docker compose stop redis
  ! dev 'rediscue run recreate-container --yes' && says 'is a primary now' || wrong "it is a replica again"
}
row_demotion_undone() {
  promoted; dev 'rediscue run recreate-container --set accept-data-loss=yes --yes'
  within 30 replies stale get order:1; ! dev 'rediscue undo --yes' || wrong "the undo claims success"
  says 'still a replica' && ! says 'is as it was|Remove its replicaof' || wrong "the undo contradicts its steps"
  way_back
}
row_module_twice() {
  mkdir -m 777 conf && install -m 666 /dev/null conf/redis.conf
  up 'volumes: ["one:/data", "./conf:/conf"]' 'command: redis-server /conf/redis.conf'; write
  replies OK config rewrite && docker compose restart && chmod 666 conf/* && sleep 2 || broken "no rewrite"
  dev 'rediscue diagnose'; says 'loads this module by itself' || wrong "the cause isn't named"
  dev 'rediscue diagnose --fix --yes'; docker compose up -d; whole "after the fix"
}

"row_$(tr - _ </opt/hosts/row)"
right "the next start has it"
