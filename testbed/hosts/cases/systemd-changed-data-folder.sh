#!/usr/bin/env bash
# A client has set `dir` to a folder of the system. Right: the advice lets Redis write again, and keeps every key.
. "$(dirname "$0")/lib.sh" && on systemd || exit 2
local_project
echo 'enable-protected-configs yes' >>$conf && restart_unit || broken "no Redis"
seq 1000 | sed 's/.*/SET order:& &/' | redis-cli >/dev/null
redis-cli config set dir /etc dbfilename x.rdb && redis-cli bgsave && within 10 replies MISCONF ping || broken "Redis can save"

dev 'sudo rediscue diagnose'; paste_fix
within 10 replies OK set order:1 1 || wrong "Redis refuses writes"
restart_unit && replies 1000 dbsize || wrong "keys are lost"
right "the keys are kept"
