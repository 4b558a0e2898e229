import { type Reply, text } from '../resp.ts';
import { clip, fields, list } from './shape.ts';

export interface AclUser {
  name: string;
  enabled: boolean;
  noPassword: boolean;
  hasPassword: boolean;
  /** `+@all` without anything taken away again. */
  allCommands: boolean;
  allKeys: boolean;
  /** It is off, and may not write all keys either. */
  noAccess?: boolean;
}

const maxUsers = 1000;

/** ACL LIST: `user NAME on #hash ~* &* +@all` a line. Hashes are not kept. */
export function parseAclList(reply: Reply): AclUser[] | undefined {
  const lines = list(reply);
  if (lines === undefined) return undefined;
  const users: AclUser[] = [];
  for (const line of lines.slice(0, maxUsers)) {
    const user = parseAclLine(text(line) ?? '');
    if (user) users.push(user);
  }
  return users.length > 0 || lines.length === 0 ? users : undefined;
}

/** ACL USERS: names alone; what they may do is asked for afterwards. */
export const parseAclUserNames = (reply: Reply): AclUser[] | undefined =>
  list(reply)?.flatMap((name) => parseAclLine(`user ${text(name) ?? ''}`) ?? []);

/** ACL GETUSER as the line that ACL LIST would show. */
export function parseAclUser(name: string, reply: Reply): AclUser | undefined {
  const named = fields(reply);
  const words = (key: string, sign: string): string[] => {
    const one = text(named?.get(key));
    return one === undefined
      ? (list(named?.get(key) ?? null) ?? []).map((each) => `${sign}${text(each) ?? ''}`)
      : [one];
  };
  if (named === undefined) return undefined;
  const rules = [words('flags', ''), words('passwords', '#'), words('keys', '~'), words('commands', '')];
  return parseAclLine(['user', name, ...rules.flat()].join(' '));
}

function parseAclLine(line: string): AclUser | undefined {
  // Selectors are in parentheses at the end: they add rights, and never all of them in practice.
  const [keyword, name, ...rules] = line.replace(/\([^)]*\)/g, ' ').split(/\s+/);
  if (keyword !== 'user' || !name) return undefined;
  const user: AclUser = {
    name: clip(name, 128),
    enabled: false,
    noPassword: false,
    hasPassword: false,
    allCommands: false,
    allKeys: false,
  };
  for (const rule of rules) {
    if (rule === 'on') user.enabled = true;
    else if (rule === 'off') user.enabled = false;
    else if (rule === 'nopass') user.noPassword = true;
    else if (rule.startsWith('#')) user.hasPassword = true;
    else if (rule === '~*' || rule === 'allkeys' || rule === '%RW~*') user.allKeys = true;
    else if (rule === '+@all' || rule === 'allcommands') user.allCommands = true;
    else if (rule.startsWith('-')) user.allCommands = false;
  }
  if (!user.enabled && !mayWriteAllKeys(rules)) user.noAccess = true;
  return user;
}

const revokesWrites =
  /^(reset|nocommands|-@(all|write|fast|slow|keyspace|string|list|hash|set|sortedset|stream|bitmap|hyperloglog|geo))$/;

/** Single commands that are taken away don't count: they are usually those of administrators. */
export function mayWriteAllKeys(rules: readonly string[]): boolean {
  const last = (pattern: RegExp) => rules.findLastIndex((rule) => pattern.test(rule.toLowerCase()));
  return (
    last(/^(allcommands|\+@all|\+@write)$/) > last(revokesWrites) &&
    last(/^(allkeys|(%rw|%wr)?~\*)$/) > last(/^reset(keys)?$/)
  );
}
