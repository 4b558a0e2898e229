import { createReadStream, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { rememberSecretsIn } from '../../../common/secrets/known-secrets.ts';
import { isSystemError, reason } from '../../../common/system-error.ts';
import { checkFor, codesOf, explainErrors } from '../../../diagnose/error-text/index.ts';
import { type LogErrors, readErrorStream, readErrors } from '../../../redis/errors/read/index.ts';
import type { ErrorRow } from '../../../redis/errors/row.ts';
import { errorRow, errorTable } from '../../../redis/errors/table/index.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { options as known } from './options.ts';
import { explanationText, rowText } from './text.ts';

/** `family/name`, as the codes of causes and the IDs of errors are written. */
const isCodeShaped = (word: string): boolean => /^[a-z-]+\/[a-z0-9-]*$/.test(word);

/** Explains an error message or a log. Null for a word that is neither: it may be the code of a cause. */
export async function runExplainText(
  { arguments: words, options }: Call<typeof known>,
  world: World,
): Promise<Outcome | null> {
  const text = words.join(' ').trim();
  const row = errorRow(text) ?? rowOfFirstWord(text);
  if (row !== undefined) return { status: 0, stdout: options.json ? rowJson(row) : rowText(row, world.stdout) };
  const isWord = !/\s/.test(text);
  const file = words.length === 1 && world.stdin !== undefined ? fileNamed(text, world.folder) : null;
  let found: LogErrors;
  if (words.length === 0 || text === '-') found = await readLog('-', world.stdin?.() ?? null, world);
  else if (file !== null) found = await readLog(text, createReadStream(file), world);
  else if (isCodeShaped(words[0] ?? '')) return null;
  else {
    found = readErrors(text);
    if (isWord && text !== '' && found.matches.length === 0) return null;
  }
  if (found.matches.length + found.unknown.length === 0)
    throw errors.missingArgument({
      name: 'an error message, a log or a code',
      command: 'explain',
      example: 'rediscue explain "NOAUTH Authentication required", or docker logs web 2>&1 | rediscue explain',
    });
  const explanation = explainErrors(found);
  return {
    status: explanation.errors.length > 0 ? 0 : 1,
    stdout: options.json ? jsonText(explanation) : explanationText(explanation, options.verbose, world.stdout),
  };
}

/** People remember a reply by its first word, such as OOM. The general row of a word comes after its special ones. */
function rowOfFirstWord(word: string): ErrorRow | undefined {
  if (!/^[A-Z]{3,}$/.test(word) || word === 'ERR') return undefined;
  return errorTable.findLast(
    ({ origin, examples }) => origin === 'reply' && examples.some((each) => each.startsWith(`${word} `)),
  );
}

function fileNamed(name: string, folder: string): string | null {
  const file = resolve(folder, name);
  try {
    return name === '' || statSync(file).isDirectory() ? null : file;
  } catch {
    // Most texts are no file, and many are too long for a name.
    return null;
  }
}

async function readLog(name: string, bytes: AsyncIterable<Buffer> | null, world: World): Promise<LogErrors> {
  if (bytes === null) return readErrors('');
  let size = 0;
  using _ = world.progress(() => `Reading the log until it ends: ${Math.floor(size / 2 ** 20)} MiB`);
  async function* counted(pieces: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const piece of pieces) {
      world.signal.throwIfAborted();
      // Apps print their settings when they start. A password from there is also hidden where nothing names it.
      if (size === 0) rememberSecretsIn(piece.toString());
      size += piece.length;
      yield piece;
    }
  }
  try {
    return await readErrorStream(counted(bytes));
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw errors.logUnreadable({ file: name, why: reason(error) }, { cause: error });
  }
}

function rowJson(row: ErrorRow): string {
  const { id, origin, title, meaning, causes, examples } = row;
  return jsonText({
    schema: 1,
    id,
    origin,
    title,
    meaning,
    causes,
    check: checkFor(row),
    codes: codesOf(row),
    examples,
  });
}
