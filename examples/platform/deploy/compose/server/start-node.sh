#!/bin/sh
# Starts a server in its current role. A server never makes itself the primary while another one may be the primary, or
# may have data that this one has lost. Then it waits, and says for which server.
. "${0%/*}/common.sh"
conf=$REDISCUE_DATA/redis.conf
first=${REDISCUE_NODES%% *}
needs_whole "$REDISCUE_CONFIG/redis.conf"
needs_whole "$REDISCUE_CONFIG/users.acl" 'user default'

# setting NAME: sets `value` to the last one in the rendered redis.conf.
setting() { value=$(sed -n "s/^$1 //p" "$REDISCUE_CONFIG/redis.conf" | tail -n 1); }

# data_path NAME DEFAULT: prints the path of the file or folder that this directive names.
data_path() { setting "$1" && echo "$REDISCUE_DATA/$(echo "${value:-$2}" | tr -d "\"'")"; }
rdb=$(data_path dbfilename dump.rdb)
aof=$(data_path appendfilename appendonly.aof)
aof_folder=$(data_path appenddirname appendonlydir)

has_data() { [ -n "$(find "$aof_folder" "$aof" "$rdb" -type f 2>/dev/null | head -n 1)" ]; }

# A cache has nothing on disk, and no data that must not be lost.
is_cache() {
  setting save
  [ "$value" = '""' ] && setting appendonly && [ "$value" = no ]
}

# Sets `was` to the server's last primary: itself if it was the primary, empty if it never ran.
recall() {
  was=
  if [ ! -f "$conf" ]; then return; fi
  was=$(sed -n 's/^replicaof \(.*\) \([0-9]*\)$/\1:\2/p' "$conf")
  was=${was:-$self}
}

# Sets `before` to the value of `appendonly` in the server's own file, and `value` to the rendered one.
log_settings() {
  before=$(sed -nE 's/^appendonly (yes|no)$/\1/p' "$conf" 2>/dev/null | tail -n 1)
  setting appendonly
}

# A server without a log loads its snapshot, which may be old. So rendering doesn't switch the log off.
keeps_log() { log_settings && [ "$before$value" = yesno ] && ! is_cache; }

# A server that is configured to write a log ignores its snapshot. So the data is converted when the log is switched on,
# or when someone put a snapshot into a new folder.
carry_over() {
  log_settings
  if [ "$value" = no ] || [ "$before" = yes ] || [ ! -f "$rdb" ]; then return; fi
  for log in "$aof_folder" "$aof"; do
    if [ ! -e "$log" ]; then continue; fi
    if [ -z "$before" ]; then return; fi
    mv "$log" "$log.$(date +%s)" || not_written "$log"
  done
  say 'Beginning the append-only log with the snapshot.'
  ln "$rdb" "$aof" || not_written "$aof"
}

# Prints the lines that load the modules of the official image of Redis 8: JSON, search and others. Its entry point would
# load them, but this script replaces it. With `loadmodule` in the directives, only those are loaded.
modules() {
  if grep -q '^loadmodule ' "$REDISCUE_CONFIG/redis.conf"; then return; fi
  case $program in /usr/local/bin/redis-server) : "${REDISCUE_MODULES:=/usr/local/lib/redis/modules}" ;; esac
  if [ -z "${REDISCUE_MODULES:-}" ]; then return; fi
  for module in "$REDISCUE_MODULES"/*.so; do
    if [ -f "$module" ] && [ -s "$module" ] && [ -x "$module" ]; then echo "loadmodule $module"; fi
  done
}

# Prints the rendered configuration, with this server's addresses and password.
configuration() {
  secret_of replication
  # This name tells Rediscue that CONFIG REWRITE only lasts until the next start.
  echo 'syslog-ident rediscue-rendered'
  cat "$REDISCUE_CONFIG/redis.conf" || return
  modules
  listening
  printf '%s\n' "dir $REDISCUE_DATA" "aclfile $REDISCUE_DATA/users.acl" "replica-announce-ip $REDISCUE_HOST" \
    "replica-announce-port $REDISCUE_PORT" 'masteruser replication' "masterauth $secret"
  if is_cluster; then
    echo "cluster-announce-hostname $REDISCUE_HOST"
    if [ -n "$REDISCUE_TLS" ]; then echo 'tls-cluster yes'; fi
  fi
  if keeps_log; then echo 'appendonly yes'; fi
}

# Valkey may call the password `primaryauth`.
is_usable() { is_whole "$conf" dir aclfile '[a-z]*auth' && recall && [ "$was" = "$primary" ]; }

# Builds its own copy of the configuration, which server and Sentinels write to.
configure() {
  role=
  if [ "$primary" != "$self" ]; then role="replicaof ${primary%:*} ${primary##*:}"; fi
  text=$(configuration) || exit 1
  stage "$REDISCUE_CONFIG/users.acl" "$text" "$role"
  if keeps_log; then say 'Keeping the append-only log. To end it, send CONFIG SET appendonly no and CONFIG REWRITE.'; fi
  if [ -f "$conf.new" ]; then carry_over; fi
  commit
}

# check aof|rdb FILE: whether the file is intact. The server's program is also the checker, when it has that name.
check() {
  ln -sf "$program" "$REDISCUE_DATA/redis-check-$1" || return 0
  "$REDISCUE_DATA/redis-check-$1" "$2" > /dev/null 2>&1 < /dev/null
  result=$?
  rm -f "$REDISCUE_DATA/redis-check-$1"
  # 137: it ran out of memory, which says nothing about the file.
  [ "$result" -eq 0 ] || [ "$result" -eq 137 ]
}

# check_log FILE: Valkey 9's checker for logs rejects one that begins with Valkey's own snapshot.
check_log() { if [ "$(head -c 6 "$1" 2>/dev/null)" = VALKEY ]; then check rdb "$1"; else check aof "$1"; fi; }

# Whether the files that the server loads are intact.
is_intact() {
  if ! grep -q '^appendonly yes' "$conf"; then
    [ ! -f "$rdb" ] || check rdb "$rdb"
    return
  fi
  manifest=$aof_folder/${aof##*/}.manifest
  if [ ! -f "$manifest" ]; then
    [ ! -f "$aof" ] || check_log "$aof"
    return
  fi
  is_whole "$manifest" file || return
  while read -r word file _ _ _ kind _; do
    # Type h: a file that is no longer needed.
    case $word.$kind in
      file.[bi]) check_log "$aof_folder/$file" || return ;;
      file.h | '#'*) ;;
      *) return 1 ;;
    esac
  done < "$manifest"
}

# After the server has failed: moves damaged files aside, if its primary runs and has data to copy. Deletes nothing.
put_aside() {
  find_source
  if [ -z "$source" ] || [ "$source" = "$self" ] || is_intact; then return 1; fi
  ask "$source" INFO
  case $reply in
    *"${line}loading:0"*"${line}role:master"*"${line}db"[0-9]*:keys=*) ;;
    *)
      say "The data files are damaged. They stay, because $source doesn't answer as a primary with data."
      return 1
      ;;
  esac
  aside=$REDISCUE_DATA/damaged-$(date +%s)
  mkdir "$aside" || not_written "$aside"
  for file in "$rdb" "$aof" "$aof_folder"; do
    if [ -e "$file" ]; then mv "$file" "$aside" || not_written "$aside"; fi
  done
  say "The data files are damaged, and are now in $aside. Copying the data from $source."
}

# Sets `source` to the primary that this server copies.
find_source() { source=$primary; }

is_cluster() { setting cluster-enabled && [ "$value" = yes ]; }

primary=$self held=
share_passwords
if [ "$REDISCUE_NODES" = "$self" ]; then
  :
elif is_cluster; then
  . "${0%/*}/cluster.sh"
  if [ ! -f "$REDISCUE_DATA/nodes.conf" ]; then wait_for_successor; fi
else
  . "${0%/*}/replicated.sh"
  . "${0%/*}/hand-over.sh"
  wait_for_role
fi
if is_cluster; then
  say 'Starting as a node of the cluster.'
elif [ "$primary" = "$self" ]; then
  say 'Starting as the primary.'
else
  say "Starting as a replica of $primary."
fi
configure
# No stack has this many replicas, so the server refuses writes until `settle` allows them.
run "$conf" ${held:+--min-replicas-to-write 1000 --min-replicas-max-lag 10}
if [ "$status" -ne 0 ] && [ "$status" -ne 137 ] && [ -z "$stopping" ] && put_aside; then exec sh "$0"; fi
exit "$status"
