import { constants, open } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { callsIn } from '../calls.ts';

const naming = (names: string) => new RegExp(`(?:^|[\\s/"'(;&|=])(?:${names})(?=$|[\\s"');&|])`);
const hooked = naming(
  'node(?:js)?|np[mx]|yarn|pnpm|python[\\d.]*|uvx?|poetry|pipenv|celery|gunicorn|uvicorn|flask|rq|' +
    'ruby[\\d.]*|bundle|rails|sidekiq|puma|pyenv|rbenv',
);
const withoutHook = naming('java|mvnw?|gradlew?|go|air|php[\\d.]*|php-fpm[\\d.]*|dotnet|cargo|bun|deno|mix|perl');
/** Python ignores PYTHONPATH with these options. */
const isolatedPython = /python[\d.]*(?: +-[bBOqsu]+)* +-[A-Za-z]*[IES]/;
/** A traced program can't gain privileges, and what these start runs outside their own processes anyway. */
const untraceable = naming('sudo|doas|su|ssh|docker|docker-compose|podman|podman-compose|kubectl|strace|gdb|dlv');
const starters = /^(?:(?:ba|da|z)?sh|env|time|timeout|nice|nohup|exec|dotenv|make|foreman|honcho)$/;
const commandFiles = new Map(Object.entries({ make: ['Makefile'], foreman: ['Procfile'], honcho: ['Procfile'] }));

/**
 * Whether to run the command under strace, which makes its start much slower: not if a hook will see the app. For a
 * script or `npm run`, the programs that its text names decide.
 */
export async function needsStrace(
  command: readonly string[],
  program: string,
  cwd: string,
  lacksHook = false,
): Promise<boolean> {
  const [name, words] = [basename(program), command.slice(1)];
  const start = await startOf(program);
  const [firstLine = ''] = start.startsWith('#!') ? start.split('\n', 1) : [];
  const calls = callsIn(command, cwd);
  let text = `${name} ${firstLine}`;
  if (/^(?:npm|yarn|pnpm)$/.test(name))
    text += ` ${[...new Set(calls.map(({ script }) => script))].map(shellLines).join(' ')}`;
  else if (name.startsWith('python')) text = `${name} ${words.join(' ')}`.replace(/ [^-].*/s, '');
  // Most Makefiles use docker or sudo for some other goal.
  else if (name === 'make' && calls.length > 1 && calls.every(({ path }) => path !== ''))
    text = calls.flatMap((call) => [call.path, ...call.words]).join(' ');
  else if (starters.test(name)) {
    const files = [...words, ...(commandFiles.get(name) ?? [])];
    const scripts = await Promise.all(files.map((file) => startOf(file.startsWith('/') ? file : join(cwd, file))));
    text = [...words, ...scripts.filter((each) => !each.includes('\0')).map(shellLines)].join(' ');
  } else if (!hooked.test(text) && firstLine !== '') text += ` ${shellLines(start)}`;
  if (untraceable.test(text)) return false;
  return lacksHook || withoutHook.test(text) || isolatedPython.test(text) || !hooked.test(text);
}

/** For a script in another language, only the first line counts. */
function shellLines(text: string): string {
  const [firstLine = ''] = text.split('\n', 1);
  return firstLine.startsWith('#!') && !/sh\b/.test(firstLine) ? firstLine : text.replace(/^\s*#.*$/gm, '');
}

async function startOf(path: string): Promise<string> {
  // Without O_NONBLOCK, a named pipe would hang here.
  const file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK).catch(() => null);
  try {
    if (!(await file?.stat())?.isFile()) return '';
    const read = await file?.read(Buffer.alloc(16_384));
    return read?.buffer.toString('utf8', 0, read.bytesRead) ?? '';
  } finally {
    await file?.close();
  }
}
