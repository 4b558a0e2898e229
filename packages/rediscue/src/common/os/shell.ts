/** A shell command that finds a standard tool, such as `rm`, even if the PATH has only the user's own programs. */
export const withSystemTools = (command: string): string => `PATH="\${PATH:+$PATH:}/usr/bin:/bin" ${command}`;

/** A shell command that kills a process only if it works in the shell's folder. Without /proc it kills nothing. */
export const killIfInFolder = (pid: string): string =>
  `case $(readlink "/proc/${pid}/cwd") in "$(pwd -P)"*) kill -KILL "${pid}" ;; esac`;

/** A shell command that prints the IDs of the processes that were started with this `NAME=value`. It needs /proc. */
export const pidsStartedWith = (variable: string): string =>
  `grep -lsF -e "${variable}" /proc/[0-9]*/environ | cut -d / -f 3`;

/** A shell command that prints the ID of a process's parent. It needs /proc. */
export const parentOf = (pid: string): string => `sed -n 's/^PPid:[[:space:]]*//p' "/proc/${pid}/status"`;

/** A shell command that prints the line with the user IDs of a process. It needs /proc, which a container has. */
export const userLineOf = (pid: string): string => `grep Uid: "/proc/${pid}/status"`;
