# Runs in a host of testbed/hosts, with the files that host.ts has packed.
[ -f /etc/rediscue-guest ] || { echo "This runs only in the guest." >&2; exit 2; }
set -eu
mv /home/dev/files /opt/changes
chmod 755 /opt/changes
ln -s /opt/changes/git /usr/local/bin/git
systemctl disable --quiet --now redis-server
if command -v docker; then docker network create shop; fi >/dev/null
# /tmp is in memory here, which is no place for a server's data.
export TMPDIR=/srv NODE_COMPILE_CACHE=/var/cache/node RUN_PROGRAM='/usr/local/bin/node /usr/local/bin/rediscue'
exec /opt/changes/node /opt/changes/guest.mjs "/opt/changes/$(cat /opt/hosts/row).json"
