# For the cases that add the proxy to a running stack of 0.5.0, and then run testbed/one-url/trial.ts.
. "$(dirname "$0")/lib.sh"

# prepare HOST RUNNER TLS: only the guest gets past it, with the project and the packages.
prepare() {
  if [ ! -f /etc/rediscue-guest ]; then
    HOSTS_FILES=$(mktemp -d) && trap 'rm -rf "$HOSTS_FILES"' EXIT
    node "$(dirname "$0")/../../one-url/pack.ts" "$HOSTS_FILES" "$2" "$3" || broken "can't pack the trial"
    HOSTS_FILES=$HOSTS_FILES HOSTS_SECONDS=900 bash "$(dirname "$0")/../$1" "$0"
    exit
  fi
  on "$1"
  cp -a ../files/project/. . || broken "no project"
  # Some packages can only be unpacked when others are configured.
  for _ in 1 2 3; do dpkg -i -E /opt/hosts/haproxy/*.deb >/tmp/dpkg 2>&1 && return; done
  broken "$(tail -n 20 /tmp/dpkg)"
}
