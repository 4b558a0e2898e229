/**
 * Stops the servers of a container from inside it, within `$1` seconds. Prints `server-exited` or `server-hangs`.
 * The first process and the server's parent are frozen while the server saves: otherwise a
 * restart policy or a loop would start it again. They continue a second later, also if we are killed meanwhile.
 */
export const stopScript = `limit=$1
look() { read -r _ name state parent _ <"/proc/$1/stat"; } 2>/dev/null
is_server() { look "$1" && case $name in '(redis-server)' | '(valkey-server)' | '(keydb-server)') ;; *) false ;; esac; }
clock() { read -r now _ </proc/uptime; now=\${now%.*}; }
within() {
  clock; end=$((now + $1))
  until $2; do clock; [ $now -lt $end ] || return 1; sleep 0.05 2>/dev/null; done
}
is_frozen() { look 1 && [ "$state" = T ]; }
have_exited() { for pid in $servers; do ! look $pid || [ "$state" = Z ] || return 1; done; }
within 10 is_frozen || exit
servers= parents= result=
cd /proc
for pid in [0-9]*; do
  # A child of a server writes its snapshot.
  is_server $pid && above=$parent && [ $above != 0 ] && ! is_server $above || continue
  servers="$servers $pid" parents="$parents $above"
done
kill -STOP $parents
kill -TERM $servers && result=server-hangs && within $limit have_exited && result=server-exited
(sleep 1; kill -CONT 1 $parents) </dev/null >/dev/null 2>&1 &
echo $result`;
