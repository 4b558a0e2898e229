import { isSerious } from '../diagnose/judge/causes/traits.ts';
import type { RootCause } from '../diagnose/report/contract.ts';
import type { VerifyCheck } from './check.ts';

/** Causes that say nothing about whether the app can use Redis: `rediscue audit` and `diagnose` report them. */
export const unrelated: readonly string[] = ['backup/*', 'host/*', 'queue/*', 'security/*', 'timeout/*'];

/**
 * The check that a root cause belongs to: the one that names its code, or else the one that names its family. Null for
 * one that no check is about.
 */
function checkFor(code: string, checks: readonly VerifyCheck[]): VerifyCheck | null {
  const named = (name: string) => checks.find(({ causes }) => (causes as readonly string[]).includes(name));
  return named(code) ?? named(familyOf(code)) ?? null;
}

/** Root causes by the check that they belong to, the most harmful first. Warnings make no check fail. */
export function byCheck(causes: readonly RootCause[], checks: readonly VerifyCheck[]): Map<VerifyCheck, RootCause[]> {
  const found = new Map<VerifyCheck, RootCause[]>();
  for (const cause of causes.filter(isSerious)) {
    const check = checkFor(cause.code, checks);
    if (check !== null) found.getOrInsert(check, []).push(cause);
  }
  return found;
}

/** Explains a server that can't be used: the most harmful cause that keeps the app from reaching it. */
export const mostHarmful = (causes: readonly RootCause[]): RootCause | null =>
  causes.find((cause) => isSerious(cause) && !unrelated.includes(familyOf(cause.code))) ?? null;

const familyOf = (code: string): string => `${code.slice(0, code.indexOf('/'))}/*`;
