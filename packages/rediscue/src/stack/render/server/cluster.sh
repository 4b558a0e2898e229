# For start-node.sh, when redis.conf says `cluster-enabled yes`. The servers elect new primaries themselves. This script
# creates the cluster, and takes back a server that lost its data or has a new address.

# Each of the first servers gets an equal share of the keys. Rendering fills in the number.
primaries=3

# table HOST:PORT: sets `reply` to the server's cluster table, one node a line; empty when it doesn't answer.
table() {
  ask "$1" 'CLUSTER NODES'
  case $reply in *myself*) reply=${reply#OK"$line"} ;; *) reply= ;; esac
}

is_alone() { [ "$(printf '%s\n' "$reply" | wc -l)" -eq 1 ]; }

# A primary that lost its data would return with a new ID, and its replicas would delete their copies. While it doesn't
# answer, one of them takes over.
wait_for_successor() {
  while :; do
    served=
    for each in $REDISCUE_NODES; do
      if [ "$each" = "$self" ]; then continue; fi
      table "$each"
      # The ninth field has the slots of the node that had this server's name and port. It matters while one of its
      # replicas runs.
      served=$(printf '%s\n' "$reply" | awk -v host="$REDISCUE_HOST" -v port=":(${self##*:}|0)@" '
        { split($2, address, ","); if (address[2] == host && address[1] ~ port && $9 != "") lost = $1 }
        $3 !~ /fail/ { follows[$4] = 1 }
        END { if (lost != "" && follows[lost]) print lost }')
      if [ -n "$served" ]; then break; fi
    done
    if [ -z "$served" ]; then return; fi
    waiting 'This server has no data, but its replica has. Waiting until the replica takes over.'
  done
}

# meet HOST:PORT: introduces this server to another one. The command needs addresses, and a server knows its own.
meet() {
  ask "$1" 'CLIENT INFO' admin
  address=${reply#*laddr=}
  address=${address%% *}
  ip=$(printf '%s' "${address%:*}" | tr -d '][')
  if [ "$address" != "$reply" ]; then ask "$self" "CLUSTER MEET $ip ${address##*:}" admin; fi
}

# The first server assigns an equal share of the slots to each of the first ones.
form() {
  for each in $REDISCUE_NODES; do
    if [ "$each" = "$self" ]; then continue; fi
    table "$each"
    if [ -z "$reply" ] || ! is_alone; then return; fi
  done
  say 'Forming the cluster.'
  number=0
  for each in $REDISCUE_NODES; do
    # Nodes with the same epoch could both claim the same slots later.
    ask "$each" "CLUSTER SET-CONFIG-EPOCH $((number + 1))" admin
    if [ "$number" -lt "$primaries" ]; then
      from=$((16384 * number / primaries)) to=$((16384 * (number + 1) / primaries - 1))
      ask "$each" "CLUSTER ADDSLOTS $(seq "$from" "$to" | tr '\n' ' ')" admin
    fi
    number=$((number + 1))
  done
  for each in $REDISCUE_NODES; do if [ "$each" != "$self" ]; then meet "$each"; fi; done
}

# Every five seconds.
watch() {
  table "$self"
  if [ -z "$reply" ]; then return; fi
  if is_alone; then
    for each in $REDISCUE_NODES; do
      if [ "$each" = "$self" ]; then continue; fi
      table "$each"
      if [ -n "$reply" ] && ! is_alone; then
        say "Joining the cluster of $each."
        meet "$each"
        return
      fi
    done
    if [ "$self" = "$first" ]; then form; fi
    return
  fi
  number=0
  for each in $REDISCUE_NODES; do
    if [ "$each" = "$self" ]; then break; fi
    number=$((number + 1))
  done
  # Prints the commands that are needed, one a line: forget nodes that returned with a new ID, replicate the primary
  # with the fewest replicas, and meet nodes that have moved.
  printf '%s\n' "$reply" | awk -v number="$number" -v total="$(printf '%s\n' $REDISCUE_NODES | wc -l)" '
    {
      split($2, address, ",")
      # Servers on one machine only differ by their ports.
      match(address[1], /:[0-9]+@/)
      place = address[2] == "" ? "" : address[2] substr(address[1], RSTART, RLENGTH)
      slots = 0
      for (word = 9; word <= NF; word++) if ($word !~ /^\[/) { count = split($word, range, "-"); slots += count == 2 ? range[2] - range[1] + 1 : 1 }
      all += slots
      host[$1] = address[2]
      if ($3 ~ /myself/) { own = address[2]; idle = $3 ~ /master/ && slots == 0 }
      else if ($3 ~ /noaddr|fail/ && slots == 0) {
        gone[$1] = place
        # Known from other nodes, and silent since: a server with a new address, or one that was removed.
        if ($3 !~ /noaddr/ && address[2] == "") { nameless[$1] = 1; if ($8 == "disconnected") moved = 1 }
      } else if ($8 == "disconnected") moved = 1
      if ($3 ~ /noaddr|fail/) next
      if (place != "" && !alive[place]++) present++
      # A node whose address another one has taken is listed with port 0.
      alive[address[2] ":0@"] = 1
      replicas[$4]++
      if (slots > 0) { start[$1] = $9 + 0; serving++ }
    }
    END {
      for (id in gone) if (id in nameless ? present >= total : gone[id] == "" || alive[gone[id]]) print "CLUSTER FORGET " id
      if (idle && all == 16384 && serving > 0) {
        # While the cluster is being created, no primary has a replica: then each server takes the next one. A primary on
        # the same machine is the last choice.
        for (id in start) {
          rank = 0
          for (other in start) if (start[other] < start[id]) rank++
          cost = (replicas[id] + (host[id] == own) * 100) * serving + (rank - number + 1000 * serving) % serving
          if (best == "" || cost < least) { best = id; least = cost }
        }
        print "CLUSTER REPLICATE " best
      }
      if (moved) print "moved"
    }' | while read -r command; do
    if [ "$command" = moved ]; then
      for each in $REDISCUE_NODES; do if [ "$each" != "$self" ]; then meet "$each"; fi; done
    else
      ask "$self" "$command" admin
    fi
  done
}

# A primary that is told to stop lets a replica take over first. The replica waits for all writes.
leave() {
  table "$loopback"
  own=$(printf '%s\n' "$reply" | awk '$3 ~ /myself,master/ && $9 != "" { print $1 }')
  if [ -z "$own" ]; then return; fi
  for each in $REDISCUE_NODES; do
    if [ "$each" = "$self" ]; then continue; fi
    ask "$each" "INFO replication${line}CLUSTER NODES"
    case $reply in *master_link_status:up*" myself,slave $own "*) ;; *) continue ;; esac
    ask "$each" 'CLUSTER FAILOVER' admin
    # The cluster gives up after five seconds.
    limit=$(($(date +%s) + 6))
    while [ "$(date +%s)" -le "$limit" ]; do
      ask "$loopback" ROLE
      case $reply in "OK${line}slave"*)
        say "$each is the primary now."
        return
        ;;
      esac
      sleep 0.1
    done
  done
  say 'No replica took over.'
}

# Sets `source` to the primary that this server copies, by its saved cluster table.
find_source() {
  source=
  copied=$(awk '$3 ~ /myself,slave/ { print $4 }' "$REDISCUE_DATA/nodes.conf" 2>/dev/null)
  if [ -z "$copied" ]; then return; fi
  for each in $REDISCUE_NODES; do
    if [ "$each" = "$self" ]; then continue; fi
    table "$each"
    if printf '%s\n' "$reply" | grep -q "^$copied .* myself,master "; then source=$each; fi
  done
}
