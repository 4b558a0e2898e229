# The application is a project at Vercel, which builds it. Redis is managed, so there is nothing to configure.

# The token is no argument, because others can read those.
vercel() { VERCEL_TOKEN=$(cat "$state/token") npx --yes vercel@64.0.2 "$@" --scope "$VERCEL_ORG_ID"; }

connect_to() {
  needs VERCEL_TOKEN secret
  needs VERCEL_ORG_ID variable
  needs VERCEL_PROJECT_ID variable
  needs APP_URL variable
  printf '%s' "$VERCEL_TOKEN" > "$state/token"
  # A failed deployment returns to this one.
  vercel inspect "$APP_URL" --format json | jq --exit-status --raw-output .id > "$state/before" || {
    rm "$state/token"
    echo "::error::Vercel shows no deployment at $APP_URL to roll back to. Make the first one with: vercel --prod"
    exit 1
  }
}

# After a rollback, Vercel gives its domains only to a deployment that is promoted.
release() {
  url=$(vercel deploy --prod --skip-domain --yes)
  touch "$state/promoted"
  vercel promote "$url" --yes
}

roll_back() { if [ -e "$state/promoted" ]; then vercel rollback "$(cat "$state/before")" --yes; fi; }

keep() { cat "$1" >> "$GITHUB_STEP_SUMMARY"; }
