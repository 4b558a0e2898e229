#!/usr/bin/env bash
# The commands of install.md, "Without Node.js", with the classic builder and with BuildKit. Right: both build the
# image, and it explains a piped error and verifies a backup. `apk`, `npm ci` and the compiler are stand-ins.
export HOSTS_FILES
if [ ! -f /etc/rediscue-guest ]; then
  HOSTS_FILES=~/.cache/rediscue-hosts/build-image
  mkdir -p "$HOSTS_FILES" && cp Dockerfile docs/install.md LICENSE "$HOSTS_FILES"
fi
. "$(dirname "$0")/lib.sh" && on docker || exit 2

nothing='printf "#!/bin/sh\\n" | install /dev/stdin'
server=$(sed -n 's/^ARG SERVER_IMAGE=//p' ../files/Dockerfile)
node=$(grep -o -m 1 'node:[0-9.]*' ../files/Dockerfile)
printf '%s\n' 'FROM node' "RUN $nothing /usr/local/bin/npm" | docker build -q -t "$node-slim" -t "$node-alpine" - &&
  printf '%s\n' 'FROM node' 'COPY --from=redis /usr/local /usr/local' 'COPY --from=redis /lib /lib' \
    "RUN rm /usr/local/bin/node && $nothing /bin/apk" | docker build -q -t "$server" - || broken "no base images"
mkdir ../files/{scripts,packages} && touch ../files/scripts/build.mjs
cp -r /usr/local/lib/node_modules/rediscue ../files/packages/

manual=$(sed -n '/^docker build/,/^}/p' ../files/install.md)
for buildkit in 1 0; do
  dev "cd ../files && DOCKER_BUILDKIT=$buildkit $(head -n 1 <<<"$manual")" || wrong "DOCKER_BUILDKIT=$buildkit fails"
done
wrapper=$(tail -n +2 <<<"$manual")
dev "$wrapper; echo 'ReplyError: NOAUTH Authentication required.' | rediscue explain" && says password ||
  wrong "a pipe isn't read"
local_project
docker run -d -p 127.0.0.1:6379:6379 redis && within 20 replies OK set order 1 || broken "Redis doesn't start"
dev "$wrapper; rediscue backup create && rediscue backup verify latest" || wrong "no verified backup"
right "both builders work, and so do a pipe and a verified backup"
