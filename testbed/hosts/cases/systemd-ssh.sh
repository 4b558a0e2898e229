#!/usr/bin/env bash
# The server has sshd and no Node.js. The laptop is root's network `laptop`, with Rediscue, a project and its own Redis.
# Right: `rediscue ssh` does the job as the user dev, and the laptop's Redis and project stay untouched.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

laptop=(ip netns exec laptop env -C /root/project PATH=/root/local/bin:/usr/bin REDIS_URL=redis://localhost:6379)

set_up() {
  DEBIAN_FRONTEND=noninteractive dpkg -i /opt/hosts/openssh/*.deb &>/dev/null && systemctl start ssh &&
    mkdir /root/local /root/project && mv /usr/local/{bin,lib} /root/local &&
    ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519 &&
    install -D -o dev /root/.ssh/id_ed25519.pub /home/dev/.ssh/authorized_keys &&
    printf '%s\n' 'Host db1' 'HostName 10.9.0.1' 'User dev' 'StrictHostKeyChecking no' 'LogLevel ERROR' >/root/.ssh/config &&
    ip netns add laptop && ip link add server type veth peer name laptop netns laptop &&
    ip address add 10.9.0.1/24 dev server && ip link set server up &&
    ip -n laptop address add 10.9.0.2/24 dev laptop && ip -n laptop link set laptop up && ip -n laptop link set lo up &&
    echo REDIS_URL=redis://localhost:6379 >/root/project/.env &&
    within 10 "${laptop[@]}" ssh db1 '! command -v node && ! command -v rediscue' || return
  # The two machines share a process table, so this one isn't a redis-server. It logs each connection.
  "${laptop[@]}" node -e "net.createServer((c) => { console.log('contacted'); c.destroy() }).listen(6379)" >/root/contacts &
  seq 1000 | sed 's/.*/SET order:& &/' | redis-cli >/dev/null && replies OK save
}

# near WORD …: runs `rediscue ssh db1` on the laptop. Shows what it prints, and keeps that in $out.
near() {
  echo "laptop\$ rediscue ssh db1 $*"
  timeout -k 2 150 "${laptop[@]}" rediscue ssh db1 "$@" >$out 2>&1
  local status=$?
  cat $out
  return $status
}
# typed LINES: types them into the shell of a new login.
typed() { echo "db1\$ $1"; near <<<"$1"; }

# The server has a password, and a service of another user that works with it.
row_first_command() {
  local secret=Zk81hhQpw7Lm2 line
  install -D /dev/stdin /srv/shop/main.sh <<'END'
#!/bin/bash
exec 3<>/dev/tcp/127.0.0.1/6379
[[ $REDIS_URL =~ ://:(.*)@ ]] && printf 'AUTH %s\r\n' "${BASH_REMATCH[1]}" >&3
while printf 'EXISTS order:1\r\n' >&3; do read -r -u 3 && sleep 0.2; done
END
  echo "REDIS_URL=redis://:$secret@127.0.0.1:6379" | install -m 600 /dev/stdin /etc/shop.env
  printf '%s\n' '[Service]' User=www-data WorkingDirectory=/srv/shop EnvironmentFile=/etc/shop.env \
    ExecStart=/srv/shop/main.sh >/etc/systemd/system/shop.service
  echo "requirepass $secret" >>$conf && systemctl restart redis-server && systemctl start shop || broken "no app"
  typed 'rediscue diagnose'
  [ $? = 2 ] && [ "$(grep -c sudo $out)" = 1 ] && grep -q ': sudo rediscue diagnose$' $out ||
    wrong "the shell doesn't get one short line on sudo"
  typed 'sudo rediscue diagnose' && says ✔ && ! says $secret || wrong "root's first command isn't healthy"
  near -- diagnose </dev/null
  line=$(grep -om 1 'sudo .*rediscue diagnose$' $out) || wrong "a single call doesn't name sudo"
  "${laptop[@]}" ssh db1 "$line" || wrong "its command doesn't work in a plain shell"
}

row_unit_wont_start() {
  local fix
  systemctl stop redis-server && echo 'maxmemroy 1gb' >>$conf && systemctl start --no-block redis-server &&
    within 60 systemctl is-failed redis-server || broken "Redis still starts"
  near -- diagnose </dev/null
  [ $? = 1 ] && says 'Paste its commands there' || wrong "the failed unit isn't reported"
  for _ in 1 2; do
    replies PONG ping && break
    fix=$(first_fix)
    [ -n "$fix" ] || wrong "the text has no command to paste"
    typed "$fix"
  done
  within 10 runs_in_unit && restart_unit && replies 1000 dbsize || wrong "the printed steps don't repair the unit"
  typed 'sudo rediscue diagnose redis://localhost:6379' || wrong "it isn't healthy"
}

row_backup_and_undo() {
  near -- backup create redis://localhost:6379 </dev/null && near -- backup verify latest </dev/null ||
    wrong "no verified backup"
  replies OK config set maxmemory 100mb || broken "no limit"
  typed 'rediscue run raise-memory-limit --target redis://localhost:6379 --set to=300mb --yes'
  replies 314572800 config get maxmemory || wrong "no change"
  typed 'rediscue undo --yes' && replies 104857600 config get maxmemory || wrong "it isn't undone"
  [ "$(journalctl -u ssh -o cat | grep -c Accepted)" = 5 ] || wrong "not one login for each call"
}

# restore_until_it_writes pipe|terminal: starts a restore of 300,000 keys over others, as `$job`.
restore_until_it_writes() {
  replies OK flushall && fill 300000 kept && near -- backup create redis://localhost:6379 </dev/null &&
    replies OK flushall && fill 1000 old || broken "no backup"
  local call='rediscue ssh db1 -- backup restore latest --to redis://localhost:6379 --yes'
  if [ "$1" = terminal ]; then
    sleep 300 | "${laptop[@]}" script -qec "$call" /dev/null >/root/restore 2>&1 &
  else
    set -m
    "${laptop[@]}" $call </dev/null >/root/restore 2>&1 &
    set +m
  fi
  job=$!
  until [ "$(redis-cli dbsize)" != 1000 ]; do
    kill -0 $job || { cat /root/restore; broken "the restore has ended"; }
  done
}
fill() { seq "$1" | sed "s/.*/SET $2:& &/" | redis-cli --pipe >/dev/null; }
restore_has_ended() { ! pgrep -u dev -f rediscue.js; }

cut_restore() {
  restore_until_it_writes "$1"
  kill -KILL $(pgrep -u dev -x sshd) && echo "cut at $(redis-cli dbsize) keys"
  within 120 restore_has_ended && replies 300000 dbsize || wrong "the restore has stopped at $(redis-cli dbsize) keys"
  tail -n 6 /root/restore
  grep -q 'was lost' /root/restore || wrong "the laptop doesn't say that the connection was lost"
  near -- history </dev/null && says restore || wrong "the history doesn't have it"
}
row_cut_restore() { cut_restore pipe; }
row_cut_restore_on_terminal() { cut_restore terminal; }

row_ctrl_c_in_restore() {
  restore_until_it_writes pipe
  kill -INT -- -$job
  wait $job
  local status=$?
  cat /root/restore
  [ $status = 130 ] && within 10 restore_has_ended || wrong "Ctrl-C gave $status"
  near -- undo --yes </dev/null && replies 1000 dbsize && replies 7 get old:7 || wrong "the former keys aren't back"
}

# The two machines share their files, so only sshd and its sessions lose the library.
row_without_libatomic() {
  mkdir -p /etc/systemd/system/ssh.service.d &&
    printf '%s\n' '[Service]' "BindReadOnlyPaths=/dev/null:$(realpath /usr/lib/*/libatomic.so.1)" \
      >/etc/systemd/system/ssh.service.d/no-libatomic.conf &&
    systemctl daemon-reload && systemctl restart ssh &&
    within 10 "${laptop[@]}" ssh db1 '[ ! -s /usr/lib/*/libatomic.so.1 ]' || broken "the server has libatomic"
  typed 'sudo rediscue diagnose redis://localhost:6379' && says ✔ || wrong "it doesn't run with sudo"
  near -- keys redis://localhost:6379 </dev/null && says 1,000 || wrong "it doesn't count the keys"
}

row_second_call() {
  near -- --version </dev/null || wrong "it doesn't start"
  local TIMEFORMAT=%R
  for _ in 1 2 3 4 5; do
    echo "ssh: $({ time "${laptop[@]}" ssh db1 true; } 2>&1) s," \
      "rediscue ssh: $({ time "${laptop[@]}" rediscue ssh db1 -- --version &>$out; } 2>&1) s"
    ! says 'now in' || wrong "it was copied again"
  done
}

set_up || broken "no sshd"
"row_$(tr - _ </opt/hosts/row)"
[ ! -s /root/contacts ] && [ "$(ls -A /root/project)" = .env ] || wrong "the laptop was contacted or changed"
right "it works through ssh"
