import { dotnetReader } from '../dotnet/index.ts';
import { elixirReader } from '../elixir/index.ts';
import { filesOf } from '../files.fixture.ts';
import { golangReader } from '../golang/index.ts';
import { javaReader } from '../java/index.ts';
import { javascriptReader } from '../javascript/index.ts';
import { phpReader } from '../php/index.ts';
import { pythonReader } from '../python/index.ts';
import type { Declarations } from '../reading.ts';
import { rubyReader } from '../ruby/index.ts';
import { rustReader } from '../rust/index.ts';

const readers = {
  cs: dotnetReader,
  exs: elixirReader,
  go: golangReader,
  java: javaReader,
  js: javascriptReader,
  php: phpReader,
  py: pythonReader,
  rb: rubyReader,
  rs: rustReader,
};

type LanguageName = keyof typeof readers;

function declarationsIn(language: LanguageName, text: string): Declarations {
  const path = `app.${language}`;
  return readers[language].read([path], filesOf({ [path]: text }));
}

/** What the clients of one file connect to: `REDIS_HOST=a`, `REDIS_URL=$VARIABLE`. */
export const read = (language: LanguageName, text: string): string[] =>
  (declarationsIn(language, text).uses ?? []).map(({ variable, means, fallback }) =>
    [means, ...(variable === null ? [] : [`$${variable}`]), ...(fallback === null ? [] : [fallback])].join('='),
  );

/** What could not be read, by its line. */
export const problemsIn = (language: LanguageName, text: string): string[] =>
  declarationsIn(language, text).problems.map(({ place, why }) => `${place.line}: ${why}`);
