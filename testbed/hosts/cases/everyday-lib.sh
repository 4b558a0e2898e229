# The driver of the everyday troubles. It knows no cause and no fix: it types `rediscue diagnose` as the user, does what
# the text says, and judges by the app and the keys. The table of a host defines its rows, and:
#   app_writes    whether a write of the app works now
#   count_keys    how many of the keys from before the trouble have their value

keys=1000 asked="" edit="" commands=0 lines=0 again='rediscue diagnose'
new_password=Vd41xs9QhhT2c7Lk # what the user types if a command asks for one

# if_asked PATTERN COMMAND: an edit that the user makes, and that the report has to ask for.
if_asked() { asked=$1 edit=$2; }

follow_report() {
  dev 'rediscue diagnose'
  commands=1
  # Without a target, the error names the next call: with sudo, or for a server that it found.
  if says diagnose/no-target; then
    again=$(grep -m 1 -E '^ +(sudo )?rediscue diagnose' $out) || wrong "no Redis is found"
    dev "$again"
    commands=2
  fi
  lines=$(wc -l <$out)
  cp $out /tmp/told
  if [ -n "$edit" ]; then
    says "$asked" || wrong "the text doesn't ask for the edit ($asked)"
    out=/tmp/edited dev "$edit" || broken "the edit fails"
  fi
  [[ $(first_fix) != *--follow* ]] || wrong "the text only says to watch the log"
  paste_fix <<<$new_password
  cat $out >>/tmp/told
  commands=$((commands + $(wc -l </tmp/pasted)))
}

# was_told PATTERN: whether the report or its commands said so.
was_told() { out=/tmp/told says "$1"; }

# check_fixed WHEN
check_fixed() {
  within 15 app_writes || wrong "$1, the app can't write"
  [ "$(count_keys)" = "$keys" ] || wrong "$1, $(count_keys) of $keys keys are left"
}

check_report() { dev "$again" || wrong "the app works, but diagnose still finds a fault"; }

effort() { echo "$commands commands${edit:+ and an edit}, a report of $lines lines, $keys keys"; }
