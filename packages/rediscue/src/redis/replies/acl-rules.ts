import { type Reply, text } from '../resp.ts';
import { clip, fields, list } from './shape.ts';

/** The rules of one user, without passwords. */
export interface AclRules {
  enabled: boolean;
  noPassword: boolean;
  hasSeveralPasswords?: true;
  /** `+@all -debug`. */
  commands: string;
  /** `~*`; several patterns are separated by spaces. */
  keys: string;
  /** `&*`; a server without channel rules (before 6.2) lets every channel pass. */
  channels: string;
  /** `alldbs`, or the databases that the user may use; only Valkey 9.1 and later say so. */
  databases?: string;
  /** Further sets of rules, since 7.0. A command runs if any one set allows all of it. */
  selectors?: Pick<AclRules, 'commands' | 'keys' | 'channels'>[];
}

/** A user may have hundreds of commands and patterns, and a rule that is cut off would change the verdict. */
const maxRulesLength = 100_000;

/** ACL GETUSER. Null when there is no such user; undefined when the reply is not understood. */
export function parseAclGetUser(reply: Reply): AclRules | null | undefined {
  if (reply === null) return null;
  const named = fields(reply);
  const flags = list(named?.get('flags'))?.map(text);
  if (named === undefined || flags === undefined) return undefined;
  const selectors = (list(named.get('selectors')) ?? []).map((each) => rightsIn(fields(each)));
  const databases = patterns(named.get('databases'), '');
  return {
    enabled: flags.includes('on'),
    noPassword: flags.includes('nopass'),
    ...((list(named.get('passwords'))?.length ?? 0) > 1 && { hasSeveralPasswords: true }),
    ...rightsIn(named),
    ...(selectors.length > 0 && { selectors }),
    ...(databases !== undefined && { databases }),
  };
}

const rightsIn = (named: ReturnType<typeof fields>) => ({
  commands: clip(text(named?.get('commands')) ?? '', maxRulesLength),
  keys: patterns(named?.get('keys'), '~') ?? '',
  channels: patterns(named?.get('channels'), '&') ?? '&*',
});

/** 6.x gives a list of patterns without their sign, 7.0 and newer one text with it. */
function patterns(reply: Reply | undefined, sign: string): string | undefined {
  const single = text(reply);
  if (single !== undefined) return clip(single, maxRulesLength);
  const several = list(reply);
  return several === undefined
    ? undefined
    : clip(several.map((pattern) => `${sign}${text(pattern) ?? ''}`).join(' '), maxRulesLength);
}
