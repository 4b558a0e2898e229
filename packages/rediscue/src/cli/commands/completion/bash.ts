import { topCommands } from '../../group.ts';
import { type Completed, longNames } from './completed.ts';

/** Works with bash 3.2 (macOS) and later, without the bash-completion package. */
export function bash(commands: readonly Completed[]): string {
  return `# Completion of rediscue for bash.
_rediscue() {
  local current=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]} command= word
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    case $word in -*) continue ;; esac
    if [[ -z $command ]]; then command=$word; continue; fi
    case "$command $word" in ${longNames(commands).join('|')}) command="$command $word" ;; esac
    break
  done
  COMPREPLY=()
  if [[ -z $command ]]; then
    COMPREPLY=( $(compgen -W '${firstWords(commands).join(' ')}' -- "$current") )
    return
  fi
  case $command in
${commands.map(branch).join('\n')}
  esac
}
complete -o filenames -F _rediscue rediscue
`;
}

function branch({ name, options, words, takesFiles }: Completed): string {
  const values = options
    .filter(({ spec }) => spec.type === 'string')
    .map(
      (option) => `        ${names(option).join('|')}) ${reply(option.spec.choices, option.spec.complete)}; return ;;`,
    );
  return `    ${quoted(name)})
      case $previous in
${values.length > 0 ? `${values.join('\n')}\n` : ''}        *) ;;
      esac
      if [[ $current == -* ]]; then
        COMPREPLY=( $(compgen -W '${options.flatMap(names).join(' ')}' -- "$current") )
      else
        ${reply(words, takesFiles ? 'file' : undefined)}
      fi
      ;;`;
}

function reply(choices: readonly string[] = [], complete?: 'file' | 'folder'): string {
  if (choices.length === 0 && complete === undefined) return ':';
  const files = { file: ' -f', folder: ' -d', none: '' }[complete ?? 'none'];
  const words = choices.length > 0 ? ` -W $'${choices.join('\\n')}'` : '';
  // Names of files may hold spaces: only a line's end parts them.
  return `local IFS=$'\\n'; COMPREPLY=( $(compgen${words}${files} -- "$current") )`;
}

const quoted = (name: string): string => (name.includes(' ') ? `'${name}'` : name);

const names = ({ name, spec }: Completed['options'][number]): string[] => [
  ...(spec.short === undefined ? [] : [`-${spec.short}`]),
  `--${name}`,
];

function firstWords(commands: readonly Completed[]): string[] {
  return [...topCommands(commands).map(({ name }) => name), '--help', '--version', '--no-color'];
}
