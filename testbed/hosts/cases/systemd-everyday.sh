#!/usr/bin/env bash
# Everyday troubles of the package's Redis, one for each row. Right: no error before the trouble. After the steps of the
# first report, the app writes, and the keys that could be kept are there, also after a reboot.
cases=$(dirname "$0")
. "$cases/lib.sh" && on systemd 3 && . "$cases/everyday-lib.sh" && . "$cases/systemd-everyday-lib.sh" || exit 2

# A row sets the machine up, calls `works`, makes its trouble, and names the error that the app gets after the next
# boot. `then_NAME` runs in that boot. `holds_NAME` is a further check of the fix.

# 6. The delay stands for a large snapshot.
row_app_starts_first() {
  error='LOADING|ECONNREFUSED' habit=gives-up
  works && configure 'key-load-delay 4000' 'loading-process-events-interval-bytes 1024'
}

# 7. Somebody started a second server by hand. The app reaches that one, which lacks its data.
row_port_in_use() { error='saved|AUTH'; works; }
then_port_in_use() {
  systemctl stop $unit && dev "cd && $unit --daemonize yes" && within 10 answers PONG ping && ! systemctl start $unit &&
    within 30 systemctl is-failed $unit
}

# 8
row_down_after_reboot() { error=ECONNREFUSED; works && systemctl disable -q $unit; }

# 9. The user knows the server's password, and types it when asked.
row_password_missing() { error=NOAUTH password=$new_password; works && configure_app ""; }
row_password_wrong() { error=WRONGPASS password=$new_password; works && configure_app Old5Tq81LxWz; }
then_password_missing() {
  if [ $app_settings = .env ]; then
    if_asked "server's password.* in \.env" "echo '$(app_variables $password)' >.env"
    return
  fi
  cp $app_unit /tmp/shop.service && (app_unit=/tmp/shop.service configure_app $password) &&
    if_asked "server's password.*$app_unit" "sudo cp /tmp/shop.service $app_unit"
}
then_password_wrong() { then_password_missing; }
row_password_not_needed() { error='without any password' password=""; works && configure_app Old5Tq81LxWz; }
# With no other client, either side may change.
then_password_not_needed() { password=$app_password; }

# 10
row_protected_mode() { error=DENIED password=""; works && configure 'bind 0.0.0.0' && move_app; }
row_bound_to_loopback() { error=ECONNREFUSED; works && move_app; }
move_app() { host=10.9.0.1; configure_app "$password"; }

# 11
row_socket_closed() {
  error=EACCES host=$socket
  configure "unixsocket $socket" 'unixsocketperm 777' && works && change_setting 'unixsocketperm 777' 'unixsocketperm 700'
}
row_socket_of_nextcloud() {
  app_user=www-data app_folder=/srv/shop
  install -D -o www-data -g www-data -m 640 /dev/stdin config/config.php <<END && row_socket_closed
<?php
\$CONFIG = array (
  'dbhost' => 'localhost',
  'memcache.locking' => '\\\\OC\\\\Memcache\\\\Redis',
  'redis' =>
  array (
    'host' => '$socket',
    'port' => 0,
    'password' => '$password',
  ),
);
END
}

# 12
row_folder_of_root() { error=MISCONF; works; }
then_folder_of_root() { chown root: $data && chmod 755 $data && cli bgsave; }

# 13. The guest has no disk to fill, so Redis and the app's log share a tmpfs until the next reboot.
row_disk_full() { error=MISCONF; works; }
then_disk_full() {
  if_asked /mnt/log/shop/debug.log 'truncate -s 0 /mnt/log/shop/debug.log'
  systemctl stop $unit && mount -t tmpfs -o size=32m,mode=755 none /mnt && cp -a $data /mnt &&
    rm $data/dump.rdb && mount --bind /mnt/$server $data && restart_server &&
    install -D -o dev -m 644 /dev/null /mnt/log/shop/debug.log && ! yes 'GET /' >>/mnt/log/shop/debug.log &&
    cli bgsave || return
  before_reboot() { systemctl stop $unit && umount $data && cp -a /mnt/$server /var/lib; }
  has_project || return 0
  dev 'sudo rediscue run free-disk-space --dry-run'
  says "$asked.*BGSAVE" || wrong "free-disk-space doesn't name the file, and the way on"
}

# 14. The setting belongs to the machine's kernel. So this row only reads the advice, and pastes nothing.
row_overcommit_warning() {
  works || return
  grep -m 1 overcommit_memory /var/log/$server/$unit.log >warning || right "not tried: this machine overcommits"
  dev 'rediscue explain "$(cat warning)"'
  says 'overcommit_memory ?= ?1' && says /etc/sysctl || wrong "the text doesn't say how to save the setting"
  finish "the advice saves the setting (not pasted), a report of $(wc -l <$out) lines;$drawn"
}

# 15. A cache has no keys to keep, and never stops growing.
row_cache_full() { error=OOM; configure 'maxmemory 8mb' && works && become_cache; }
become_cache() { keys=0; give_habit caches && cli flushall; }

# 16
row_memory_limit_too_low() { error=OOM; works && add_sessions && configure 'maxmemory 10mb'; }
holds_memory_limit_too_low() { answers 10001 dbsize && answers noeviction config get maxmemory-policy; }
add_sessions() { cli eval "for i = 1, 9000 do redis.call('set', 'session:' .. i, string.rep('x', 1000)) end" 0; }
row_jobs_pile_up() {
  error=OOM
  configure 'maxmemory 10mb' && works && cli sadd queues mail &&
    cli eval "for i = 1, 11000 do redis.call('lpush', 'queue:mail', cjson.encode({jid = i, args = {ARGV[1]}})) end" \
      0 "$(printf %01000d 0)"
}
holds_jobs_pile_up() {
  answers 11000 llen queue:mail && answers noeviction config get maxmemory-policy &&
    { [ "$BOOT" = 3 ] || was_told 'queue:|queue .?mail'; }
}

# 17
row_killed_for_memory() { error=.; drop_in memory MemoryMax=60M && works && become_cache; }
then_killed_for_memory() { within 40 was_killed && within 10 answers PONG ping; }
holds_killed_for_memory() { ! answers $'maxmemory:0\r' info memory && sleep 8 && app_writes; }
was_killed() { [ "$(systemctl show -P NRestarts $unit)" != 0 ]; }

# 18. The user fixes the leak of the app that the report names.
row_max_clients() { error='max number of clients'; configure 'maxclients 60' && works && give_habit leaks; }
then_max_clients() {
  if_asked 'shop.service' ': >/opt/app/habit'
  within 30 app_says "$error" || return
  dev 'cd / && sudo -u nobody rediscue diagnose redis://localhost:6379'
  says 'user dev hold.*sudo rediscue' || wrong "another user isn't told whose programs hold the connections"
  has_project || return 0
  dev 'rediscue run kill-clients --set wait=1s --dry-run'
  says shop.service || wrong "kill-clients doesn't name the app"
}

# 19. Yesterday's keys are lost. Today's have to last.
row_data_gone() { error=saved; works && configure 'save ""' && systemctl stop $unit && rm $data/dump.rdb; }
then_data_gone() { [ "$(count_keys)" = 0 ] && cli eval "$fill_orders" 0; }

# 20
row_damaged_aof() {
  error=$down
  configure 'appendonly yes' && works && systemctl stop $unit &&
    printf '%s\r\n' garbage '*1' '$4' PING >>"$(echo $data/appendonlydir/*.incr.aof)"
}

# 21
row_damaged_snapshot() {
  error=$down
  works && systemctl stop $unit && cp -a $data/dump.rdb{,.bak} && truncate -s 9000 $data/dump.rdb
}

# 22. The guest has no newer server, so the file only gets the header of Redis 7.4, and no checksum.
row_snapshot_too_new() {
  error=$down keys=0
  works && systemctl stop $unit && printf REDIS0012 | dd of=$data/dump.rdb conv=notrunc status=none &&
    truncate -s -8 $data/dump.rdb && truncate -s +8 $data/dump.rdb && cp $data/dump.rdb /root
}
holds_snapshot_too_new() { find $data /home/dev -type f -exec cmp -s /root/dump.rdb {} \; -print | grep -q .; }

# 23
row_wrong_directive() { error=$down; works && configure 'max-memory 256mb'; }
row_folder_missing() { error=$down; works && systemctl stop $unit && rm -r /var/log/$server; }
row_file_missing() { error=$down; works && configure "include /etc/$server/local.conf"; }

# 24. The stranger's server is gone, so the keys are still there. Its address stays inside the guest.
row_made_a_replica() { error=READONLY password=""; works && configure 'bind 0.0.0.0' 'protected-mode no'; }
then_made_a_replica() { ip address add 203.0.113.7/32 dev lo && cli -h 10.9.0.1 replicaof 203.0.113.7 8886; }
holds_made_a_replica() {
  ! password="" answers PONG -h 10.9.0.1 ping && { [ "$BOOT" = 3 ] || was_told 'break-in|attack|stranger'; }
}

# 25. The user raises the limit where the file explains it. A later line, or an argument, wins.
row_edit_has_no_effect() {
  row_memory_limit_too_low && sed -i 's/^# maxmemory <bytes>/maxmemory 200mb/' $conf
}
# Only root may read the file. So the report has to send a user who has made this edit to sudo.
then_edit_has_no_effect() {
  within 30 app_says $error || return
  has_project || name_server
  dev "$diagnose"
  says 'If you have raised .maxmemory.*with sudo' && diagnose=$(grep -om 1 'sudo .*rediscue diagnose.*' $out) ||
    wrong "the text doesn't say how to check the edit"
  commands=$((commands + 1))
}
holds_edit_has_no_effect() { answers 209715200 config get maxmemory; }

down=ECONNREFUSED
change_setting() { sed -i "s/$1/$2/" $(grep -rl "$1" $conf /etc/systemd/system); }
has_project() { [ -f .env ]; }
before_reboot() { :; }
if_defined() { ! declare -F "$1" >/dev/null || "$1"; }

# A false alarm fails the row at its end, so that one run also shows how the trouble goes.
works() {
  drawn=$(describe_variations)
  echo "drawn:$drawn"
  [ -z "$password" ] || configure "requirepass $password"
  restart_server && cli eval "$fill_orders" 0 && install_app && within 15 app_says saved || return
  has_project || name_server
  (check_healthy) || touch /root/false-alarm
}
# Outside a project, the first answer may name the next call: with sudo, or with a target and its password.
name_server() {
  dev "$diagnose"
  if grep -q '^ *Root can .*: sudo rediscue diagnose$' $out; then
    diagnose='sudo rediscue diagnose' commands=$((commands + 1))
    dev "$diagnose"
  fi
  says diagnose/no-target || return 0
  diagnose=$(grep -m 1 -E '^ +(sudo |cd .* && )?rediscue diagnose' $out) || wrong "no Redis is found"
  commands=$((commands + 1))
  [[ ! $diagnose =~ cd\ (.*)\ \&\&\ (.*) ]] || { diagnose=${BASH_REMATCH[2]}; cd "${BASH_REMATCH[1]}"; return; }
  [ -z "$app_password" ] || ! says REDIS_PASSWORD || export REDIS_PASSWORD=$app_password
}
# The first report may only send the user to sudo. That call counts once.
follow_reports() {
  has_project || name_server
  follow_report
  grep -v -e --fix /tmp/pasted | grep -q '^ *sudo .*rediscue diagnose' || return 0
  diagnose=$(head -n 1 /tmp/pasted) commands=$((commands - 1))
  follow_report
}
finish() {
  [ ! -f /root/false-alarm ] || wrong "false alarm before the trouble; then $1"
  right "$1"
}
check_all() { check_fixed "$1"; if_defined "holds_$row" || wrong "$1, holds_$row fails"; }
remember() { declare -p error keys host app_user app_password drawn "${variations[@]}" >/root/row; }
give_password() {
  password=$new_password
  configure_app $password
  [[ $diagnose != *redis://* ]] || export REDIS_PASSWORD=$password
}

row=$(tr - _ </opt/hosts/row)
if [ "$BOOT" = 1 ]; then
  install_server >/dev/null && "row_$row" && remember || broken "can't set up \"$row\""
  next_boot
fi
# A row that only reads advice has had its verdict in the first boot.
[ -f /root/row ] || exit 0
. /root/row
if [ "$BOOT" = 2 ]; then
  if_defined "then_$row" && within 30 app_says "$error" || broken "can't make the trouble \"$row\""
  follow_reports
  ! was_told NEW_PASSWORD: || give_password
  ! was_told 'restart (the service of )?(your|the) app' || systemctl restart shop
  check_all "after the printed steps"
  check_report
  effort >/root/effort
  remember && before_reboot || broken "can't keep the disk"
  next_boot
fi
check_all "after a reboot"
finish "$(cat /root/effort)"
