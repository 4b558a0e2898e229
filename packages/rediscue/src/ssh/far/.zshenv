# zsh reads the user's other files as always, and ours before its first prompt.
if [[ -n $REDISCUE_ZDOTDIR ]]; then ZDOTDIR=$REDISCUE_ZDOTDIR; else unset ZDOTDIR; fi
unset REDISCUE_ZDOTDIR
[[ ! -r ${ZDOTDIR:-$HOME}/.zshenv ]] || . "${ZDOTDIR:-$HOME}/.zshenv"

_rediscue_add_to_path() {
  precmd_functions=(${precmd_functions:#_rediscue_add_to_path})
  . "$REDISCUE_SHELL/add-to-path.sh"
}
precmd_functions+=(_rediscue_add_to_path)
