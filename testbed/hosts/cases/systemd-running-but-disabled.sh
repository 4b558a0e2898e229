#!/usr/bin/env bash
# The unit runs, but isn't enabled. Right: a warning, whose command enables it.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2

systemctl disable -q redis-server && local_project || broken "can't disable the unit"
dev 'rediscue diagnose' || wrong "it is more than a warning"
paste_fix
systemctl is-enabled -q redis-server || wrong "the unit stays disabled"
right "the unit is enabled"
