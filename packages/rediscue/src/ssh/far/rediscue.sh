#!/bin/sh
# Starts Rediscue with the Node.js of this folder. That one isn't in bin/, so your apps keep their own.
self=$0
while [ -L "$self" ]; do
  link=$(readlink "$self")
  case $link in
    /*) self=$link ;;
    *) self=$(dirname "$self")/$link ;;
  esac
done
inside=$(CDPATH='' cd -P "$(dirname "$self")/../libexec" && pwd) || exit 3

# The system's own message may only say "not found".
if ! why=$("$inside/node" --version 2>&1); then
  printf '%s\n' "rediscue: The Node.js of this folder doesn't run on this machine ($(uname -sm))." "$why" \
    'Use the archive for this system and processor. On Linux, it needs glibc 2.28 or newer.' \
    "Or put another Node.js, 26 or newer, in its place: $inside/node" >&2
  exit 3
fi
exec "$inside/node" "$inside/rediscue/bin/rediscue.js" "$@"
