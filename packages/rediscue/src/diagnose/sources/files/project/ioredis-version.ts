import { dirname, join } from 'node:path/posix';
import type { Files } from '../reading.ts';

/** The lock files of npm, Yarn, pnpm and Bun. */
const locks = ['package-lock.json', 'yarn.lock', 'pnpm-lock.yaml', 'bun.lock'];
const installed =
  /(?<!types\/)\bioredis(?:@[^\n]*:\s+version:?\s+"?|[@/]|":\s*\{\s*"version":\s*")(\d+)\.(\d+)\.(\d+)/g;
/** The newest that a range allows: of `^5.4.1`, any 5. */
const asked = /"ioredis":\s*"([~^]?)(\d+)(?:\.(\d+))?(?:\.(\d+))?"/g;

const any = Number.POSITIVE_INFINITY;

/** The newest ioredis that the lock files have, or else that package.json allows: `5.4.1`, `5.x.x`. */
export function maxIoredisVersion(files: Files): string | null {
  const packages = files.paths.filter((path) => /(?:^|\/)package\.json$/.test(path));
  const { lockText = files.text } = files;
  const texts = packages.flatMap((path) => locks.map((lock) => lockText(join(dirname(path), lock)) ?? ''));
  const locked = texts.flatMap((text) => [...text.matchAll(installed)].map((found) => found.slice(1).map(Number)));
  const versions = locked.length > 0 ? locked : packages.flatMap((path) => newest(files.text(path) ?? ''));
  const max = versions.toSorted(byVersion).at(-1);
  return max?.map((part) => (part === any ? 'x' : part)).join('.') ?? null;
}

const newest = (text: string): number[][] =>
  [...text.matchAll(asked)].map(([, range, major, minor, patch]) => [
    Number(major),
    range === '^' ? any : Number(minor ?? any),
    range === '' ? Number(patch ?? any) : any,
  ]);

/** Two parts that are both `any` give NaN, which counts as equal here. */
const byVersion = (one: readonly number[], other: readonly number[]): number =>
  one.map((part, index) => part - (other[index] ?? 0)).find(Boolean) ?? 0;
