import { listedPassword } from './mask-text.ts';
import { isVariableName } from './placeholder.ts';
import { isSecretName } from './secret-names.ts';

/** The credentials of a URL, up to its last `@`: some passwords contain an unescaped `@` or `/`. */
const login = /:\/\/((?:(?!:\/\/)[^\s"'`<>]|\b["'`<>]\b){1,500})@/g;
/** `redis://:password:6379`, `redis://user:password/0`: a forgotten `@`. */
const port = /:\/\/[^\s"'`<>@/:]{0,100}:(?!\d{1,5}(?:\D|$))([^\s"'`<>@]{6,500})/g;
const host = /^[\w-]+(?:\.[\w-]+)+[/:]/;

const keyword =
  'pass(?:w(?:or)?d|phrase)?|pwd|secret|token|auth|credentials?|(?:api|access|' +
  'private|service|routing)[-_]?key|dsn|salt';
/**
 * `password = "…"`, `--requirepass …`, `'password' => '…'`, `auth[]=…`, `<password>…`, and `name: REDIS_PASSWORD` with
 * its `value:` behind it or a line below. A quote with a letter behind it doesn't end the value.
 */
const named = new RegExp(
  `((?:${keyword})[\\w-]{0,30})(?:\\[\\d?\\])?` +
    `["'\`]?[\\])]{0,2}(?:,?\\s{0,60}["']?value["']?)?[ \\t]{0,4}(?:=>|[=:,>]|[ \\t])[ ` +
    '\\t]{0,4}(?:[|>][+-]?[ \\t]*\\r?\\n[ \\t]*)?' +
    `(?:\\\\?"((?:[^"\\n]|"\\b){6,400})|'((?:[^'\\n]|'\\b){6,400})|\`([^\`\\n]{6,400})|` +
    `((?:[^\\s"'\`,]|\\b["']\\b){6,400}))`,
  'gi',
);
/** A whole line that assigns: its value may hold what another reader takes for a comment or for the next word. */
const line = /^[ \t]*(?:-[ \t]+|export[ \t]+|set[ \t]+)?([\w.-]{1,80})[ \t]*[=:][ \t]*([^"'{[\s][^\n]{5,400})$/gm;
const sentinel = /auth-pass[ \t]+\S+[ \t]+["']?([^\s"']+)/gi;
const accessRule = /\buser[ \t]+\S+[ \t]([^\n]*[><#][^\n]*)/gi;

/** Every `listedPassword` has a port and a database. Most files have none, and this search is much faster. */
const portAndDatabase = /:(?:\d{2,5}|\$[\w{}]{1,60}):\d{1,2}:/;
/** The same for `named`, `line` and `sentinel`. */
const anyKeyword = new RegExp(`${keyword}|webhook`, 'i');

/** Whatever stands where a password belongs, also where its own reader takes it for something else. */
export function* secretsInText(text: string): Generator<string> {
  for (const [, user = ''] of text.matchAll(login)) {
    const colon = user.indexOf(':');
    if (colon !== -1) yield* words(user.slice(colon + 1));
    else if (!host.test(user)) yield* words(user);
  }
  for (const [, secret = ''] of text.matchAll(port)) yield* words(secret);
  if (anyKeyword.test(text)) yield* namedSecrets(text);
  if (portAndDatabase.test(text)) for (const [, , secret = ''] of text.matchAll(listedPassword)) yield* words(secret);
  for (const [, rules = ''] of text.matchAll(accessRule))
    for (const rule of rules.split(/[\s"']+/)) if (/^[><#!]/.test(rule)) yield rule.slice(1);
}

function* namedSecrets(text: string): Generator<string> {
  for (const [, name = '', ...values] of text.matchAll(named))
    if (isSecretName(name)) yield* words(values.find((value) => value !== undefined) ?? '');
  for (const [, name = '', value = ''] of text.matchAll(line)) if (isSecretName(name)) yield* words(value);
  for (const [, secret = ''] of text.matchAll(sentinel)) yield secret;
}

/** Each word by itself, as what follows a password may be a host; names of variables are none. */
const words = (text: string): string[] =>
  text.replace(/\$[{(]?(\w+)/g, (whole, name: string) => (isVariableName(name) ? ' ' : whole)).split(/\s+/);
