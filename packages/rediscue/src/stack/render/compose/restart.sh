#!/bin/sh
# Restarts a running stack with the present files, one container at a time, so that another server can take over.
# `docker compose up` would restart all at once, or none: it doesn't notice a change of a mounted file.
set -eu
cd "$(dirname "$0")"
services=$(docker compose config --services)
# A container would be removed, and then fail to start. A pipeline doesn't copy passwords.
for file in $(sed -n 's|^ *file: \./\(secrets/.*\)|\1|p' compose.yaml); do
  if [ -f "$file" ]; then continue; fi
  echo "$PWD/$file is missing. Copy it from where you rendered the stack. Nothing was restarted." >&2
  exit 1
done
# Compose has no `:z` for secrets. New files get the label of their folder.
if [ -d secrets ] && selinuxenabled 2> /dev/null; then chcon -R -t container_file_t secrets; fi
# New servers start first: without Sentinels, a primary that restarts waits for them.
for each in $services; do
  case $each in *-sentinel-[0-9]*) ;; *[0-9]) docker compose up --detach --no-deps --no-recreate "$each" ;; esac
done
# Sorted, the servers have the data before a new Sentinel could make one of them the primary.
for each in $(echo "$services" | LC_ALL=C sort); do
  # PostgreSQL has no replica, and no mounted settings.
  case $each in *-proxy) continue ;; *-postgres) force= ;; *) force=--force-recreate ;; esac
  docker compose up --detach --no-deps $force --wait "$each"
done
# Only now, so that a primary that was removed from the stack finds the others ready to take over.
docker compose up --detach --no-recreate --remove-orphans
# Last, because it needs its user on the Sentinels, and a primary that belongs to the stack.
for each in $services; do
  case $each in *-proxy) docker compose up --detach --no-deps --force-recreate --wait "$each" ;; esac
done
