import { topCommands } from '../../group.ts';
import { type Completed, longNames } from './completed.ts';

export function zsh(commands: readonly Completed[]): string {
  return `#compdef rediscue
# Completion of rediscue for zsh.
_rediscue() {
  local -a commands
  commands=(
${topCommands(commands)
  .map(({ name, what }) => `    ${quoted(`${name}:${what}`)}`)
  .join('\n')}
  )
  if (( CURRENT == 2 )); then
    _describe 'command' commands
    _arguments '(-h --help)'{-h,--help}'[show help]' '(-V --version)'{-V,--version}'[show the version]'
    return
  fi
  local command=$words[2]
  shift words
  (( CURRENT-- ))
  if (( CURRENT > 2 )); then
    case "$command $words[2]" in
      ${longNames(commands).join('|')}) command="$command $words[2]"; shift words; (( CURRENT-- )) ;;
    esac
  fi
  case $command in
${commands.map(branch).join('\n')}
  esac
}
if [[ $funcstack[1] == _rediscue ]]; then _rediscue "$@"; else compdef _rediscue rediscue; fi
`;
}

function branch({ name, options, words, takesFiles }: Completed): string {
  const specs = options.map(option);
  const known = takesFiles ? `{compadd ${words.join(' ')}; _files}` : `(${words.join(' ')})`;
  const rest = words.length > 0 ? [quoted(`*:value:${known}`)] : [quoted('*: :_default')];
  return `    ${quoted(name)})
      _arguments -s \\
${[...specs, ...rest].map((spec) => `        ${spec}`).join(' \\\n')}
      ;;`;
}

/** How zsh completes the value of an option. */
function valuesOf({ choices, complete }: Completed['options'][number]['spec']): string {
  if (choices !== undefined) return `(${choices.join(' ')})`;
  if (complete === 'folder') return '_files -/';
  return complete === 'file' ? '_files' : ' ';
}

function option({ name, spec }: Completed['options'][number]): string {
  const what = spec.what.replace(/[[\]\\:]/g, '\\$&');
  const tail = `[${what}]${spec.type === 'string' ? `:${spec.value ?? 'value'}:${valuesOf(spec)}` : ''}`;
  const assign = spec.type === 'string' ? '=' : '';
  if (spec.short === undefined) return quoted(`--${name}${assign}${tail}`);
  const spellings = `{-${spec.short}${spec.type === 'string' ? '+' : ''},--${name}${assign}}`;
  return `${quoted(`(-${spec.short} --${name})`)}${spellings}${quoted(tail)}`;
}

const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
