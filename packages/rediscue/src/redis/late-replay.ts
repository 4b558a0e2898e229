import { encodeCommand } from './encode.ts';

/**
 * Does what `HPERSIST key FIELDS count field…` did when it was recorded. Redis ignores that command for a field whose
 * TTL is over by now, even from its primary or its append-only file. But it lets them extend the TTL first.
 */
export const persistScript = `
for at = 4, #ARGV do
  redis.call('HPEXPIRE', ARGV[1], '86400000', 'XX', 'FIELDS', '1', ARGV[at])
  redis.call('HPERSIST', ARGV[1], 'FIELDS', '1', ARGV[at])
end`;

/**
 * In an append-only file, this lets commands such as HINCRBY see fields whose TTL is over by now. Servers that don't
 * know it log an error and continue.
 */
export const showExpiredFields = (): Buffer => encodeCommand(['DEBUG', 'SET-ALLOW-ACCESS-EXPIRED', '1']);

export const element = (text: string): string => `$${Buffer.byteLength(text)}\r\n${text}\r\n`;

/**
 * The bytes that replace the name of a command with `count` arguments, so that a script gets them. Its length comes
 * before the name, so that becomes a command without an effect, and the arguments go to a second one.
 */
export const asScript = (script: string, count: number): Buffer =>
  Buffer.from(
    `${element('EXISTS')}${element('').repeat(count)}*${count + 3}\r\n${['EVAL', script, '0'].map(element).join('')}`,
  );
