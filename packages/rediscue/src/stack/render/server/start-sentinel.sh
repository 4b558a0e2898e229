#!/bin/sh
# Starts a Sentinel. Without a known primary it waits, because a wrong guess could make the wrong server the primary.
. "${0%/*}/common.sh"
conf=$REDISCUE_DATA/sentinel.conf
needs_whole "$REDISCUE_CONFIG/sentinel.conf"
needs_whole "$REDISCUE_CONFIG/sentinel-users.acl" 'user default'

known=$(sed -n 's/^sentinel monitor primary \(.*\) \([0-9]*\) [0-9]*$/\1:\2/p' "$conf" 2>/dev/null)
primary=$known
share_passwords
while [ -z "$primary" ]; do
  ask_sentinels
  if [ -n "$primary" ]; then break; fi
  ask_nodes
  primary=$leading
  if [ -z "$primary" ]; then
    waiting 'Waiting for a primary.'
    share_passwords
  fi
done

# Prints the rendered configuration, with this Sentinel's addresses and password.
configuration() {
  secret_of sentinel
  listening
  printf '%s\n' "dir $REDISCUE_DATA" "aclfile $REDISCUE_DATA/users.acl"
  printf 'sentinel %s\n' 'resolve-hostnames yes' 'announce-hostnames yes' "announce-ip $REDISCUE_HOST" \
    "announce-port $REDISCUE_PORT" 'sentinel-user sentinel' "sentinel-pass $secret" \
    "monitor primary ${primary%:*} ${primary##*:} $REDISCUE_QUORUM" 'auth-user primary sentinel' \
    "auth-pass primary $secret"
  cat "$REDISCUE_CONFIG/sentinel.conf"
}

# Prints its saved identity and epochs, and the servers and Sentinels that it knew and that still belong to the stack.
state() {
  whole_lines "$conf" | awk -v stack=" $REDISCUE_NODES $REDISCUE_SENTINELS " '
    /^sentinel (myid|current-epoch|config-epoch|leader-epoch) /
    /^sentinel known-(replica|slave|sentinel) / && index(stack, " " $4 ":" $5 " ")'
}

is_usable() { [ -n "$known" ] && is_whole "$conf" bind aclfile 'sentinel auth-pass'; }

# A Sentinel never forgets a server or Sentinel that was removed after its start, and counts a removed Sentinel as a
# missing vote. SENTINEL RESET forgets all, so it waits until the others are up. The Sentinels take turns, because each
# needs ten seconds to find the replicas again.
watch() {
  ask "$loopback" "SENTINEL MASTERS${line}SENTINEL REPLICAS primary${line}SENTINEL SENTINELS primary"
  if [ "${reply#*s_down}" = "$reply" ]; then
    rounds=0
    return
  fi
  if printf '%s\n' "$reply" | awk -v stack=" $REDISCUE_NODES $REDISCUE_SENTINELS " '
    before == "ip" { host = $0 }
    before == "port" { port = $0 }
    before == "flags" && /down|failover/ { if (/master/ || index(stack, " " host ":" port " ")) needed = 1 }
    { before = $0 }
    END { exit needed }'; then rounds=$((rounds + 1)); else rounds=0; fi
  turn=1
  for each in $REDISCUE_SENTINELS; do
    if [ "$each" = "$self" ]; then break; fi
    turn=$((turn + 3))
  done
  if [ "$rounds" -lt "$turn" ]; then return; fi
  say 'Forgetting the servers and Sentinels that were removed from the stack.'
  ask "$loopback" 'SENTINEL RESET primary' admin
}
rounds=0

text=$(configuration) || exit 1
stage "$REDISCUE_CONFIG/sentinel-users.acl" "$text" "$(state)"
commit
say "Watching $primary."
run "$conf" --sentinel
exit "$status"
