// How the code and the scripts of a project load an env file.
import { basename } from 'node:path/posix';
import { anyPattern } from '../../../../common/values/any-pattern.ts';

/** `required`: the program fails without the file. `optional`: it only lacks the variables. */
export type Loading = 'required' | 'optional' | null;

export const codeFile = /\.(py|[cm]?[jt]sx?|rb|php|go|rs|java|kt|scala|cs|exs?)$/;
export const manifestFile = anyPattern(
  /(^|\/)((package|composer|deno)\.json|requirements[^/]*\.txt|(pyproject|Cargo)\.toml|Pipfile|Gemfile)$/,
  /(^|\/)(go\.mod|pom\.xml|build\.gradle(\.kts)?|mix\.exs|[^/]+\.csproj)$/,
);

/** Without a path, these load `.env`, and throw or return an error if it is missing. */
const strictLoader = anyPattern(
  /\bloadEnvFile\b|\bdotenv-safe\b|\bgodotenv\.(Load|Overload|Read)\(|\bdotenv\(\)(\?|\s*\.(unwrap|expect)\()/,
  /\bDotenv\.load!|\bcdimascio\.dotenv\b|\bDotenv::create\w*\([^\n]*\)(;\s*\$\w+|\s*)->load\(/,
  /->(boot|load)Env\(|"symfony\/dotenv"/,
);
const lenientLoader = /dot_?env|\benv_?file|\bread_env\b|@prisma\/client/i;

/** `text`: source code or a manifest. */
export function loadingInCode(text: string, file: string): Loading {
  const name = basename(file);
  const code = text.replaceAll(/^[ \t]*(#|\/\/|\/?\*).*/gm, '');
  const quotesName = (line: string) => line.match(/(?<=["'`/])[\w.-]+(?=["'`])/g)?.includes(name);
  const naming = code.split('\n').filter((line) => line.includes(name) && quotesName(line));
  const isStrict = (name === '.env' || naming.length > 0) && strictLoader.test(code);
  if (isStrict || naming.some((line) => !lenientLoader.test(line))) return 'required';
  return naming.length > 0 || (name === '.env' && lenientLoader.test(code)) ? 'optional' : null;
}

export const namesFile = (text: string, file: string): boolean =>
  text
    .replaceAll(/^\s*#.*/gm, '')
    .split(/[^\w.-]+/)
    .includes(basename(file));

/** `text`: a command, or a script of commands. */
export function loadingInScript(text: string, file: string): Loading {
  // A container engine reads the file on the host.
  const inside = text.replaceAll(/\b(docker|podman)[ -](run|compose)\b[^\n"&;|]*/g, '');
  if (namesFile(inside.replaceAll(/--env-file-if-exists[= ]\S+/g, ''), file)) return 'required';
  return namesFile(inside, file) ? 'optional' : null;
}
