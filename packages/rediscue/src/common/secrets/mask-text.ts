import { hideRestIn } from './rest-of-password.ts';
import { secretDirectives, secretWords } from './secret-names.ts';

const maxLength = 300;
// Text directly after a closing quote is part of the value, so that a truncated line doesn't reveal the rest of it.
const value = `(?:"[^"]*"?|'[^']*'?)?\\S*`;
/** Up to the last `@`: people don't escape a `/` or `@` in a password. A port is none. */
export const urlPassword = /(:\/\/[^\s/@:]*:)((?!\d{1,5}[/?,"'])(?:(?!:\/\/)[^\s",]){1,500}|[^\s@/]*)@/g;
/** `label:host:port:db:password`. A host has more than hex digits: an IPv6 address and a time have five parts, too. */
export const listedPassword = new RegExp(
  `((?<![\\w.:-])[\\w.-]{1,80}:(?=[\\w.-]{0,80}[g-z_.$-])[\\w.$\\{}-]{1,200}:(?:\\d{2,5}|\\$[\\w{}]{1,60}):\\d{1,2}:)` +
    `(?!\\$\\{?[A-Z_]+\\}?(?:[\\s,"']|$))((?:[^\\s,"']|["']\\b)+)`,
  'g',
);
const directive = new RegExp(`\\b(${secretDirectives})\\s+${value}`, 'gi');
/** A server repeats a line that it refuses, such as one with a password of two words. */
const refusedLine = new RegExp(`(>>> '(?:${secretDirectives}) ).*`, 'gi');
const authPass = new RegExp(`\\b(auth-pass\\s+\\S+)\\s+${value}`, 'gi');
const named = new RegExp(`(?<![\\w-])((?:[\\w-]*(?:${secretWords}))\\s*[=:]\\s*)${value}`, 'gi');
/** The variable that clients take their password from. References stay. */
const cliVariable = new RegExp(`\\b((?:REDIS|VALKEY)CLI_AUTH=)(?![\\\\"']*\\$|\\s|$)${value}`, 'g');
/** From a client's password to the end of its line: only there are the words those of a command. */
const clientLine = /(?:\bexport )?\b(?:REDIS|VALKEY)CLI_AUTH=\*{3}.*|\b(?:redis|valkey)-cli\b.*/g;
const cliPassword = new RegExp(`\\b((?:redis|valkey)-cli\\b[^\\n]{0,1000}?\\s-a\\s+)${value}`, 'gi');
const option = new RegExp(`(\\s--?(?:${secretWords}|pass)[=\\s]+)${value}`, 'gi');

/**
 * Words of placeholders, of Redis's own error texts and of stack traces: none of them is anybody's password in angle
 * brackets.
 */
const plainWords =
  'a|an|the|of|or|your|my|new|old|here|password|pass|passwd|username|user|name|host|hostname|port|' +
  'db|database|index|id|key|keys|value|secret|token|url|uri|address|addr|ip|' +
  'command|arg|args|argument|option|options|file|path|number|string|seconds|milliseconds|timeout|' +
  'count|prefix|pattern|channel|group|consumer|server|client|node|cluster|master|' +
  'primary|replica|service|namespace|redis|valkey|sentinel|anonymous|module|lambda|listcomp|' +
  'genexpr|stdin|function|unknown|none|null|empty|redacted|hidden|masked';
const placeholder = `<(?:${plainWords})(?:[ _-](?:${plainWords})){0,5}>(?=[\\s'".,:;!?)\\]]|$)`;
/** Passwords in ACL rules: `>new`, `<old`, `!digest`, `#digest`. */
const aclPassword = new RegExp(
  `(^|[\\s'"])(?:(${placeholder})|(>|!(?!==?\\s)|<(?!->\\s)|#(?=[0-9a-f]{64}))[^\\s'"]+)`,
  'gi',
);
/** `a >= b`, `node >=18.2`. Among ACL rules, this too is a password. */
const comparison = /^[\s'"]?[<>]=(?:v?\d{1,3}(?:\.(?:\d{1,3}|[x*])){0,2}[,;.)]?)?$/;
const aclRules = /\bacl\b|setuser|\buser\s+\S+\s+(?:on|off|[<>~&+-])|[\s'"](?:[+-]@\w|[~&]\S*\*)/i;

/**
 * Takes out what may be a secret: passwords in URLs, in options and directives, ACL passwords, and what a client sent.
 * A log should hold none, but `FATAL CONFIG FILE ERROR` repeats the whole line, and crash reports repeat arguments.
 */
export const maskText = (text: string): string => maskSecrets(text).slice(0, maxLength);

/** Python's tracebacks name a built-in module like this: `File "<frozen runpy>"`. `at`: its first quote. */
const isFrozenModule = (text: string, at: number): boolean =>
  /^File "<frozen [\w.]+>", line /.test(text.slice(Math.max(0, at - 5), at + 100));

/** The same at full length. */
export function maskSecrets(text: string): string {
  const mayCompare = /[<>]=/.test(text) && !aclRules.test(text);
  const isOperator = (word: string): boolean => /^>>>?$/.test(word.trim()) || (mayCompare && comparison.test(word));
  return text
    .replace(urlPassword, '$1***@')
    .replace(listedPassword, '$1***')
    .replace(refusedLine, '$1***')
    .replace(directive, '$1 ***')
    .replace(authPass, '$1 ***')
    .replace(named, '$1***')
    .replace(cliVariable, '$1***')
    .replace(cliPassword, '$1***')
    .replace(option, '$1***')
    .replace(
      aclPassword,
      (whole: string, before: string, prose: string | undefined, sign: string, at: number, all: string) =>
        prose !== undefined || isFrozenModule(all, at) || isOperator(whole) ? whole : `${before}${sign}***`,
    )
    .replace(clientLine, hideRestIn)
    .replace(/>>> 'user .*/gi, hideRestIn)
    .replace(/(client->argv\[\d+\] = ).*/, '$1***')
    .replace(/[\x00-\x08\x0b-\x1f\x7f]/g, ' ');
}
