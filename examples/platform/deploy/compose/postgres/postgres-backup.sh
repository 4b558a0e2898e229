#!/bin/sh
# postgres-backup.sh run|once|healthy. Dumps the database every day, and restores each dump into a temporary server.
# Only a dump that could be restored is kept.
: "${BACKUPS:=/var/lib/postgresql/backups}" "${KEEP_DAYS:=7}" "${PASSWORD_FILE:=/run/secrets/postgres}" "${SCRATCH:=/tmp}"
leastKept=3
umask 077

mkdir -p "$BACKUPS" || exit 1

say() { echo "postgres-backup: $*"; }

# Passwords in arguments or the environment can be read by others.
export PGPASSFILE="$SCRATCH/pgpass"
log_in() {
  IFS= read -r password < "$PASSWORD_FILE" || [ -n "$password" ] || return 1
  printf '*:*:*:*:%s\n' "$password" > "$PGPASSFILE"
}

good() { find "$BACKUPS" -name "$PGDATABASE-*.dump" "$@" | sort; }

# restores FILE: tests a dump in a temporary server without a network.
restores() {
  trial=$BACKUPS/trial
  rm -rf "$trial"
  mkdir -p "$trial/socket" || return 1
  initdb --pgdata "$trial/data" --username "$PGUSER" --auth trust --no-sync > /dev/null || return 1
  pg_ctl start --wait --silent --pgdata "$trial/data" --log "$trial/log" --options "-c listen_addresses= -c port=5432 -c fsync=off -k $trial/socket" || return 1
  tables=$(pg_restore --list "$1" | grep -c ' TABLE DATA ')
  # A dump has no roles, but its policies name them.
  pg_dumpall --roles-only --no-role-passwords | grep '^CREATE ROLE ' |
    PGHOST=$trial/socket PGPORT=5432 psql --dbname postgres > /dev/null 2>&1
  # Every server has the database postgres.
  if [ "$PGDATABASE" = postgres ]; then create=; else create=--create; fi
  PGHOST=$trial/socket PGPORT=5432 pg_restore $create --exit-on-error --no-owner --no-privileges --dbname postgres "$1" &&
    restored=$(PGHOST=$trial/socket PGPORT=5432 psql --no-align --tuples-only --command \
      "select count(*) from pg_class c join pg_namespace n on n.oid = relnamespace where relkind = 'r' and nspname !~ '^pg_|^information_schema$'")
  result=$?
  pg_ctl stop --silent --mode immediate --pgdata "$trial/data"
  rm -rf "$trial"
  [ "$result" -eq 0 ] && [ "$restored" -ge "$tables" ]
}

once() {
  file=$BACKUPS/$PGDATABASE-$(date -u +%Y%m%dT%H%M%SZ).dump
  if ! log_in || ! pg_dump --format custom --file "$file.part"; then
    rm -f "$file.part"
    say 'The dump failed. Older ones are kept.'
    return 1
  fi
  if ! restores "$file.part"; then
    # The next attempt follows in five minutes. Keeping each would fill the disk, so the first and the last stay.
    find "$BACKUPS" -name "$PGDATABASE-*.dump.bad" | sort | tail -n +2 | while read -r old; do rm "$old"; done
    mv "$file.part" "$file.bad"
    say "$file.bad can't be restored. Older ones are kept."
    return 1
  fi
  if ! mv "$file.part" "$file"; then
    say "Can't rename $file.part. Older ones are kept."
    return 1
  fi
  say "$file is restorable: $(wc -c < "$file") bytes, $restored tables."
  # Old dumps are deleted only after a new one was restored, and never the last ones.
  good -mtime "+$KEEP_DAYS" | while read -r old; do if [ "$(good | wc -l)" -gt "$leastKept" ]; then rm "$old"; fi; done
}

case $1 in
  once) once ;;
  healthy)
    # The first backup takes a while.
    [ -n "$(good -mmin -1560)" ] || { echo 'No restorable backup of the last 26 hours.' && exit 1; }
    ;;
  run)
    trap 'exit 143' TERM INT
    while :; do
      if [ -n "$(good -mmin -1440)" ] || once; then wait=600; else wait=300; fi
      sleep "$wait" &
      wait "$!"
    done
    ;;
esac
