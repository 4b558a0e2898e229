# For start-node.sh, when the stack has Sentinels: what a server does when it is told to stop. A primary hands its role to
# a replica. No server leaves while writes depend on it, until its time is nearly over: it is killed after 120 seconds.

# inspect HOST:PORT: sets `role`, `upstream` (the primary of a replica), `linked`, `needed` (the replicas that it needs
# for writes), and `leaving`.
inspect() {
  ask "$1" "INFO replication${line}CONFIG GET min-replicas-to-write${line}CONFIG GET replica-priority" admin
  field role
  role=$value
  primary_in_reply
  upstream=$value
  field master_link_status
  linked=${value#down}
  after min-replicas-to-write
  needed=${value:-0}
  after replica-priority
  leaving=
  if [ "$value" = 0 ]; then leaving=yes; fi
}

# survey PRIMARY: asks its other replicas. Sets `staying` to those that are connected and not about to stop, `count` to
# their number, and `coming` if one is still loading or copying. Of replicas that stop together, the first waits for the
# others to return: `waiting_before` counts those before this server.
survey() {
  replicas='' staying='' count=0 coming='' waiting_before=0 is_before=yes
  for each in $REDISCUE_NODES; do
    # The others can't ask a server that refuses clients, and won't count on it. So it comes last.
    if [ "$each" = "$self" ] && [ -z "$usual_bind" ]; then is_before=; fi
    if [ "$each" = "$self" ] || [ "$each" = "$1" ]; then continue; fi
    inspect "$each"
    if [ "$role" != slave ]; then continue; fi
    replicas="$replicas $each"
    if [ -z "$linked" ] || [ "$upstream" != "$1" ]; then
      if [ -z "$leaving" ]; then coming=yes; fi
    elif [ -z "$leaving" ]; then
      staying="$staying $each" count=$((count + 1))
    elif [ -n "$is_before" ]; then
      waiting_before=$((waiting_before + 1))
    fi
  done
}

# has_all_writes REPLICA: pauses writes, and gives the replica a moment to get the last ones.
has_all_writes() {
  # Longer than this server has left, so that the pause can't end unnoticed.
  ask "$loopback" "CLIENT PAUSE 600000 WRITE${line}INFO replication" admin
  case $reply in "OK${line}OK$line"*role:master*) ;; *) return 1 ;; esac
  field master_repl_offset
  goal=$value pause_ends=
  while :; do
    ask "$1" 'INFO replication'
    field slave_priority
    if [ "${value:-0}" = 0 ]; then return 1; fi
    field slave_repl_offset
    if [ "$value" -ge "$goal" ]; then return; fi
    : "${pause_ends:=$(($(date +%s) + 2))}"
    if [ "$(date +%s)" -ge "$pause_ends" ]; then return 1; fi
  done
}

# swap_roles REPLICA: FORCE only saves the wait for the replica's own report, which comes once a second.
swap_roles() {
  ask "$loopback" "FAILOVER TO ${1%:*} ${1##*:} TIMEOUT 1 FORCE" admin
  swap_ends=$(($(date +%s) + 5))
  while :; do
    ask "$loopback" 'INFO replication'
    case $reply in
      *role:slave*master_failover_state:no-failover*) break ;;
      *role:master*master_failover_state:no-failover*) return 1 ;;
    esac
    if [ "$(date +%s)" -ge "$swap_ends" ]; then
      ask "$loopback" 'FAILOVER ABORT' admin
      return 1
    fi
  done
}

# announce PRIMARY: sends each Sentinel the message by which Sentinels spread the result of a failover. It must name
# another Sentinel as its sender. SENTINEL FAILOVER takes a second longer, and may choose a replica that lacks writes.
announce() {
  sender=${voters##* } messengers=
  for voter in $voters; do
    from=${sender%=*}
    hello="${from%:*},${from##*:},${sender#*=},$((epoch + 1)),primary,${1%:*},${1##*:},$((epoch + 1))"
    ask "${voter%=*}" "PUBLISH __sentinel__:hello $hello" admin &
    messengers="$messengers $!" sender=$voter
  done
  # shellcheck disable=SC2086
  wait $messengers
}

# A replica answers writes with READONLY even while they are paused, and a proxy brings clients back here until it has
# followed the Sentinels. So this server takes no more clients before it becomes a replica: it listens only on a loopback
# address that nobody else uses. Its replicas and the Sentinels stay connected. Sets `usual_bind` while that is so.
refuse_clients() {
  if [ -z "$has_proxy" ]; then return; fi
  ask "$loopback" "CONFIG GET bind${line}CONFIG SET bind $private_host" admin
  after bind
  usual_bind=$value
  if [ -n "$usual_bind" ]; then ask "$private_host:$REDISCUE_PORT" 'ACL USERS' admin; fi
  case $reply in
    "OK${line}"*"${line}default$line"*) loopback=$private_host:$REDISCUE_PORT ;;
    *)
      say "Can't listen on $private_host, so a client of the proxy may get READONLY."
      accept_clients
      return 0
      ;;
  esac
  # A client that hasn't sent its password yet has the user `default`, and may get another one meanwhile.
  ask "$loopback" "$(printf '%s\n' "$reply" | awk 'BEGIN { print "CLIENT KILL USER default" }
    NR > 1 && $0 != "sentinel" && $0 != "replication" { print "CLIENT KILL USER " $0 }')" admin
  return 0
}
has_proxy=$(grep '^user proxy ' "$REDISCUE_CONFIG/sentinel-users.acl")
private_host=127.0.0.99 usual_bind=

accept_clients() {
  if [ -z "$usual_bind" ]; then return; fi
  ask "$loopback" "CONFIG SET bind \"$usual_bind\"" admin
  loopback=127.0.0.1:$REDISCUE_PORT usual_bind=
}

# The saved file must have the usual addresses. During a transaction, the server accepts no connection on them.
save_role() {
  if [ -z "$usual_bind" ]; then
    ask "$loopback" 'CONFIG REWRITE' admin
    return
  fi
  ask "$loopback" "$(printf '%s\n' MULTI "CONFIG SET bind \"$usual_bind\"" 'CONFIG REWRITE' \
    "CONFIG SET bind $private_host" EXEC)" admin
}

# Makes one of `staying` the primary. No acknowledged write is lost, because writes pause until it has all of them.
hand_over() {
  for successor in $staying; do
    if has_all_writes "$successor" && refuse_clients && swap_roles "$successor"; then
      announce "$successor"
      # The clients are disconnected before one of them gets READONLY, and ask the Sentinels again.
      ask "$loopback" "CLIENT KILL TYPE normal${line}CLIENT KILL TYPE pubsub${line}CLIENT UNPAUSE" admin
      ask "$successor" 'CONFIG REWRITE' admin
      for each in $replicas; do
        if [ "$each" = "$successor" ]; then continue; fi
        ask "$each" "REPLICAOF ${successor%:*} ${successor##*:}${line}CONFIG REWRITE" admin
      done
      save_role
      say "$successor is the primary now."
      return
    fi
    accept_clients
    ask "$loopback" 'CLIENT UNPAUSE' admin
  done
  return 1
}

# Whether this primary can stop now. Hands its role over when it can. Else sets `why`.
primary_may_leave() {
  required=$((needed + 1))
  survey "$self"
  if [ -z "$staying$coming" ]; then return; fi
  ask_sentinels
  if [ "$sentinels_answering" -eq 0 ] || [ "${primary:-$self}" != "$self" ]; then return; fi
  if [ -z "$primary" ] || [ -n "$failing_over" ]; then
    why='the Sentinels are not ready for a new primary'
  elif [ "$count" -lt "$required" ] && [ -z "$is_late" ]; then
    why='too few replicas are in sync to take writes without this server'
  else
    why='no replica has all writes'
    if hand_over; then
      # As a replica, it stays until the others have connected to the new primary.
      inspect "$loopback"
      replica_may_leave
      return
    fi
  fi
  return 1
}

# Whether this replica can stop now. Else sets `why`.
replica_may_leave() {
  if [ -z "$linked" ]; then return; fi
  source=$upstream
  inspect "$source"
  required=$needed
  if [ "$role" != master ] || [ -n "$leaving" ]; then return; fi
  survey "$source"
  why="$source would refuse writes without this replica"
  [ $((count + waiting_before)) -ge "$required" ]
}

leave() {
  # Neither the Sentinels nor a primary that hands over choose this server now.
  ask "$loopback" 'CONFIG SET replica-priority 0' admin
  told_at=$(date +%s) is_late='' said=
  while :; do
    inspect "$loopback"
    case $role in
      master) primary_may_leave && return ;;
      slave) replica_may_leave && return ;;
      *) return ;;
    esac
    if [ -n "$is_late" ]; then
      say "Stopping, although $why."
      return
    fi
    if [ "$why" != "$said" ]; then say "Not stopping yet: $why."; fi
    said=$why limit=30
    if [ -n "$coming" ]; then limit=75; fi
    if [ $(($(date +%s) - told_at)) -ge "$limit" ]; then is_late=yes; else sleep 0.5; fi
  done
}
