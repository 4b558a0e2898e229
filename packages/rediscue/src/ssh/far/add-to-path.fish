# As add-to-path.sh, for fish.
set -gx PATH $REDISCUE_BIN $PATH
if command -sq sudo; and not functions -q sudo
  function sudo
    /bin/sh $REDISCUE_SHELL/sudo.sh $argv
  end
  set -gx REDISCUE_SUDO 1
end
