#!/bin/sh
# Installs and starts the agent on this machine. install.sh calls it: install-agent.sh NAME USER UNIT…
set -eu
cd "$(dirname "$0")"
name=$1 user=$2 root=${DESTDIR:-}
shift 2
home=/var/lib/rediscue/$name/agent
if [ -z "$root" ] && ! PATH=/usr/local/bin:/usr/bin rediscue --version > /dev/null; then
  echo "The agent was not started: it needs rediscue and Node.js 26 in /usr/local/bin or /usr/bin." >&2
  exit 1
fi
mkdir -p "$root$home"
chmod 700 "$root$home"
if [ -z "$root" ]; then
  id "$user" > /dev/null 2>&1 || useradd --system --home-dir "$home" --shell /bin/sh "$user"
  chown "$user" "$home"
fi

# put FILE: writes the input into the agent's folder. As its user, so that a link in there can't mislead root.
put() {
  set -- sh -c 'umask 077 && mkdir -p "${0%/*}" && cat > "$0.new" && mv "$0.new" "$0"' "$root$home/$1"
  if [ -z "$root" ]; then runuser -u "$user" -- "$@"; else "$@"; fi
}
put rediscue.yaml < agent/rediscue.yaml
put secrets/admin < secrets/admin
put .aws/credentials < secrets/agent-aws
cat agent/stack.env secrets/agent.env | put .env
if [ -f secrets/ca.crt ]; then put secrets/ca.crt < secrets/ca.crt; fi
for unit in "$@"; do install -m 644 "agent/$unit" "$root/etc/systemd/system"; done
if [ -n "$root" ]; then exit; fi

systemctl daemon-reload
systemctl enable "$@"
systemctl restart "$@"
