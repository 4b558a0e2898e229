#!/bin/sh
# Installs and starts the services of one machine: sudo sh install.sh MACHINE
# Run it again after rendering again: it restarts the services of this machine one by one. Do one machine after the other.
set -eu
cd "$(dirname "$0")"
# Rendering fills these in. The folder may still have files of members that were removed.
name=redis
members=
start_seconds=300
agent_machine=
agent_user=
agent_units=
machine=${1:-127.0.0.1}
if [ ! -d "machines/$machine" ]; then
  echo "There is no machine $machine. Known: $(ls machines | tr '\n' ' ')" >&2
  exit 2
fi
own=
for file in $members; do case $file in "machines/$machine"/*) own="$own $file" ;; esac; done
# For packages, DESTDIR is set. Then nothing is started.
root=${DESTDIR:-}

# member_of FILE: sets `member` and `unit`.
member_of() {
  member=$(basename "$1" .env)
  unit="$name-${member%-*}@$member.service"
  if [ "$member" = proxy ]; then unit=$name-proxy.service; fi
}

# A package's service that is only stopped starts again with the machine, and takes its port back.
refuse_package_services() {
  rivals=
  for service in redis-server redis redis-sentinel valkey-server valkey valkey-sentinel; do
    case $(systemctl is-enabled "$service" 2> /dev/null) in
      enabled) ;;
      alias) continue ;;
      *) systemctl is-active --quiet "$service" || continue ;;
    esac
    case $service in *-sentinel) port=26379 ;; *) port=6379 ;; esac
    conf=$(systemctl show -P ExecStart "$service" | grep -o '/[^ ]*\.conf' | head -n 1)
    if [ -r "$conf" ]; then
      port=$(awk -v port="$port" '$1 == "port" { port = $2 } $1 == "tls-port" { tls = "|" $2 } END { print port tls }' "$conf")
    fi
    if grep -qxE "REDISCUE_PORT=($port)" $own /dev/null; then rivals="$rivals $service"; fi
  done
  if [ -z "$rivals" ]; then return; fi
  echo "Another service takes a port of this stack, now or after a reboot. Nothing was changed." >&2
  echo "If no app needs that service, turn it off, and run this again:" >&2
  echo "  sudo systemctl disable --now$rivals" >&2
  exit 1
}
if [ -z "$root" ]; then refuse_package_services; fi

mkdir -p "$root/etc/rediscue/$name/server" "$root/etc/rediscue/$name/secrets" "$root/etc/systemd/system"
chmod 700 "$root/etc/rediscue/$name/secrets"

# All files are copied before the first is replaced, so that a full disk leaves the installed ones as they are.
each_file() {
  for file in server/*; do "$1" 644 "$file" "$root/etc/rediscue/$name/$file"; done
  for file in secrets/*; do "$1" 600 "$file" "$root/etc/rediscue/$name/$file"; done
  # For apps, which can't read secrets/.
  if [ -f secrets/ca.crt ]; then "$1" 644 secrets/ca.crt "$root/etc/rediscue/$name/ca.crt"; fi
  for file in *.service; do
    case $file in "$name-sentinel@.service" | "$name-proxy.service") continue ;; esac
    "$1" 644 "$file" "$root/etc/systemd/system/$file"
  done
  for file in $own; do
    member_of "$file"
    "$1" 644 "$file" "$root/etc/rediscue/$name/$member.env"
    # Each Sentinel gets a copy: a template would hide redis-sentinel@.service of Debian's package.
    case $member in
      sentinel-*) "$1" 644 "$name-sentinel@.service" "$root/etc/systemd/system/$unit" ;;
      proxy) "$1" 644 "$unit" "$root/etc/systemd/system/$unit" ;;
    esac
  done
}
stage() { install -m "$1" "$2" "${3%/*}/.${3##*/}.new"; }
commit() { mv "${3%/*}/.${3##*/}.new" "$3"; }
discard() { rm -f "${3%/*}/.${3##*/}.new"; }
trap 'each_file discard' EXIT
each_file stage
each_file commit
for file in "$root/etc/rediscue/$name"/secrets/*.previous; do
  if [ ! -f "secrets/${file##*/}" ]; then rm -f "$file"; fi
done
if [ "$machine" != "$agent_machine" ]; then agent_units=; fi
install_agent() { if [ -n "$agent_units" ]; then sh ./install-agent.sh "$name" "$agent_user" $agent_units; fi; }
if [ -n "$root" ]; then
  install_agent
  exit
fi

is_ready() (
  set -a
  . "/etc/rediscue/$name/$member.env"
  REDISCUE_SECRETS=/etc/rediscue/$name/secrets REDISCUE_DATA=/var/lib/rediscue/$name/$member REDISCUE_TLS=
  if grep -q 'REDISCUE_TLS=%d' "$name-node@.service"; then REDISCUE_TLS=$REDISCUE_SECRETS; fi
  sh "/etc/rediscue/$name/server/probe.sh" ready > /dev/null 2>&1
)

systemctl daemon-reload
# New servers start first: without Sentinels, a primary that restarts waits for them.
new='' others=
for file in $own; do
  member_of "$file"
  if [ "${member%-*}" = node ] && ! systemctl is-active --quiet "$unit"; then
    new="$new $file"
  else
    others="$others $file"
  fi
done
for file in $new $others; do
  member_of "$file"
  # Its link may still lead to a template.
  systemctl reenable "$unit"
  # In a new stack, it may have to wait for other machines. So may a new proxy.
  if ! systemctl is-active --quiet "$unit" || [ -f "/var/lib/rediscue/$name/$member/waiting" ] ||
    { [ "$member" = proxy ] && ! is_ready; }; then
    systemctl restart "$unit"
    continue
  fi
  systemctl restart "$unit"
  limit=$(($(date +%s) + start_seconds))
  until is_ready; do
    if [ "$(date +%s)" -ge "$limit" ]; then
      echo "$unit is not ready after $start_seconds seconds. Don't restart another server yet: journalctl -u $unit" >&2
      exit 1
    fi
    sleep 1
  done
done
# The data of removed members stays in /var/lib/rediscue.
for file in "/etc/rediscue/$name"/node-*.env "/etc/rediscue/$name"/sentinel-*.env "/etc/rediscue/$name/proxy.env"; do
  case "$own " in *"/${file##*/} "*) continue ;; esac
  if [ ! -f "$file" ]; then continue; fi
  member_of "$file"
  systemctl disable --now "$unit"
  rm -f "$file" "/etc/systemd/system/$unit"
done
# Up to Rediscue 0.2.0, the Sentinels shared a template.
template=/etc/systemd/system/$name-sentinel@.service
if grep -qsF "/etc/rediscue/$name/" "$template"; then
  rm "$template"
  systemctl daemon-reload
fi
# So do the backups of an agent that was removed.
for unit in "$name-agent.service" "$name-archive.service"; do
  case " $agent_units " in *" $unit "*) continue ;; esac
  if [ ! -f "/etc/systemd/system/$unit" ]; then continue; fi
  systemctl disable --now "$unit"
  rm "/etc/systemd/system/$unit"
done
install_agent
if [ -f "/etc/rediscue/$name/proxy.env" ] && ! command -v haproxy > /dev/null; then
  echo "The servers are installed, but port 16379 doesn't work yet: HAProxy is missing." >&2
  echo "$name-proxy.service starts it as soon as you install it:" >&2
  echo "  sudo $(if command -v dnf > /dev/null; then echo dnf; else echo apt-get; fi) install haproxy" >&2
fi
