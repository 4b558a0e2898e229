#!/bin/sh
# probe.sh started|live|ready. Checks the reply, because redis-cli exits with 0 whatever a server answers.
. "${0%/*}/common.sh"
fail() {
  echo "$*"
  exit 1
}

# A Sentinel asks its primary for new replicas only every ten seconds. A failover in between leaves them with the dead
# primary, and the new one refuses writes. So a server is ready only once that time is over. Afterwards this isn't
# checked again: else all Sentinels would be unready together whenever a replica is added.
once_introduced() {
  if [ -z "$REDISCUE_SENTINELS" ] || [ -f "$introduced" ]; then return; fi
  why=$("$1")
  if [ -n "$why" ]; then fail "$why"; fi
  touch "$introduced" 2>/dev/null || :
}

# Prints each Sentinel that is connected to this replica's primary, and doesn't list the replica.
unaware_sentinels() {
  for each in $REDISCUE_SENTINELS; do
    {
      ask "$each" "SENTINEL MASTERS${line}SENTINEL REPLICAS primary"
      after flags
      case $value$reply in
        *"${line}ip$line$REDISCUE_HOST${line}port$line$REDISCUE_PORT$line"*) ;;
        "masterOK$line"*) echo "The Sentinel $each doesn't know this replica yet." ;;
      esac
    } &
  done
  wait
}

# Prints a sentence if this Sentinel's primary has more of the stack's replicas than the Sentinel knows.
unknown_replicas() {
  ask "$loopback" 'SENTINEL MASTERS'
  after num-slaves
  known=${value:-0}
  after ip
  named_host=$value
  after port
  ask "$named_host:$value" 'INFO replication'
  for each in $REDISCUE_NODES; do
    case $reply in *":ip=${each%:*},port=${each##*:},"*) known=$((known - 1)) ;; esac
  done
  if [ "$known" -lt 0 ]; then echo "This Sentinel doesn't know all replicas yet."; fi
}

# The start script may be waiting for other servers. After a restart it would wait again.
if [ -f "$REDISCUE_DATA/waiting" ]; then
  cat "$REDISCUE_DATA/waiting"
  [ "$1" != ready ]
  exit
fi
ask "$loopback" PING
answer=${reply#OK"$line"}
case $answer in
  PONG) ;;
  # The server is loading its data, runs a long script, waits for its primary or can't write to its disk. A restart
  # would not help.
  LOADING* | BUSY* | MASTERDOWN* | MISCONF*) if [ "$1" = ready ]; then fail "$answer"; fi ;;
  *) fail "${answer:-No answer.}" ;;
esac
if [ "$1" != ready ]; then exit; fi
ask "$loopback" INFO
patience=1
case $reply in *"${line}sentinel_masters:"*) once_introduced unknown_replicas ;; esac
field replica_announced
is_announced=${value:-1}
field role
if [ "$value" != slave ]; then exit; fi
field master_link_status
if [ "$value" != up ]; then fail 'The replica has not got all data yet.'; fi
# After a copy, the writes since its beginning are still to come. A busy primary is always a little ahead.
primary_in_reply
ask "$value" 'INFO replication'
field master_repl_offset
goal=${value:-0}
ask "$loopback" 'INFO replication'
field slave_repl_offset
if [ $((goal - ${value:-$goal})) -gt 1048576 ]; then fail "The replica is $((goal - value)) bytes behind its primary."; fi
# Sentinels never list a replica with `replica-announced no`.
if [ "$is_announced" = 1 ]; then once_introduced unaware_sentinels; fi
