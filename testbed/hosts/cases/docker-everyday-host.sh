#!/usr/bin/env bash
# Trouble 5: a container needs the package's Redis of its host. Right: after the steps of the reports, the app writes,
# and the keys are there, also after a reboot in which Docker starts late. That is also the set-up without the trouble.
. "$(dirname "$0")/lib.sh" && on docker 2 && . "$(dirname "$0")/everyday-lib.sh" &&
  . "$(dirname "$0")/docker-project-lib.sh" || exit 2

row_gateway_with_sudo() { diagnose='sudo rediscue diagnose'; use_gateway; start; }
row_localhost() {
  app_host=localhost
  start || return
  if_asked 'host.docker.internal:host-gateway' \
    "sed -i s/localhost/host.docker.internal/ $(grep -rl localhost .) && echo '    $gateway' >>compose.yaml"
  at_prompt follow_report
  if_asked "" ""
  typed=project
  use_gateway && app_gets 'ECONNREFUSED 172'
}

gateway='extra_hosts: ["host.docker.internal:host-gateway"]' app=('restart: always')
redis_folder=none storage=none port=closed config=file
use_gateway() { app_host=host.docker.internal app+=("$gateway"); }
start() { build_app && up && app_gets ECONNREFUSED; }
inside() { env ${password:+REDISCLI_AUTH=$password} $brand-cli "$@"; }

install_server() {
  [ $brand = redis ] || { dpkg --purge redis-server redis-tools && dpkg -i /opt/hosts/valkey/*.deb; } &>/dev/null &&
    echo "${password:+requirepass $password}" >>/etc/$brand/$brand.conf && systemctl enable -q $brand-server &&
    systemctl restart $brand-server && inside eval "$fill_orders" 0
}

export COMPOSE_PROGRESS=quiet
row=$(tr - _ </opt/hosts/row)
draw server redis valkey
base=debian launch=direct
draw_project
if [ "$BOOT" = 1 ]; then
  printf '%s\n' '[Service]' 'ExecStartPre=sleep 4' |
    install -Dm 644 /dev/stdin /etc/systemd/system/docker.service.d/late.conf
  echo "drawn:$drawn"
  install_server && "row_$row" || broken "can't make the trouble \"$row\""
  at_prompt follow_report
  if [ $auth = none ]; then
    was_told NEW_PASSWORD: || wrong "Redis gets no password"
    password=$new_password app_password=$new_password
    up
  fi
  check_fixed "after the printed steps"
  check_report
  effort >/root/effort
  next_boot
fi
password=${password:-$new_password}
check_fixed "after a reboot"
[ "$(systemctl show -P NRestarts $brand-server)" = 0 ] || wrong "Redis failed at boot, before Docker had its address"
check_report
right "$(cat /root/effort)"
