#!/bin/sh
# Starts HAProxy 2.6 or later in front of the primary. It passes bytes on, TLS included, and logs in to no server.
#
# It asks each Sentinel for the primary. The server that more than half of them name is UP, and gets the clients. When
# it goes DOWN, its connections are closed. GET / on the status port answers with its address.
. "${0%/*}/common.sh"
conf=$REDISCUE_DATA/haproxy.cfg
needs_whole "$REDISCUE_CONFIG/redis.conf"
until command -v haproxy > /dev/null; do waiting 'Waiting for HAProxy. Install the package haproxy.'; done
rm -f "$REDISCUE_DATA/waiting"

# A server that was removed from the stack stays the primary until its machine is updated.
add_present_primary() {
  patience=1
  for each in $REDISCUE_SENTINELS; do
    ask "$each" 'SENTINEL GET-MASTER-ADDR-BY-NAME primary' proxy
    named_port=${reply##*"$line"} rest=${reply%"$line"*}
    case $named_port in '' | *[!0-9]*) continue ;; esac
    named=${rest##*"$line"}:$named_port
    case " $REDISCUE_NODES " in *" $named "*) ;; *) REDISCUE_NODES="$REDISCUE_NODES $named" ;; esac
    return
  done
}

# servers ADDRESSES [SUFFIX]: prints a line for each, with the address as its name. A pod's address changes, so HAProxy
# keeps asking for it. That needs the full name. Other names are resolved once, and may be in /etc/hosts.
servers() {
  domain=$(awk '$1 == "search" { for (i = 2; i <= NF; i++) if (sub(/^svc\./, "", $i)) { print $i; exit } }' \
    /etc/resolv.conf 2> /dev/null)
  for each in $1; do
    case ${each%:*} in
      *.svc) echo "  server $each${2:-} ${each%:*}.${domain:-cluster.local}:${each##*:} $resolving" ;;
      *) echo "  server $each${2:-} $each" ;;
    esac
  done
}
resolving='resolvers pods resolve-prefer ipv4 init-addr none'

# Prints the section for the names of pods. The last addresses stay while the name server is down.
resolvers() {
  case $REDISCUE_NODES in *.svc:*) ;; *) return ;; esac
  printf '%s\n' 'resolvers pods' '  parse-resolv-conf' '  hold timeout 7d' '  hold refused 7d' '  hold other 7d'
}

# asking COMMAND: prints the start of a check that sends this to a Sentinel. While the password changes, a Sentinel may
# know only one of the two. A failed AUTH doesn't undo a successful one.
asking() {
  secret_of proxy
  login="AUTH proxy $secret\\r\\n"
  if [ -f "$REDISCUE_SECRETS/proxy.previous" ]; then
    secret_of proxy.previous
    login="${login}AUTH proxy $secret\\r\\n"
  fi
  printf '%s\n' '  option tcp-check' "  tcp-check send \"$login$1\\r\\n\""
}

# Prints the checks of each Sentinel, which save the address that it names. A check must connect within its interval,
# so the slow one keeps the vote of a Sentinel that is busy or far away.
questions() {
  number=0
  for sentinel in $REDISCUE_SENTINELS; do
    number=$((number + 1))
    echo "backend sentinel-$number"
    asking 'SENTINEL GET-MASTER-ADDR-BY-NAME primary'
    printf '%s\n' '  tcp-check expect on-error "refused the user proxy" string "*2\r\n"' \
      "  tcp-check set-var(check.port) \"res.payload(0,0),word(-1,'\\r\\n')\"" \
      "  tcp-check set-var(proc.named_$number) \"res.payload(0,0),word(-3,'\\r\\n'),concat(:,check.port)\"" \
      "  default-server check inter 200ms fastinter 100ms rise 1 fall 2 $tls"
    servers "$sentinel"
    echo '  default-server inter 1s'
    servers "$sentinel" -slow
  done
  echo 'backend reaches-a-replica'
  asking 'SENTINEL REPLICAS primary'
  printf '%s\n' '  tcp-check expect string "flags\r\n\$5\r\nslave\r\n"' \
    "  default-server check inter 1s rise 1 fall 1 $tls"
  servers "$REDISCUE_SENTINELS"
}

# Prints the rules that count the Sentinels that name txn.server.
votes() {
  number=0
  for sentinel in $REDISCUE_SENTINELS; do
    number=$((number + 1))
    vote="{ nbsrv(sentinel-$number) gt 0 } { var(proc.named_$number),strcmp(txn.server) eq 0 }"
    printf '%s\n' "  http-request set-var(txn.votes) var(txn.votes),add(1) if $vote" \
      "  http-request set-var(txn.replicated) bool(1) if $vote { srv_is_up(reaches-a-replica/$sentinel) }"
  done
  echo "  acl has_majority var(txn.votes) -m int gt $((number / 2))"
}

# Sets `clients` to a little more than a server accepts, so that the server refuses, and says why. Each client needs two
# descriptors, and the checks need some too.
count_clients() {
  clients=$(sed -n 's/^maxclients //p' "$REDISCUE_CONFIG/redis.conf" | tail -n 1)
  clients=$((${clients:-10000} + 100)) descriptors=$(ulimit -H -n)
  if [ "$descriptors" = unlimited ] || [ $((descriptors / 2 - 200)) -ge "$clients" ]; then return; fi
  clients=$((descriptors / 2 - 200))
  say "With a limit of $descriptors open files, the proxy accepts $clients clients."
}

configuration() {
  cat <<END
global
  maxconn $((clients + 50))
  nbthread 1
  hard-stop-after 1s
$(resolvers)
listen primary
  bind $listen
  maxconn $clients
  timeout connect 1s
  timeout check 1s
  # There is no timeout for idle connections. Keepalives find those whose other end is gone.
  option tcpka
  clitcpka-idle 60s
  clitcpka-intvl 10s
  clitcpka-cnt 3
  srvtcpka-idle 10s
  srvtcpka-intvl 5s
  srvtcpka-cnt 3
  timeout client-fin 30s
  timeout server-fin 30s
  # Clients wait here for a primary, because one that is refused pauses longer and longer before its next try.
  retries 10
  # They stop waiting for a server that goes DOWN, and what they have sent is dropped.
  option abortonclose
  tcp-request inspect-delay 500ms
  tcp-request content accept if { var(proc.primary) -m found } || WAIT_END
  # With weight 0, a server gets no client unless it is named here.
  use-server %[var(proc.primary)] if TRUE
  option httpchk
  http-check send meth GET uri /decide hdr server %[srv_name]
  default-server weight 0 check addr 127.0.0.1 port ${REDISCUE_STATUS##*:} on-marked-down shutdown-sessions
  # A busy proxy may be late for its own check, so a failed one is repeated at once.
  default-server inter 100ms fastinter 10ms rise 1 fall 10
$(servers "$REDISCUE_NODES")

defaults
  timeout connect 1s
  timeout check 1s
  timeout client 2s
  timeout server 2s

frontend status
  bind $(bound "$REDISCUE_STATUS")
  mode http
  http-request return status 200 if { path /live }
  acl has_primary var(proc.primary) -m found
  http-request return content-type text/plain lf-string "%[var(proc.primary)]\\n" if { path / } has_primary
  http-request return status 503 content-type text/plain string "No primary has a majority.\\n" unless { path /decide }
  http-request set-var(txn.server) req.hdr(server)
  http-request set-var(txn.votes) int(0)
$(votes)
  acl is_primary var(proc.primary),strcmp(txn.server) eq 0
  http-request set-var(proc.primary) var(txn.server) if has_majority
  # Without a majority, the primary stays while a Sentinel that names it reaches a replica. If that is over too, this
  # side of the network may be cut off, and the other side may have a new primary.
  http-request unset-var(proc.primary) if is_primary !has_majority !{ var(txn.replicated) -m found }
  http-request return status 200 if is_primary
  http-request return status 503

END
  questions
}

# bound HOST:PORT: prints it for `bind`. Without a host, it listens on all addresses.
bound() { if [ -z "${1%:*}" ] && [ -f /proc/net/if_inet6 ]; then echo "::$1 v4v6"; else echo "$1"; fi; }

listen=$(bound "$REDISCUE_HOST:$REDISCUE_PORT")
tls=${REDISCUE_TLS:+check-ssl verify required ca-file $REDISCUE_TLS/ca.crt}
if [ -n "$cli" ]; then add_present_primary; fi
count_clients
text=$(configuration) || exit 1
write_new "$conf" "$text" && mv "$conf.new" "$conf" || not_written "$conf"
say 'HAProxy warns of missing timeouts. That is intended: blocked workers and subscribers may wait for any time.'
exec haproxy -W -db -f "$conf"
