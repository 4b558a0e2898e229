# The shell of `rediscue ssh` reads this after the user's own start-up files.
case $PATH in
  "$REDISCUE_BIN":*) ;;
  *) export PATH="$REDISCUE_BIN:$PATH" ;;
esac
[ "${ENV:-}" != "$REDISCUE_SHELL/add-to-path.sh" ] || unset ENV
[ "${BASH_ENV:-}" != "$REDISCUE_SHELL/add-to-path.sh" ] || unset BASH_ENV

# A function or alias of the user stays.
case $(command -v sudo) in
  /*)
    eval 'sudo() { /bin/sh "$REDISCUE_SHELL/sudo.sh" "$@"; }'
    # Printed commands can then be short.
    export REDISCUE_SUDO=1
    ;;
esac
