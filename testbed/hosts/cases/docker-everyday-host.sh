#!/usr/bin/env bash
# A container needs the package's Redis of its host. Right: after the steps of the reports, the app writes, and the
# keys are there, also after a reboot in which Docker starts late.
. "$(dirname "$0")/lib.sh" && on docker 2 && . "$(dirname "$0")/everyday-lib.sh" || exit 2

row_gateway_with_sudo() { diagnose='sudo rediscue diagnose'; start host.docker.internal "$gateway"; }
row_localhost() {
  start localhost "" || return
  if_asked 'host.docker.internal:host-gateway' \
    "sed -i s/localhost/host.docker.internal/ compose.yaml && echo '    $gateway' >>compose.yaml"
  follow_report
  if_asked "" ""
  within 30 app_says 'ECONNREFUSED 172'
}

gateway='extra_hosts: ["host.docker.internal:host-gateway"]' image=shop-app
start() {
  printf '%s\n' services: '  app:' "    image: $image" '    restart: always' '    environment:' \
    "      REDIS_URL: redis://$1:6379" "    $2" | install -o dev -m 644 /dev/stdin compose.yaml &&
    make_app && docker compose up -d && within 30 app_says ECONNREFUSED
}
app_says() { docker compose logs --since 2s app | tail -n 1 | grep -q "$1"; }
app_writes() { app_says 'saved$'; }
count_keys() { REDISCLI_AUTH=$new_password redis-cli mget order:{1..1000} | count_paid; }

export COMPOSE_PROGRESS=quiet
row=$(tr - _ </opt/hosts/row)
if [ "$BOOT" = 1 ]; then
  printf '%s\n' '[Service]' 'ExecStartPre=sleep 4' |
    install -Dm 644 /dev/stdin /etc/systemd/system/docker.service.d/late.conf
  systemctl enable -q --now redis-server && redis-cli eval "$fill_orders" 0 && "row_$row" ||
    broken "can't make the trouble \"$row\""
  follow_report
  was_told NEW_PASSWORD: || wrong "Redis gets no password"
  dev "sed -i 's|//|//:$new_password@|' compose.yaml && docker compose up -d"
  check_fixed "after the printed steps"
  check_report
  effort >/root/effort
  next_boot
fi
check_fixed "after a reboot"
[ "$(systemctl show -P NRestarts redis-server)" = 0 ] || wrong "Redis failed at boot, before Docker had its address"
right "$(cat /root/effort)"
