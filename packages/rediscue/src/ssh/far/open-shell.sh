# Opens the user's own shell, with its start-up files, and with REDISCUE_BIN on the PATH. Those files may set the PATH
# again, as Debian's /etc/profile does, so each shell adds to it after them.
export REDISCUE_SHELL="${0%/*}" PATH="$REDISCUE_BIN:$PATH"
shell=${SHELL:-/bin/sh}
if [ -t 0 ]; then kind=terminal; else kind=script; fi

case ${shell##*/}:$kind in
  bash:terminal) exec "$shell" --rcfile "$REDISCUE_SHELL/bashrc" -i ;;
  bash:script) BASH_ENV=$REDISCUE_SHELL/add-to-path.sh exec "$shell" -l ;;
  zsh:terminal) REDISCUE_ZDOTDIR=${ZDOTDIR:-} ZDOTDIR=$REDISCUE_SHELL exec "$shell" -l ;;
  fish:*) exec "$shell" -l -C 'source $REDISCUE_SHELL/add-to-path.fish' ;;
  *:terminal) ENV=$REDISCUE_SHELL/add-to-path.sh exec "$shell" -l ;;
  *) exec "$shell" ;;
esac
