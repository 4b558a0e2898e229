#!/bin/sh
# probe.sh started|live|ready. Checks the reply, because redis-cli exits with 0 whatever a server answers.
. "${0%/*}/common.sh"
fail() {
  echo "$*"
  exit 1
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
field role
if [ "$value" != slave ]; then exit; fi
field master_link_status
if [ "$value" != up ]; then fail 'The replica has not got all data yet.'; fi
# After a copy, the writes since its beginning are still to come. A busy primary is always a little ahead.
primary_in_reply
patience=1
ask "$value" 'INFO replication'
field master_repl_offset
goal=${value:-0}
ask "$loopback" 'INFO replication'
field slave_repl_offset
if [ $((goal - ${value:-$goal})) -gt 1048576 ]; then fail "The replica is $((goal - value)) bytes behind its primary."; fi
