#!/usr/bin/env bash
# One step of a deployment: deploy.sh connect|configure|migrate|release|smoke|roll-back|record
set -euo pipefail
umask 077
state=${RUNNER_TEMP:?}/deploy
mkdir -p "$state"

# needs NAME KIND: stops when the repository's environment `production` lacks a secret or variable.
needs() {
  [ -n "${!1:-}" ] || {
    echo "::error::Set the $2 $1 in the environment production of this repository."
    exit 1
  }
}

# record KIND RESULT STARTED: stores a record where the application runs. `rediscue watch` shows these.
record() {
  jq --null-input --compact-output --arg kind "$1" --arg result "$2" --argjson started "$3" '{
    schema: 1, kind: $kind, result: $result, app: env.APP, image: env.IMAGE, commit: env.GITHUB_SHA, by: env.GITHUB_ACTOR,
    startedAt: ($started | todate), seconds: ((now | floor) - $started),
    run: "\(env.GITHUB_SERVER_URL)/\(env.GITHUB_REPOSITORY)/actions/runs/\(env.GITHUB_RUN_ID)"
  }' | tee "$state/line"
  keep "$state/line"
}

# Defines the steps for this target: connect_to, configure, migrate, release, roll_back and keep.
. "$(dirname "$0")/place.sh"

case $1 in
  connect)
    date +%s > "$state/started"
    connect_to
    ;;
  configure)
    touch "$state/configuring"
    configure
    rm "$state/configuring"
    ;;
  migrate)
    started=$(date +%s)
    if migrate "$MIGRATE"; then record migration success "$started"; else
      record migration failed "$started"
      exit 1
    fi
    ;;
  release) release ;;
  smoke)
    needs APP_URL variable
    curl --fail --silent --show-error --max-time 5 --retry 8 --retry-delay 3 --retry-max-time 40 --retry-all-errors \
      --location --output /dev/null "${APP_URL%/}$HEALTH"
    ;;
  roll-back)
    # Never Redis: an older version can't load what a newer one has saved.
    roll_back
    if [ -e "$state/configuring" ]; then
      echo '::error::The change of Redis did not finish, and Redis is never rolled back. Check its servers now.'
      exit 1
    fi
    echo 'The application is rolled back. Redis stays as it is.'
    ;;
  record)
    result=failed
    if [ "$SMOKE" = success ]; then result=success; elif [ "$ROLLED_BACK" = success ]; then result=rolled-back; fi
    echo "result=$result" >> "$GITHUB_OUTPUT"
    record deployment "$result" "$(cat "$state/started")"
    # Never leave the key on the machine.
    rm -rf "$state"
    ;;
  *)
    echo "deploy.sh has no step $1" >&2
    exit 2
    ;;
esac
