import { createHash } from 'node:crypto';
import type { AuthFact } from '../../../../facts/index.ts';
import { type Reply, text } from '../../../../redis/index.ts';
import { fields, list } from '../../../../redis/replies/shape.ts';
import { userFrom } from './auth.ts';

/**
 * The refusal that a login would get, by the reply to ACL GETUSER. That leaves no failed login in the server's log.
 * Null: only a login can tell, or it would work.
 */
export function foreseeRefusal(reply: Reply, password: string, open: boolean, by: string): AuthFact | null {
  const userSeen = userFrom(reply, by);
  if (userSeen === null) return null;
  // A user without passwords needs none, or a module checks it.
  const hashes = list(fields(reply)?.get('passwords'))?.map(text) ?? [];
  const mayFit = hashes.length === 0 || hashes.includes(createHash('sha256').update(password).digest('hex'));
  if (userSeen.enabled && mayFit) return null;
  return { openWithoutLogin: open, tries: [], outcome: 'rejected', acceptsAnything: false, userSeen };
}
