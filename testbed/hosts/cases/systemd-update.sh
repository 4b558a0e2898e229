#!/usr/bin/env bash
# Debian has a security update of Redis, and an app writes. Right: the printed steps install it, and lose nothing.
. "$(dirname "$0")/lib.sh" && on systemd && . "$(dirname "$0")/update-lib.sh" || exit 2
local_project
archive=/srv/archive
on_primary() { redis-cli "$@"; }
installed() { dpkg-query -Wf '${Version}' redis-tools; }
pid() { systemctl show -P MainPID "${1:-redis-server}"; }
old=$(installed) new=$(dpkg-deb -f /opt/hosts/updates/new/redis-tools*.deb Version)
dpkg --compare-versions "$old" lt "$new" || broken "the guest has $old already"

# publish [FILE …]: the archive for security updates has these packages.
publish() {
  local suite=$archive/dists/bookworm-security list=main/binary-$(dpkg --print-architecture)/Packages file
  mkdir -p "$suite/${list%/*}"
  for file; do
    cp "$file" "$archive/$(dpkg-deb -f "$file" Package).deb"
    dpkg-deb -f "$file"
    printf '%s\n' "Filename: $(dpkg-deb -f "$file" Package).deb" "Size: $(stat -c %s "$file")" \
      "SHA256: $(sha256sum <"$file" | cut -c 1-64)" ''
  done >"$suite/$list"
  printf '%s\n' 'Suite: bookworm-security' 'Components: main' "Date: $(date -Ru)" SHA256: \
    " $(sha256sum <"$suite/$list" | cut -c 1-64) $(stat -c %s "$suite/$list") $list" >$suite/Release
}
# Unlike file:, copy: downloads into apt's cache.
echo "deb [trusted=yes] copy:$archive bookworm-security main" >/etc/apt/sources.list
publish /opt/hosts/updates/old/*.deb && apt-get -qq update && publish /opt/hosts/updates/new/*.deb || broken "no archive"
refresh() { apt-get -qq update || broken "can't read the archive"; }

starts() { journalctl -b -o cat _PID=1 | grep -oP '^Started \Kredis-\S+(?=\.service)'; }
runs_new() { [[ $(installed) == "$new" && $(readlink "/proc/$(pid "$@")/exe") != *deleted* ]]; }
lasts() {
  runs_new || wrong "the old program still runs"
  is_updated "after the steps"
  # Without save points, this restart of ours would lose the last writes.
  replies OK config set save '3600 1' && restart_unit || wrong "the new version doesn't restart"
  is_updated "after a restart"
  ! has_finding security/update-waiting && ! has_finding security/end-of-life || wrong "the patched package is reported"
}

# waits LINE …: with these lines in redis.conf.
waits() {
  printf '%s\n' 'maxclients 900' "$@" >>$conf && restart_unit && refresh && start_app
  sleep 4
  replies OK config set maxmemory 200mb && replies OK acl setuser worker on '>made-up' '~*' +@all || broken "no user"
  local before=$(starts | wc -l)
  follow_finding
  [ "$(starts | wc -l)" = $((before + 1)) ] || wrong "the package has restarted the server too"
  grep -q '^maxclients 900' $conf || wrong "redis.conf is replaced"
  replies 209715200 config get maxmemory || wrong "a setting is lost"
  replies worker --user worker --pass made-up acl whoami || wrong "a user is lost"
  lasts
}
row_waiting() { waits; }
row_without_persistence() { waits 'save ""'; }
row_with_password() {
  echo 'requirepass q7Lm2ZxT9wRb4KdV' >>$conf && systemctl restart redis-server && refresh
  dev 'echo REDIS_URL=redis://:q7Lm2ZxT9wRb4KdV@localhost:6379 >.env'
  on_primary() { REDISCLI_AUTH=q7Lm2ZxT9wRb4KdV redis-cli "$@"; }
  start_app PASSWORD=q7Lm2ZxT9wRb4KdV
  follow_finding
  is_updated "after the steps"
}
row_forgotten_restart() {
  start_app && refresh && sleep 3
  install <(printf '%s\n' '#!/bin/sh' 'exit 101') /usr/sbin/policy-rc.d
  apt-get -qq install -y redis-server >/dev/null && rm /usr/sbin/policy-rc.d && ! runs_new || broken "no update"
  for diagnose in 'sudo rediscue diagnose' 'rediscue diagnose'; do
    read_finding
    says "hasn't been restarted" || wrong "$diagnose doesn't name the restart"
  done
  paste_fix || wrong "a printed step fails"
  lasts
}
row_old_lists() {
  start_app
  ! dev 'sudo rediscue run update-redis --yes' && says 'apt-get update' || wrong "the run doesn't name the lists"
  follow_finding
  lasts
}
row_mishaps() {
  start_app && refresh
  local first=$(pid) run
  untouched() { [ "$(pid) $(installed)" = "$first $old" ] || wrong "$1 changes something"; }
  ! dev 'rediscue run update-redis --yes' && says sudo || wrong "without root, it doesn't name sudo"
  untouched "a run without root"
  mv $archive/redis-server.deb /tmp
  ! dev 'sudo rediscue run update-redis --yes' && says 'apt-get update' || wrong "a failed download has no advice"
  untouched "a failed download"
  mv /tmp/redis-server.deb $archive

  # Ctrl-C reaches the whole group of processes, while dpkg works.
  echo 'DPkg::Options:: "--pre-invoke=touch /tmp/installing; sleep 2";' >/etc/apt/apt.conf.d/slow
  set -m; SUDO_UID=$(id -u dev) SUDO_GID=$(id -g dev) rediscue run update-redis --yes &>/tmp/interrupted &
  run=$!; set +m
  within 60 test -e /tmp/installing || wrong "nothing is installed"
  kill -INT -- -$run; wait $run; cat /tmp/interrupted
  rm /etc/apt/apt.conf.d/slow
  [ -z "$(dpkg --audit)" ] || wrong "Ctrl-C leaves a half-installed package"
  [ "$(pid)" = "$first" ] || wrong "the server restarts after Ctrl-C"
  dev "$(grep -oE '(sudo )?rediscue run resume \S+' /tmp/interrupted) --yes" ||
    dev "$(grep -om 1 'sudo rediscue run resume .*' $out)" || wrong "the printed way on fails"
  lasts
}
row_undo() {
  start_app && refresh && follow_finding
  dev 'sudo rediscue undo --yes'
  [ $? = 1 ] && says "Install .* can't be undone" || wrong "the undo doesn't say that the update stays"
  lasts
}

# The package's own service is the primary, so its restart would come first.
row_sentinels() {
  local port units=(redis-server@replica redis-sentinel@{26379,26380,26381})
  dpkg -i /opt/hosts/updates/old/*.deb >/dev/null && systemctl disable -q --now redis-sentinel || broken "no Sentinel"
  own_conf() { printf '%s\n' "${@:2}" | install -o redis -g redis -m 640 /dev/stdin "/etc/redis/$1.conf"; }
  own_conf redis-replica 'port 6380' 'bind 127.0.0.1' 'dir /var/lib/redis' 'dbfilename replica.rdb' 'replicaof 127.0.0.1 6379'
  for port in 26379 26380 26381; do
    own_conf sentinel-$port "port $port" 'bind 127.0.0.1' 'sentinel monitor shop 127.0.0.1 6379 2' \
      'sentinel down-after-milliseconds shop 5000'
  done
  systemctl enable -q --now "${units[0]}" && within 30 replies state=online info replication &&
    systemctl enable -q --now "${units[@]}" || broken "no replica"
  for port in 26379 26380 26381; do within 30 replies 'OK 3' -p $port sentinel ckquorum shop || broken "no group"; done
  local sentinels=127.0.0.1:26379,127.0.0.1:26380,127.0.0.1:26381
  dev "echo REDIS_URL=sentinel://$sentinels/shop >.env"
  on_primary() { redis-cli -p "$(redis-cli -p 26379 sentinel get-master-addr-by-name shop | tail -n 1)" "$@"; }
  start_app SENTINELS=$sentinels && refresh
  local before=$(starts | wc -l) order
  follow_finding
  order=$(starts | tail -n +$((before + 1)) | xargs)
  [ "$order" = "${units[0]} redis-server ${units[*]:1}" ] || wrong "the restarts were: $order"
  replies role:slave info replication || wrong "there was no failover"
  lasts
}

"row_$(tr - _ </opt/hosts/row)"
right "$old to $new: $(writes)"
