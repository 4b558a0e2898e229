import type { Command } from '../../../redis/index.ts';
import { nameOf } from './commands.ts';

/** Settings that decide who gets in, and whether writes are accepted. */
const accessSettings = /^(requirepass|bind|port|protected-mode|maxclients|min-(replicas|slaves)-to-write|tls-.*)$/i;
/** ACL rules that only allow more. */
const addingRules = /^([+~&%(]|(on|allkeys|allchannels|allcommands|nopass)$)/i;

/**
 * Whether a command of a file may keep clients from logging in or writing. `users`: those that exist; null
 * if the server doesn't say.
 */
export function locksOut(words: Command, users: readonly string[] | null): boolean {
  const name = nameOf(words);
  if (name === 'FAILOVER') return true;
  if (!['ACL', 'CONFIG', 'REPLICAOF', 'SLAVEOF'].includes(name)) return false;
  const [subcommand = '', first = '', ...rest] = words.slice(1).map(String);
  const exists = (user: string) => users?.includes(user) ?? true;
  switch (`${name} ${subcommand.toUpperCase()}`) {
    case 'ACL SETUSER':
      return exists(first) && !rest.every((rule) => addingRules.test(rule));
    case 'ACL DELUSER':
      return [first, ...rest].some(exists);
    case 'ACL LOAD':
      return true;
    case 'CONFIG SET':
      return [first, ...rest].some((word, index) => index % 2 === 0 && accessSettings.test(word));
    default:
      return name.endsWith('OF') && subcommand.toUpperCase() !== 'NO';
  }
}
