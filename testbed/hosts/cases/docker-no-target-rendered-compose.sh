#!/usr/bin/env bash
# The folder of a running `render compose` stack. Right: the printed command works, and so does Enter.
. "$(dirname "$0")/lib.sh" && on docker || exit 2

dev 'rediscue render compose >/dev/null && docker compose -f deploy/compose/compose.yaml up -d --wait 2>/dev/null' ||
  broken "no stack"
sleep 12
for folder in . deploy/compose; do
  dev "cd $folder && rediscue diagnose --budget 40s"
  line=$(grep -m 1 '^  .*rediscue diagnose' $out) || wrong "no command in $folder"
  dev "cd $folder && $line" || wrong "the printed command fails"
done
for command in 'diagnose --budget 40s' 'top --once' keys; do
  dev "(sleep 3; echo) | script -qec 'rediscue $command' /dev/null" || wrong "Enter doesn't take it for $command"
  grep -qFf deploy/compose/secrets/admin $out && wrong "it shows the password"
done
dev 'cp -r deploy/compose clone && rm -r clone/secrets && rediscue render compose --out clone'
[ -e clone/secrets/app ] && wrong "a clone gets new passwords beside the running stack"
dev 'docker compose -f deploy/compose/compose.yaml down 2>/dev/null && rediscue render compose --out clone'
[ -e clone/secrets/app ] && wrong "a clone gets new passwords beside the stack's volumes"
right "the stack is found"
