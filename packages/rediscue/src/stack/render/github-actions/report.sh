#!/usr/bin/env bash
# Reports the result in the summary of the run, and in the chat.
set -euo pipefail
what="$APP ${GITHUB_SHA:0:7} by $GITHUB_ACTOR"
case "$TESTS:$BUILD:$TRIAL:$DEPLOYMENT:$RESULT" in
  success:success:success:success:*) text="✔ $what is live." ;;
  success:success:success:skipped:*) text="✔ $what is ${REACHED:-built}. Only the branch main is deployed." ;;
  *:*:*:*:rolled-back) text="✖ $what failed in production. The version before it is back." ;;
  success:success:success:failure:*) text="✖ $what failed in production and was not rolled back. Check it now." ;;
  *cancelled*) text="✖ $what was cancelled. Check which version is live." ;;
  success:success:*) text="✖ $what does not start: it was not deployed." ;;
  success:*) text="✖ $what can't be built: it was not deployed." ;;
  *) text="✖ $what fails its tests: it was not deployed." ;;
esac
text="$text $GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID"
echo "$text" | tee --append "$GITHUB_STEP_SUMMARY"
if [ -z "$DEPLOY_WEBHOOK" ]; then
  echo '::warning::No chat message was sent: the repository has no secret DEPLOY_WEBHOOK.'
  exit 0
fi
# The address is a secret. It comes from a pipe, because others can read arguments.
message=$(mktemp)
jq --null-input --arg text "$text" '{text: $text}' > "$message"
printf 'url = "%s"\n' "$DEPLOY_WEBHOOK" |
  curl --config - --fail --silent --show-error --max-time 10 --retry 3 --json "@$message" --output /dev/null
