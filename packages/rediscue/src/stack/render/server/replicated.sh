# For start-node.sh, when the stack has Sentinels: finds this server's role, and keeps it from taking writes that would
# be lost.

# Sets `primary`. When that is unknown, leaves it empty and sets `why`.
find_primary() {
  ask_sentinels
  if [ -n "$failing_over" ] && [ "${primary:-$self}" = "$self" ]; then
    primary='' why='Waiting for the failover that the Sentinels have started.'
    return
  fi
  if [ -n "$primary" ] && { [ "$primary" != "$self" ] || has_data; }; then return; fi
  agreed=$primary primary=
  ask_nodes
  if [ -n "$leading" ]; then
    primary=$leading
  elif [ -z "$agreed" ] && [ -n "$was" ] && [ "$was" != "$self" ]; then
    primary=$was
  elif [ -z "$agreed" ] && [ -n "$followed" ] && [ "$followed" != "$self" ]; then
    primary=$followed
  elif [ -z "$agreed$was" ] && [ "$self" != "$first" ]; then
    # A new server without a known primary: as a replica it has no data to lose.
    primary=$first
  elif has_data; then
    # Another primary only takes writes while enough replicas are connected. Unless more servers than that are silent,
    # one of the others would know it.
    setting min-replicas-to-write
    if [ "$nodes_silent" -le "$value" ]; then primary=$self; else why="Waiting for a Sentinel or$silent: another server may be the primary."; fi
  elif [ -n "$holding" ]; then
    why="This server has no data, but$holding has. Waiting until the Sentinels make another server the primary."
  elif [ "$nodes_silent" -eq 0 ] || is_cache; then
    primary=$self
  elif [ "$sentinels_answering" -eq 0 ] && [ $((nodes_silent * 2)) -lt "$nodes" ]; then
    # More than half of the servers are empty, and no Sentinel has ever seen a primary: this is the first start.
    primary=$self
  else
    why="This server has no data. Waiting for$silent, which may have."
  fi
}

# Sets `primary`, and `held` if this server returns as the primary of running Sentinels.
wait_for_role() {
  recall
  find_primary
  while [ -z "$primary" ]; do
    waiting "$why"
    share_passwords
    find_primary
  done
  if [ "$primary" = "$self" ] && [ "$sentinels_answering" -gt 0 ]; then held=yes; fi
}

# Whether no failover can follow from the time when this server was down.
is_confirmed() {
  ask "$loopback" "INFO replication${line}CLIENT LIST"
  field role
  case $value in
    slave) return 0 ;;
    '') return 1 ;;
  esac
  connected=$(printf '%s\n' "$reply" | grep -c ' name=sentinel-[0-9a-f]*-cmd ')
  ask_sentinels
  if [ -n "$failing_over" ]; then return 1; fi
  if [ -z "$primary" ]; then
    ask_nodes
    [ -z "$leading" ]
  elif [ "$primary" = "$self" ]; then
    [ "$connected" -gt 0 ] && [ $((sentinels_answering - connected)) -lt "$REDISCUE_QUORUM" ]
  else
    watch
    return 1
  fi
}

# Sentinels that haven't reached a restarted primary yet may still replace it, and its writes would be lost.
settle() {
  if [ -z "$held" ]; then return; fi
  say 'Refusing writes until the Sentinels have reached this server.'
  until is_confirmed; do sleep 0.3; done
  setting min-replicas-max-lag
  limits="CONFIG SET min-replicas-max-lag ${value:-10}"
  setting min-replicas-to-write
  limits="$limits${line}CONFIG SET min-replicas-to-write ${value:-0}${line}CONFIG REWRITE"
  while :; do
    ask "$loopback" "$limits" admin
    case $reply in "OK${line}OK${line}OK"*) break ;; esac
    sleep 1
  done
}

# A replica that connects to its primary's previous address waits for `repl-timeout`. Repeating REPLICAOF would end
# that too, but could undo a promotion.
retry_connection() {
  field master_link_status
  if [ "$value" = down ]; then ask "$loopback" ROLE; fi
  case $reply in
    *"${line}connecting$line"*) stuck=$((stuck + 1)) ;;
    *) stuck=0 ;;
  esac
  if [ "$stuck" -lt 2 ]; then return; fi
  ask "$loopback" 'CONFIG SET repl-timeout 3' admin
  sleep 2
  setting repl-timeout
  ask "$loopback" "CONFIG SET repl-timeout ${value:-60}" admin
}
stuck=0

# Every five seconds. Sentinels need up to 20 seconds to demote a primary that was isolated or frozen. Until then it
# would take writes that are lost.
watch() {
  ask "$loopback" INFO
  field role
  if [ "$value" = slave ]; then
    retry_connection
    return
  fi
  if [ "$value" != master ]; then return; fi
  field connected_slaves
  replicas=$value
  ask_sentinels
  if [ -n "$primary" ] && [ "$primary" != "$self" ] && [ -z "$failing_over" ]; then
    replacement=$primary
    ask "$replacement" INFO
    field role
    if [ "$value" != master ]; then return; fi
    say "$replacement is the primary now. Following it."
    # In one transaction, as Sentinel does it: the clients are disconnected before one of them gets READONLY.
    ask "$loopback" "$(printf '%s\n' MULTI 'CLIENT KILL TYPE normal' 'CLIENT KILL TYPE pubsub' \
      "REPLICAOF ${replacement%:*} ${replacement##*:}" 'CONFIG REWRITE' EXEC)" sentinel
  elif [ -z "$primary" ] && [ "$replicas" = 0 ]; then
    say 'Neither the Sentinels nor a replica can be reached. Holding writes back: another server may be the primary.'
    ask "$loopback" 'CLIENT PAUSE 9000 WRITE' admin
  fi
}
