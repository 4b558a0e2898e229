import type { Words } from '../clients/adapter.ts';

/** A user may be limited to the keys of the application. That says nothing about them. */
export const isOwnKeyRefused = /^NOPERM.* to access .*key/;

/** A shard may have lost all its slots. */
const maxKeyTries = 10_000;

/** Proves that the server works: a write of one small key that expires after five seconds, or only a PING. */
export function testCommand(isWriting: boolean, hasKey = (_key: string) => true): Words {
  if (!isWriting) return ['PING'];
  for (let tries = 1; ; tries += 1) {
    const key = `rediscue:probe:${Math.random().toString(36).slice(2)}`;
    if (hasKey(key) || tries === maxKeyTries) return ['SET', key, '1', 'PX', '5000'];
  }
}

/**
 * An empty script that could write, for a user that may not write the key. Since 7.0, Redis refuses it for the same
 * reasons as any write, such as full memory.
 */
export const writeWithoutKey: Words = ['EVAL', '#!lua\nreturn 1', '0'];

/** The reply of an older server, or for a user who may run no scripts. It says nothing about writes. */
export const isScriptRefused = /^(ERR|NOPERM)/;
