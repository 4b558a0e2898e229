#!/bin/sh
# Restarts a running stack with the present files, one container at a time, so that another server can take over.
# `docker compose up` would restart all at once, or none: it doesn't notice a change of a mounted file.
set -eu
cd "$(dirname "$0")"
services=$(docker compose config --services)
# New servers start first: without Sentinels, a primary that restarts waits for them.
for each in $services; do
  case $each in *-sentinel-[0-9]*) ;; *[0-9]) docker compose up --detach --no-deps --no-recreate "$each" ;; esac
done
# Sorted, the servers have the data before a new Sentinel could make one of them the primary.
for each in $(echo "$services" | LC_ALL=C sort); do
  # PostgreSQL has no replica, and no mounted settings.
  case $each in *-postgres) force= ;; *) force=--force-recreate ;; esac
  docker compose up --detach --no-deps $force --wait "$each"
done
# Last, so that a primary that was removed from the stack finds the others ready to take over.
docker compose up --detach --no-recreate --remove-orphans
