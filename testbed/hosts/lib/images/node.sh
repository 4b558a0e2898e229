#!/bin/sh
case $1 in -* | *.js | *.[cm]js) exec node "$@" ;; esac
exec "$@"
