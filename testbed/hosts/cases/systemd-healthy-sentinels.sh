#!/usr/bin/env bash
# Healthy rendered units. Right: diagnose with sudo says so, and doesn't claim that a Sentinel can't save.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

systemctl disable --now redis-server || broken "can't stop the package's service"
dev 'rediscue render systemd && sudo sh deploy/systemd/install.sh' && within 60 stack_works ||
  broken "the stack doesn't start"
for port in 26379 26380 26381; do
  [ "$(as_user admin -p $port sentinel flushconfig)" = OK ] || broken "Sentinel $port really can't save"
done

URL="sentinel://admin:$(cat deploy/systemd/secrets/admin)@127.0.0.1:26379,127.0.0.1:26380,127.0.0.1:26381/primary"
export URL
dev 'sudo -E rediscue diagnose "$URL"'
dev 'sudo -E rediscue diagnose "$URL" --json >report.json'
status=$?
has_finding sentinel/config-not-writable &&
  wrong "it says that Sentinel can't save its configuration, but FLUSHCONFIG works"
[ $status = 0 ] || wrong "exit $status for a healthy stack: $(jq -c '[.rootCauses[]?.code]' report.json)"
dev 'sudo -E rediscue diagnose "$URL" -v'
says 'apt-get install -y haproxy' || wrong "it doesn't say that the proxy lacks HAProxy"
right "no false alarm"
