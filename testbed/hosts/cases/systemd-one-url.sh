#!/usr/bin/env bash
# Apps with one URL on a `render systemd` stack with the proxy. Right: they write again after each fault.
. "$(dirname "$0")/one-url-lib.sh" && prepare systemd systemd true || exit 2

systemctl disable -q --now redis-server && sh deploy/systemd/install.sh 2>/dev/null || broken "no stack"
node ../files/on-host.mjs systemd || { journalctl -n 40 -o cat -u redis-proxy; wrong "the trial failed"; }
right "the apps write again, and nothing is lost in a planned restart"
