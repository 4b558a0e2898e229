# Shared by the scripts beside it. POSIX sh, with what busybox and the server's own image have.

: "${REDISCUE_CONFIG:=/etc/rediscue}" "${REDISCUE_SECRETS:=/run/secrets}" "${REDISCUE_DATA:=/data}"
: "${REDISCUE_TLS:=}" "${REDISCUE_SENTINELS:=}" "${REDISCUE_NODES:=}" "${REDISCUE_QUORUM:=0}"
self=$REDISCUE_HOST:$REDISCUE_PORT
# After a restart, a name server may still answer with the previous address.
loopback=127.0.0.1:$REDISCUE_PORT
# Exists once probe.sh has seen, since the last start, that the Sentinels know the replicas.
introduced=$REDISCUE_DATA/introduced
program=$(command -v redis-server || command -v valkey-server)
cli=$(command -v redis-cli || command -v valkey-cli)
line='
'
# Seconds for a reply.
patience=3
return=$(printf '\r')
# Only this user may read the files that are written here: they contain passwords.
umask 077

say() { echo "rediscue: $*"; }

stop() {
  say "$*" >&2
  exit 1
}

# secret_of USER: sets `secret` to the user's password. It is written into configuration files, so special characters
# are refused. While a password changes, USER.previous has the old one.
secret_of() {
  secret=
  if [ -r "$REDISCUE_SECRETS/$1" ]; then IFS= read -r secret < "$REDISCUE_SECRETS/$1" || :; fi
  case $secret in
    '') stop "There is no password in $REDISCUE_SECRETS/$1, or this user can't read it." ;;
    *[!A-Za-z0-9._~+/=@%:,-]*) stop "The password in $REDISCUE_SECRETS/$1 has a character that doesn't work. Use letters, digits and ._~+/=@%:,-" ;;
  esac
}

# hash_of USER: sets `hash` to the password in the form of an ACL rule.
hash_of() {
  secret_of "$1"
  hash=$(printf '%s' "$secret" | sha256sum)
  hash="#${hash%% *}"
}

# ask HOST:PORT COMMANDS [USER [.previous]]: sets `reply`; empty when there is none. The password comes from a pipe,
# because others can read arguments.
ask() {
  secret_of "${3:-metrics}${4:-}"
  reply=$(printf 'AUTH %s %s\n%s\n' "${3:-metrics}" "$secret" "$2" | {
    set -- "$cli" -h "${1%:*}" -p "${1##*:}"
    if [ -n "$REDISCUE_TLS" ]; then set -- "$@" --tls --cacert "$REDISCUE_TLS/ca.crt"; fi
    timeout "$patience" "$@" 2>/dev/null
  })
}

# field NAME: sets `value` to this field of an INFO reply in `reply`.
field() {
  value=${reply#*"$line$1:"}
  if [ "$value" = "$reply" ]; then value=; else value=${value%%"$line"*} value=${value%"$return"}; fi
}

# after NAME: sets `value` to the line after NAME in `reply`. Sentinels answer in this form.
after() {
  value=${reply#*"$line$1$line"}
  if [ "$value" = "$reply" ]; then value=; else value=${value%%"$line"*}; fi
}

# Sets `primary` to the one that the Sentinels name by their newest decision, and `epoch` to the number of that decision.
# `primary` is empty unless more than half of them answer. `voters` has HOST:PORT=ID of those that do.
ask_sentinels() {
  primary='' epoch=-1 sentinels=0 sentinels_answering=0 failing_over='' voters=
  for each in $REDISCUE_SENTINELS; do
    sentinels=$((sentinels + 1))
    if [ "$each" = "$self" ]; then continue; fi
    # Until a failover is complete, SENTINEL MASTERS has the new epoch with the old address.
    ask "$each" "SENTINEL MASTERS${line}SENTINEL MYID${line}SENTINEL GET-MASTER-ADDR-BY-NAME primary" admin
    after config-epoch
    named_port=${reply##*"$line"} rest=${reply%"$line"*}
    named_host=${rest##*"$line"} rest=${rest%"$line"*}
    id=${rest##*"$line"}
    # A Sentinel that stops may answer only the first commands.
    if [ -z "$value" ] || [ "${#id}" -ne 40 ]; then continue; fi
    case $named_port in '' | *[!0-9]*) continue ;; esac
    sentinels_answering=$((sentinels_answering + 1)) voters="$voters $each=$id"
    if [ "$value" -gt "$epoch" ]; then epoch=$value primary=$named_host:$named_port; fi
    case $reply in *failover_in_progress*) failing_over=yes ;; esac
  done
  if [ $((sentinels_answering * 2)) -le "$sentinels" ]; then primary=; fi
}

# Sets `value` to HOST:PORT of the primary in a replica's INFO reply.
primary_in_reply() {
  field master_host
  named_host=$value
  field master_port
  value=$named_host:$value
}

# Asks all other servers. Sets `leading` to a server that is a primary, `followed` to the primary of a replica, `silent`
# to the servers that don't answer, and `holding` to those with keys.
ask_nodes() {
  leading='' followed='' silent='' holding='' nodes=1 nodes_silent=0 most=-1
  for each in $REDISCUE_NODES; do
    if [ "$each" = "$self" ]; then continue; fi
    nodes=$((nodes + 1))
    ask "$each" INFO
    field role
    case $value in
      master)
        field connected_slaves
        if [ "$value" -gt "$most" ]; then most=$value leading=$each; fi
        ;;
      slave)
        primary_in_reply
        followed=$value
        ;;
      *)
        silent="$silent $each" nodes_silent=$((nodes_silent + 1))
        continue
        ;;
    esac
    # While it loads its data, the number of keys is unknown.
    case $reply in *"${line}loading:1"* | *"${line}db"[0-9]*:keys=*) holding="$holding $each" ;; esac
  done
}

# While passwords change, the servers and Sentinels that haven't restarted yet only know the old ones. This adds the new
# ones there, so that this one can log in. It accepts the old ones itself: see `users`.
share_passwords() {
  for_nodes='' for_sentinels=
  for old in "$REDISCUE_SECRETS"/*.previous; do
    if [ ! -f "$old" ]; then return; fi
    name=${old##*/} name=${name%.previous}
    hash_of "$name"
    if [ "$name" != proxy ]; then for_nodes="${for_nodes}ACL SETUSER $name $hash$line"; fi
    if [ "$name" != replication ]; then for_sentinels="${for_sentinels}ACL SETUSER $name $hash$line"; fi
  done
  for each in $REDISCUE_NODES; do as_any_admin "$each" "$for_nodes"; done
  for each in $REDISCUE_SENTINELS; do as_any_admin "$each" "$for_sentinels"; done
}

# as_any_admin HOST:PORT COMMANDS: with the present password, or else with the old one.
as_any_admin() {
  if [ "$1" = "$self" ] || [ -z "$2" ]; then return; fi
  ask "$1" "$2" admin
  case $reply in WRONGPASS*) if [ -f "$REDISCUE_SECRETS/admin.previous" ]; then ask "$1" "$2" admin .previous; fi ;; esac
}

# users FILE: prints an ACL file with the hashed passwords, from a file with the users' rights.
users() {
  while read -r word name state rights; do
    if [ "$state" = on ]; then
      hash_of "$name"
      state="on $hash"
      if [ -f "$REDISCUE_SECRETS/$name.previous" ]; then hash_of "$name.previous" && state="$state $hash"; fi
    fi
    printf '%s\n' "$word $name $state $rights"
  done < "$1"
}

# whole_lines FILE: prints it without a last line that was cut off.
whole_lines() { if [ -f "$1" ]; then while IFS= read -r saved; do printf '%s\n' "$saved"; done < "$1"; fi; }

# added_users FILE: prints the saved users that this rendered file doesn't name. They can't be rendered, and their
# clients would be locked out.
added_users() {
  whole_lines "$REDISCUE_DATA/users.acl" | awk 'NR == FNR { rendered[$2]; next } $1 == "user" && !($2 in rendered)' "$1" -
}

# listening: prints the configuration lines with this server's addresses and ports.
listening() {
  if [ -z "$REDISCUE_TLS" ]; then
    echo "port $REDISCUE_PORT"
    return
  fi
  printf '%s\n' 'port 0' "tls-port $REDISCUE_PORT" "tls-cert-file $REDISCUE_TLS/tls.crt" \
    "tls-key-file $REDISCUE_TLS/tls.key" "tls-ca-cert-file $REDISCUE_TLS/ca.crt" 'tls-auth-clients optional' \
    'tls-replication yes'
}

# is_whole FILE DIRECTIVE…: whether the file ends with a whole line, and has all of these directives.
is_whole() {
  checked=$1
  shift
  if [ ! -s "$checked" ] || [ -n "$(tail -c 1 "$checked")" ]; then return 1; fi
  for directive in "$@"; do grep -q "^$directive " "$checked" || return 1; done
}

# needs_whole FILE DIRECTIVE…: stops when a rendered file was cut off on its way to this machine.
needs_whole() { is_whole "$@" || stop "$1 is missing or incomplete. Copy the rendered files to this machine again."; }

# has_users USERS: whether this server's own ACL file has the first and the last user of this rendered file. With an
# empty one, the server would ask for no password.
has_users() { is_whole "$REDISCUE_DATA/users.acl" 'user default' "$(tail -n 1 "$1" | cut -d ' ' -f 1,2)"; }

not_written() {
  rm -f "$conf.new" "$REDISCUE_DATA/users.acl.new"
  stop "Can't write $1, so the server doesn't start. If the disk is full, free some space or make the volume larger."
}

# write_new FILE TEXT: writes FILE.new, and reads it back.
write_new() { printf '%s\n' "$2" 2>/dev/null > "$1.new" && is_whole "$1.new" && [ "$(cat "$1.new")" = "$2" ]; }

# stage USERS CONFIGURATION STATE: builds this server's own files beside the present ones, from a rendered file of users
# and two texts. On a full disk, the present ones stay if they were built from the same, and `is_usable` agrees.
stage() {
  discard
  accounts=$(users "$1") || exit 1
  # Servers keep comments when they rewrite their file. A Sentinel changes the address that it monitors.
  stamp="# rendered $(printf '%s\n' "$accounts" "$2" "$REDISCUE_QUORUM" | grep -v '^sentinel monitor ' | sha256sum)"
  added=$(added_users "$1")
  if write_new "$REDISCUE_DATA/users.acl" "$accounts${added:+$line$added}" &&
    write_new "$conf" "$2$line$stamp${3:+$line$3}"; then return; fi
  discard
  if ! grep -qxF "$stamp" "$conf" 2>/dev/null || ! has_users "$1" || ! is_usable; then not_written "$conf"; fi
  say "Can't write $conf. Starting with the previous one, which has the same rendered settings."
}

# commit: moves the staged files into place. The configuration comes last, because its stamp stands for both.
commit() {
  for staged in "$REDISCUE_DATA/users.acl" "$conf"; do
    if [ -f "$staged.new" ]; then mv "$staged.new" "$staged" || not_written "$staged"; fi
  done
  # Older start scripts take the checksum in this file for proof that the configuration is theirs.
  rm -f "$REDISCUE_DATA/rendered"
}

# discard: removes the staged files of a start that was killed.
discard() { rm -f "$conf.new" "$REDISCUE_DATA/users.acl.new" || not_written "$conf"; }

# waiting REASON: prints the reason once, and again after a while.
waited=0 reason=
waiting() {
  if [ "$1" != "$reason" ] || [ $((waited % 30)) -eq 0 ]; then say "$1"; fi
  reason=$1 waited=$((waited + 1))
  # The probes only need the file to exist. On a full disk it stays empty.
  printf '%s\n' "$1" 2>/dev/null > "$REDISCUE_DATA/waiting" || [ -f "$REDISCUE_DATA/waiting" ] ||
    not_written "$REDISCUE_DATA/waiting"
  sleep 1
}

# run ARGUMENT…: runs the server as a child, `settle` once, and `watch` every five seconds. When it is told to stop,
# `leave` runs first. Sets `status` to the server's. As the container's first process, a shell also removes zombies that
# probes leave; a server would not.
run() {
  rm -f "$introduced" "$REDISCUE_DATA/waiting" || not_written "$REDISCUE_DATA/waiting"
  signalled='' stopping='' status=
  trap 'signalled=yes' TERM INT
  "$program" "$@" &
  server=$!
  {
    settle
    while sleep 5; do
      share_passwords
      watch
    done
  } &
  watcher=$!
  while :; do
    if [ -n "$signalled" ] && [ -z "$stopping" ]; then
      stopping=yes
      kill "$watcher"
      leave
      # After a copy, a server refuses to stop until it has written its log, and forgets that it was asked.
      while kill -TERM "$server" 2>/dev/null; do sleep 2; done > /dev/null 2>&1 &
      watcher=$!
    fi
    signalled=
    wait "$server"
    result=$?
    # 127: the previous `wait` already returned the server's status.
    if [ "$result" -ne 127 ] || [ -z "$status" ]; then status=$result; fi
    # A signal interrupts `wait` with the signal's own status, even if the server exits right afterwards.
    if [ -z "$signalled" ] || [ "$result" -le 128 ]; then break; fi
  done
  kill "$watcher" 2>/dev/null
  trap 'exit 143' TERM INT
}
settle() { :; }
watch() { :; }
leave() { :; }

trap 'exit 143' TERM INT
if [ ! -w "$REDISCUE_DATA" ]; then stop "$REDISCUE_DATA is not writable for the user $(id -u)."; fi
