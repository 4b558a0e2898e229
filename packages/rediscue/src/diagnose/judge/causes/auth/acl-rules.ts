import type { FactData } from '../../../../facts/index.ts';
import { instanceOf } from '../cloud/cloud.ts';
import type { EndpointView } from '../define.ts';
import { type Action, administer, changeUser, fix } from '../fixes/index.ts';

/** Matches a Redis glob with `*` and `?`. Null if the pattern has a set (`[…]`) or an escape: these are not checked. */
function matches(pattern: string, text: string): boolean | null {
  if (/[[\\]/.test(pattern)) return null;
  let p = 0;
  let t = 0;
  let star = -1;
  let resume = 0;
  while (t < text.length) {
    if (p < pattern.length && pattern[p] === '*') {
      star = p;
      resume = t;
      p += 1;
    } else if (p < pattern.length && (pattern[p] === '?' || pattern[p] === text[t])) {
      p += 1;
      t += 1;
    } else if (star !== -1) {
      p = star + 1;
      resume += 1;
      t = resume;
    } else return false;
  }
  return /^\**$/.test(pattern.slice(p));
}

/**
 * Whether these rules allow a command, for example `-@all +get`. Null when that depends on the members of a category,
 * and the command's `categories` are unknown.
 */
function commandAllowed(rules: string, command: string, categories?: readonly string[]): boolean | null {
  const wanted = command.toLowerCase();
  const container = wanted.split('|')[0];
  let allowed: boolean | null = false;
  for (const rule of rules.toLowerCase().split(/\s+/)) {
    const grants = rule.startsWith('+');
    const name = rule.slice(1);
    if (rule === 'allcommands' || rule === '+@all') allowed = true;
    else if (rule === 'nocommands' || rule === '-@all') allowed = false;
    else if (!grants && !rule.startsWith('-')) continue;
    else if (name.startsWith('@') && categories) allowed = categories.includes(name) ? grants : allowed;
    else if (name.startsWith('@')) allowed = allowed === grants ? allowed : null;
    else if (name === wanted || name === container) allowed = grants;
  }
  return allowed;
}

/** Whether a list such as `~app:* %R~shared:*` (or `&news:*` for channels) holds this name. */
function nameAllowed(rules: string, name: string): boolean | null {
  let undecided = false;
  for (const rule of rules.split(/\s+/)) {
    if (rule === 'allkeys' || rule === 'allchannels' || rule === '*') return true;
    const parts = /^(%[RW]+)?[~&](.*)$/i.exec(rule);
    if (!parts) continue;
    const fits = matches(parts[2] ?? '', name);
    const partly = parts[1] !== undefined && parts[1].length < 3;
    // PSUBSCRIBE needs its very pattern. But a star may also stand for a hidden token.
    const mayBePattern = rule.startsWith('&') && name.includes('*') && rule !== '&*' && rule !== `&${name}`;
    if (fits === true && !partly && !mayBePattern) return true;
    if (fits !== false) undecided = true;
  }
  return undecided ? null : false;
}

type AclLog = Extract<FactData<'acl'>['log'], { state: 'ok' }>['value'];

export type Denial = AclLog[number];

/** A refusal is of today's concern for an hour; where the present rules cannot be judged, for five minutes. */
const recentSeconds = 3600;

const freshSeconds = 300;

/** The user that the application logs in as. */
export const userOf = (at: EndpointView): string => at.target.declared?.username ?? 'default';

type Reason = 'command' | 'key' | 'channel';

/** As in `~* +@read (+@write ~app:*)`: a key can only be refused for a command of a selector. */
const limitsKeysBySelector = (self: FactData<'acl'>['self'] | undefined): boolean =>
  self?.state === 'ok' &&
  self.value.keys.trim() === '~*' &&
  (self.value.selectors ?? []).some(({ keys }) => keys.trim() !== '');

/** Whether the user's rules or one of its selectors allow this now; null if that can't be judged. */
export function isAllowed({ self, categories }: FactData<'acl'>, reason: Reason, object: string): boolean | null {
  if (self.state !== 'ok') return null;
  const answers = [self.value, ...(self.value.selectors ?? [])].map(({ commands, keys, channels }, index) => {
    if (reason === 'command') return commandAllowed(commands, object, categories[object.toLowerCase()]);
    const fits = nameAllowed(reason === 'key' ? keys : channels, object);
    // The names of a selector count only for its own commands, and the refused command is unknown.
    const isPartial = index > 0 || (reason === 'key' && limitsKeysBySelector(self));
    return fits && isPartial && commands !== '+@all' ? null : fits;
  });
  return answers.includes(true) || (answers.includes(null) ? null : false);
}

/** Recent denials of the application's own user that would happen again, the newest first. */
export function denials(at: EndpointView, reason: Reason): Denial[] {
  const acl = at.get('acl');
  if (acl?.log.state !== 'ok') return [];
  return acl.log.value
    .filter((entry) => entry.reason === reason && entry.username === userOf(at) && entry.ageSeconds <= recentSeconds)
    .filter((entry) => {
      const now = isAllowed(acl, reason, entry.object);
      return now === false || (now === null && entry.ageSeconds <= freshSeconds);
    })
    .toSorted((a, b) => a.ageSeconds - b.ageSeconds);
}

/** An application retries. A command that was refused only once may have been typed by a person. */
export const isRepeated = (refused: readonly Denial[]): boolean =>
  refused.some(({ count, object }) => count > 1 || refused.filter((other) => other.object === object).length > 1);

/** The rights that an application needs: all but administration. Clients ask INFO whether the server is ready. */
export const applicationRules = ['on', '~*', '&*', '+@all', '-@dangerous', '+info'] as const;

/** Users are no part of what replicas copy: each server has its own. */
export const onEach = (at: EndpointView): string => (at.target.endpoints.length > 1 ? ', on each server' : '');

/** The application's user is allowed what it was refused, for good. */
export function allow(at: EndpointView, what: string, rules: readonly string[]): Action {
  // If the user's rules can't be read, a diagnosis goes by the log, so the log must be reset.
  const forget = at.get('acl')?.self.state === 'ok' ? [] : [administer(at, 'ACL', 'LOG', 'RESET')];
  const user = userOf(at);
  const rights = { user, rules: [...rules] };
  return fix(`Let ${user} use ${what}${onEach(at)}`, [changeUser(at, user, rules), forget], { rights });
}

/** The same for keys (`~`) or channels (`&`). A name that starts with a hidden token would allow all of them. */
export function allowNames(at: EndpointView, what: string, sign: '~' | '&', names: readonly string[]): Action {
  if (names.some((name) => name.startsWith('*')))
    return fix(`Give these names a prefix in the application, and let ${userOf(at)} use that prefix${onEach(at)}`);
  if (sign === '~' && limitsKeysBySelector(at.get('acl')?.self))
    return fix(
      `Add ${names.map((name) => `\`~${name}\``).join(' ')} to the selector of ${userOf(at)} that has the refused ` +
        `command${onEach(at)}. Then run ACL LOG RESET`,
    );
  return allow(
    at,
    what,
    names.map((name) => `${sign}${name}`),
  );
}

/** `lpush (3 times, last 20 s ago, by 192.0.2.20:51000)`, for the last three. */
export const denialsText = (refused: readonly Denial[]): string =>
  refused
    .slice(0, 3)
    .map(
      ({ object, count, ageSeconds, client }) =>
        `${object} (${count === 1 ? 'once' : `${count} times`}, ${Math.round(ageSeconds)} s ago, from ${client})`,
    )
    .join('; ');

/** The application's user as an account with enough rights saw it; null if none could. */
export function seenUser(at: EndpointView): { exists: boolean; enabled: boolean; by: string } | null {
  const seen = at.get('auth')?.userSeen;
  if (seen) return seen;
  const { defaultUser = null } = instanceOf(at.target) ?? {};
  if (defaultUser !== null && userOf(at) === 'default')
    return { exists: true, enabled: defaultUser, by: 'the provider' };
  const { users, usersLeftOut = 0 } = at.get('acl') ?? {};
  if (users?.state !== 'ok') return null;
  const user = users.value.find((each) => each.name === userOf(at));
  if (user === undefined && usersLeftOut > 0) return null;
  return { exists: user !== undefined, enabled: user?.enabled ?? false, by: 'an account with rights' };
}
