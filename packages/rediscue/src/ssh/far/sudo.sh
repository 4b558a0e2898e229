# sudo has a PATH of its own, without our folder. If its command is `rediscue`, this names that by its path.
next=option
for word do
  shift
  case $next:$word in
    value:*) next=option ;;
    option:-[ugpCDRT] | option:-[!-ug]*[ug] | option:--user | option:--group) next=value ;;
    option:-* | option:*=*) ;;
    option:rediscue) word=$REDISCUE_BIN/rediscue next=argument ;;
    *) next=argument ;;
  esac
  set -- "$@" "$word"
done
exec sudo "$@"
