# The application is a service of compose.production.yaml in DEPLOY_FOLDER on a server. The stack is in deploy/compose there.
files='compose.production.yaml .env.production'

# remote COMMANDS: runs them in that folder.
remote() {
  ssh -i "$state/key" -o BatchMode=yes -o ConnectTimeout=10 -o StrictHostKeyChecking=yes -o "UserKnownHostsFile=$state/known_hosts" \
    "$DEPLOY_HOST" "set -e; cd $(printf '%q' "$DEPLOY_FOLDER"); $1"
}
compose='docker compose --file compose.production.yaml --env-file'
up="$compose release.env up --detach --no-deps --wait --wait-timeout 75 $APP"

# unpack FOLDER: prints commands that unpack an archive from their input. Files are replaced only when all have been
# written, so that a full disk leaves the present ones as they are.
unpack() {
  echo "rm -rf .incoming; mkdir .incoming; tar -xz -C .incoming
    (cd .incoming; find . ! -type d) | while IFS= read -r file; do
      mkdir -p \"$1/\${file%/*}\"; mv \".incoming/\$file\" \"$1/\$file\"
    done
    rm -r .incoming"
}

connect_to() {
  needs DEPLOY_KEY secret
  needs DEPLOY_HOST variable
  needs DEPLOY_KNOWN_HOSTS variable
  needs DEPLOY_FOLDER variable
  printf '%s\n' "$DEPLOY_KEY" > "$state/key"
  printf '%s\n' "$DEPLOY_KNOWN_HOSTS" > "$state/known_hosts"
  # A failed deployment returns to this state.
  remote "present=\$(ls release.env $files 2> /dev/null || :); rm -f release.before.tgz
    if [ -n \"\$present\" ]; then tar -czf release.before.tgz \$present; else echo 'This is the first deployment.'; fi"
  # shellcheck disable=SC2086
  tar -cz $files | remote "$(unpack .); echo 'APP_IMAGE=$IMAGE' > release.new.env"
}

# redis.pending stays until all servers have restarted, so that the next deployment finishes what this one could not.
configure() {
  if (cd deploy/compose && find . -type f -exec sha256sum {} +) |
    remote 'cd deploy/compose; sha256sum --check --status -; test ! -e ../../redis.pending'; then
    echo 'The settings of Redis are the same.'
    return
  fi
  tar -cz -C deploy/compose . |
    remote "touch redis.pending; $(unpack deploy/compose); sh deploy/compose/restart.sh; rm redis.pending"
}

migrate() { remote "$compose release.new.env run --rm --no-deps $APP sh -c $(printf '%q' "$1")"; }

release() { remote "cp release.new.env release.next.env; mv release.next.env release.env; $up"; }

roll_back() { remote "{ $(unpack .); } < release.before.tgz; $up"; }

keep() { remote 'cat >> deployments.jsonl' < "$1"; }
