#!/usr/bin/env bash
# usage: npm run hosts [-- [--verbose] [--seed=N] HOST or CASE …]     (as root; a part of a name is enough)
# Runs the cases, each on a fresh host. Exit 0: all passed. 1: the product is wrong. 2: a set-up broke.
cases=$(dirname "$0")/cases
passed=0 failed=0 worst=0 job="" verbose="" parts=()

# The name of a case starts with its host. Each `row_NAME` function of a table is a case of its own: TABLE/NAME.
names() {
  local file name
  for file in "$cases"/*.sh; do
    name=$(basename "$file" .sh)
    [[ $name == *lib ]] || sed -n "s|^row_\(\w*\)().*|$name/\1|p" "$file" | tr _ - | grep . || echo "$name"
  done
}

for word; do
  if [ "$word" = --verbose ]; then verbose=yes
  elif [[ $word =~ ^--seed=(0|[1-9][0-9]*)$ ]]; then export HOSTS_SEED=${word#*=}
  elif [[ $(names) == *"$word"* ]]; then parts+=("$word")
  else { sed -n '2s/^# //p' "$0"; echo "No case has \"$word\" in its name. The cases are:"; names; } >&2; exit 2
  fi
done

log=$(mktemp) || exit 2
trap '[ -z "$job" ] || { kill $job; wait $job; } 2>/dev/null; rm -f "$log"' EXIT
trap 'exit 129' HUP; trap 'exit 130' INT; trap 'exit 143' TERM

for name in $(names | grep -F -- "$(printf '%s\n' "${parts[@]}")"); do
  SECONDS=0
  HOSTS_ROW=${name#*/} bash "$cases/${name%/*}.sh" >"$log" 2>&1 &
  job=$!
  wait $job
  status=$? job=""
  verdict=$(grep -aE '^(right|wrong): ' "$log" | tail -n 1)
  case $status:$verdict in
    0:right:*) mark=ok passed=$((passed + 1)) ;;
    1:wrong:*) mark=FAILED failed=$((failed + 1)) worst=$((worst ? worst : 1)) ;;
    *) mark=BROKEN failed=$((failed + 1)) worst=2 verdict=$(tail -n 1 "$log") ;;
  esac
  printf '%-6s %-42s %3d s  %s\n' $mark "$name" $SECONDS "${verdict#*: }"
  [ $mark = ok ] && [ -z "$verbose" ] || sed 's/^/    /' "$log"
done
echo "$passed passed, $failed failed"
exit $worst
