/** Words without which a file neither reads what Redis is nor connects to it. */
const words = /redis|valkey|bullmq|['"`](?:@nestjs\/)?bull['"`]|bee-queue|['"`]kue['"`]|keyv|redlock|rsmq/i;

const importStart = /(?:from|require\(|import\(?)\s{0,4}['"`](?:npm:|jsr:|https:[^'"`\s]{0,120})?(?:@[\w.-]{1,60}\/)?/;
const libraryWord =
  /redis|valkey|bull|bullmq|bee-queue|kue|keyv|redlock|resque|rsmq|rate-limiter-flexible|socket\.io-emitter/;
const importEnd = /(?:@[^'"`\s]{0,60})?(?:\/[\w./-]{0,60})?['"`]/;
const settingName = /(?:redis|valkey)\w{0,40}['"`]?\s{0,20}[:=]\s{0,20}/;
const settingValue = /[{'"`([]|process\b|env\b|config|async\b|\d|true|false|Number|parseInt/;

/** The same nearer: each finds one thing that is read here. Files that only use a client have none of them. */
const nearer: readonly RegExp[] = [
  // Variables.
  /REDIS|VALKEY/,
  // Addresses.
  /\b(?:redis|valkey)s?:\/\//i,
  // Libraries that are imported.
  new RegExp(
    String.raw`${importStart.source}[\w.-]{0,60}(?:${libraryWord.source})[\w.-]{0,60}${importEnd.source}`,
    'i',
  ),
  // Settings of that name.
  new RegExp(`${settingName.source}(?:${settingValue.source})`, 'i'),
  /registerAs\(\s{0,20}['"`]\w{0,40}(?:redis|cache|queue|bull)/i,
  /\bRedisClient\(|Transport\.REDIS|(?:driver|adapter|type)\s{0,4}:\s{0,4}['"](?:io)?redis/,
];

/** Whether a file is worth being parsed: by a few words, before anything costs. */
export const isWorthParsing = (text: string | null): boolean =>
  text !== null && words.test(text) && nearer.some((pattern) => pattern.test(text)) && !isBundle(text);

/** Code that a tool wrote: bundles and minified files are copies of what is declared elsewhere. */
function isBundle(text: string): boolean {
  if (/__webpack_require__|__commonJS\(|\bsystemJSPrerequisite\b|^\/\*! For license information/.test(text))
    return true;
  let lines = 1;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lines += 1;
  return text.length / lines > 350 && text.length > 2_000;
}
