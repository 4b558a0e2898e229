import { listedPassword, urlPassword } from './mask-text.ts';
import { hideRest, hideRestIn } from './rest-of-password.ts';
import { secretDirectives, secretOptionNames, secretWords } from './secret-names.ts';

const option = new RegExp(`^--?(?:${secretOptionNames})$`, 'i');
// First the whole name, then whether it is one of a secret's: a name of thousands of words costs no more than its
// length.
const secretInName = new RegExp(secretOptionNames, 'i');
const directiveInWord = new RegExp(`(--?(?:${secretDirectives})\\s+)(?:"[^"]*"|'[^']*'|[^\\s"']+)`, 'gi');

/** A word such as `--requirepass` or `--pass`: the next one is a secret. */
export const isSecretOption = (word: string): boolean => option.test(word);

/**
 * `REDIS_PASSWORD='…' app`: hidden, but no finding of its own, since what runs in a shell's line is often a test.
 * References stay.
 */
const assignment = new RegExp(
  `(?<![\\w$])([A-Z][A-Z0-9_]*(?:${secretWords.toUpperCase()}|PASS|PWD|AUTH|` +
    '_KEY)=)(?!["\']?\\$)(?:"[^"]*"?|\'[^\']*\'?|[^\\s"\';&|)]+)+',
  'g',
);

const valueInLine = `(?![\\\\"']*\\$)(?:"[^"]*"?|'[^']*'?|[^\\s"';&|)]+)+`;
/** Options of other programs: `--redis.password`, `-Dspring.data.redis.password`, `--db-pass`. */
const ownOption = `--?[\\w.-]{0,60}(?:${secretWords}|(?<![a-z])pass)`;
const isOwnOption = new RegExp(`^${ownOption}$`, 'i');
/** The same for these, and for the `-p…` of MySQL's clients. */
const optionInLine = new RegExp(
  `((?<!\\S)${ownOption}(?:=|\\s+(?!-))|\\b(?:mysql|mariadb)[\\w-]{0,20}\\s[^;&|]{0,200}?(?<!\\S)-p)${valueInLine}`,
  'gi',
);
/** `redis-cli AUTH user password`, `echo 'auth password\nping' | redis-cli`: up to the end of that command. */
const authCommand = /((?:^|[\s"']|\\n)auth\s+)(?![\\"']*\$)(?:"[^"]*"|'[^']*'|[^\n\\"';&|)]*[^\s\\"';&|)])/gi;
const speaksToRedis = /(?:redis|valkey|keydb)-cli\b|\b(?:nc|ncat|socat)\s/;

/** Arguments with secrets replaced, and whether there was one. */
export function maskArguments(words: readonly string[]): { shown: string[]; hasSecret: boolean } {
  const { shown, hasSecret } = maskValues(words);
  const isSpoken = words.some((word) => speaksToRedis.test(word));
  const hidden = shown.map((word, at) => {
    const [twoBefore = '', before = ''] = [shown[at - 2], shown[at - 1]];
    const isLogin = isSpoken && [twoBefore, before].some((each) => /^auth$/i.test(each));
    if ((isLogin || isOwnOption.test(before)) && /^[^-$;&|]/.test(word)) return '***';
    return hideRestIn(isSpoken ? word.replace(authCommand, '$1***') : word);
  });
  return { shown: hideRest(hidden), hasSecret };
}

/** Replaces only what is certainly a secret, not the words after it that may be more of it. Not for output. */
export function maskValues(words: readonly string[]): { shown: string[]; hasSecret: boolean } {
  let hasSecret = false;
  const isServer = words.some((word) => /(redis|valkey|keydb)-/.test(word));
  const hide = (text: string) => {
    if (text !== '' && text !== '***') hasSecret = true;
    return '***';
  };
  let isValue = false;
  const shown = words.map((word) => {
    if (isValue) {
      isValue = false;
      // An option without a value is followed by the next option.
      if (!word.startsWith('--')) return hide(word);
    }
    if (isSecretOption(word) || (isServer && word === '-a')) {
      isValue = true;
      return word;
    }
    return word
      .replace(/^(--?[\w-]+=)(.+)$/, (whole, name: string, value: string) =>
        secretInName.test(name) ? name + hide(value) : whole,
      )
      .replace(urlPassword, (whole, before: string, value: string) =>
        value === '' ? whole : `${before}${hide(value)}@`,
      )
      .replace(listedPassword, '$1***')
      .replace(directiveInWord, (_, before: string) => before + hide('x'))
      .replace(
        /((?:redis|valkey)-cli\b.{0,1000}?\s(?:-a|--pass)\s+)(?:"[^"]*"|'[^']*'|[^\s"']+)(?:["']?\w\S*)?/gi,
        (_, before: string) => before + hide('x'),
      )
      .replace(assignment, (_, name: string) => `${name}***`)
      .replace(optionInLine, '$1***')
      .slice(0, 400);
  });
  return { shown, hasSecret };
}
