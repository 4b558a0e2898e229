import { statSync } from 'node:fs';
import { join } from 'node:path';
import { bytesOf } from '../../../common/files/bytes-of.ts';

const maxFileBytes = 256 * 1024;
const maxLineLength = 500;
const redis = /redis|valkey/i;
const comment = /^\s*(?:#|\/\/|\/?\*|;|$)/;

/** Whether a line has the value, and that line or the section or block around it names Redis. */
export function isRedisSetting(text: string, value: string): boolean {
  const literal = RegExp.escape(value);
  const word = new RegExp(String.raw`(?<![\w.-])${literal}(?![\w.-])`);
  const lines = text.split('\n').filter((line) => line.length <= maxLineLength && !comment.test(line));
  return lines.some((line, index) => {
    if (!word.test(line)) return false;
    const depth = line.search(/\S/);
    const heading = lines.slice(0, index).findLast((each) => each.search(/\S/) < depth || each.startsWith('['));
    return redis.test(line) || (heading !== undefined && /[:{[(\]]\s*$/.test(heading) && redis.test(heading));
  });
}

/**
 * Without a hook, nothing on the wire says what a failed connection was for. This checks whether one of the files that
 * the app opened has its port, or its host, as a setting for Redis.
 */
export function redisSettingsIn(project: string): (value: string, files: Iterable<string>) => boolean {
  const answers = new Map<string, boolean>();
  const isIn = (file: string, value: string): boolean => {
    try {
      const status = statSync(join(project, file));
      if (!status.isFile() || status.size > maxFileBytes) return false;
    } catch {
      return false;
    }
    return isRedisSetting(bytesOf(join(project, file))?.toString() ?? '', value);
  };
  return (value, files) =>
    [...files].some((file) => {
      const key = `${value} ${file}`;
      // An app may fail to reach any number of addresses.
      if (!answers.has(key) && answers.size < 5000) answers.set(key, isIn(file, value));
      return answers.get(key);
    });
}
