import type { CauseFinding, EndpointView } from '../define.ts';
import { type Action, administer, fix } from '../fixes/index.ts';
import { hurt, quoted } from '../live/index.ts';
import { allow, denials, denialsText, isAllowed, isRepeated, userOf } from './acl-rules.ts';
import { loggedDenials } from './logged-commands.ts';

/** Any of these commands lets a user take over the server. */
const administration: ReadonlySet<string> = new Set(
  (
    'acl acl|setuser acl|deluser acl|load acl|save config config|set config|rewrite debug module module|load ' +
    'module|loadex replicaof shutdown slaveof'
  ).split(' '),
);

/** `@write` includes these, which empty a database or send its keys away. */
const destructive = ['flushall', 'flushdb', 'swapdb', 'migrate'];

const aboutCommand = /run the '([^']+)' command/;

/**
 * The write probe was refused because of the command, although the user may read. A user who may neither read nor write
 * is for monitoring, and one that is configured as read-only does not need to write.
 */
function ownWrite(at: EndpointView): string | null {
  const write = at.get('write');
  const declared = at.target.declared;
  if (write?.error !== 'NOPERM' || write.step !== 'set' || declared?.readOnly || declared?.use === 'read') return null;
  const command = aboutCommand.exec(write.reply ?? '')?.[1];
  const mayRead =
    write.readError === null || (write.readError === 'NOPERM' && !aboutCommand.test(write.readReply ?? ''));
  return command && mayRead ? command : null;
}

const aboutDatabase = /^-?NOPERM.*access (?:the )?database/i;

/** The application's database, if the user's rules leave it out. Valkey has rules for databases since 9.1. */
function deniedDatabase(at: EndpointView): { database: number; reply: string; probe: 'select' | 'write' } | null {
  const [select, write] = [at.get('select'), at.get('write')];
  if (select?.state === 'refused' && aboutDatabase.test(select.reply ?? ''))
    return { database: select.database, reply: select.reply ?? '', probe: 'select' };
  return write !== undefined && aboutDatabase.test(write.reply ?? '')
    ? { database: at.target.declared?.database ?? 0, reply: write.reply ?? '', probe: 'write' }
    : null;
}

/** `db=` replaces the databases that the user has, so all of them are named. */
function allowDatabase(at: EndpointView, database: number): Action {
  const self = at.get('acl')?.self;
  const present = self?.state === 'ok' ? self.value.databases : undefined;
  if (present === undefined)
    return fix(
      `Add database ${database} to those of ${userOf(at)}: ACL SETUSER with \`db=\` and all of them, ` +
        'separated by commas',
      administer(at, 'ACL', 'GETUSER', userOf(at)),
    );
  const all = [...new Set([...(present.match(/\d+/g) ?? []).map(Number), database])].toSorted((a, b) => a - b);
  return allow(at, `database ${database}`, [`db=${all.join(',')}`]);
}

/** The user may not run SELECT, so the application cannot use its database. */
const deniesSelect = (at: EndpointView): boolean =>
  at.get('select')?.state === 'refused' &&
  /^-?NOPERM/.test(at.get('select')?.reply ?? '') &&
  deniedDatabase(at) === null;

function takesAway(at: EndpointView, right: string): boolean {
  const self = at.get('acl')?.self;
  return self?.state === 'ok' && self.value.commands.split(' ').includes(`-${right}`);
}

/** The user's rules take away all writes. Allowing only those that were denied would let the next one fail. */
function lacksWrites(at: EndpointView, commands: readonly string[]): boolean {
  const categories = at.get('acl')?.categories;
  const isTakenAway = takesAway(at, '@write');
  return isTakenAway && commands.length > 0 && commands.every((each) => categories?.[each]?.includes('@write'));
}

/** Commands that the rules of the application's user don't allow. */
export function deniedByRights(at: EndpointView): CauseFinding | null {
  const other = deniedDatabase(at);
  if (other !== null)
    return {
      ...hurt(at, 'error'),
      which: userOf(at),
      summary: `User ${userOf(at)} may not use database ${other.database} of ${at.subject}: ${quoted(other.reply)}.`,
      evidence: other.probe,
      remedies: allowDatabase(at, other.database),
    };
  const refused = denials(at, 'command');
  const logged = refused.length === 0 ? loggedDenials(at) : [];
  // The application's needs are known here. That it also writes would only be a guess.
  const write = logged.length === 0 ? ownWrite(at) : null;
  const select = deniesSelect(at);
  if (refused.length === 0 && logged.length === 0 && write === null && !select) return null;
  const user = userOf(at);
  const isOnce = !select && write === null && logged.length === 0 && !isRepeated(refused);
  // ioredis logs this, and works without INFO.
  const isSkipped = !select && logged.length > 0 && logged.every(({ text }) => /Skipping the ready check/.test(text));
  const commands = [
    ...new Set([
      ...(select ? ['select'] : []),
      ...refused.map((entry) => entry.object),
      ...logged.map(({ command }) => command),
      ...(write && refused.length === 0 ? [takesAway(at, write) && !takesAway(at, '@write') ? write : '@write'] : []),
    ]),
  ];
  const powerful = commands.filter((command) => administration.has(command));
  const harmless = commands.filter((command) => !powerful.includes(command));
  const allowed = lacksWrites(at, harmless) && write !== null ? ['@write'] : harmless;
  const acl = at.get('acl');
  const isKept = (command: string) => commands.includes(command) || (acl && isAllowed(acl, 'command', command));
  const withheld = allowed.includes('@write') ? destructive.filter((each) => !isKept(each)) : [];
  const denied = {
    select:
      `User ${user} may not run SELECT on ${at.subject}, so the application cannot use database ` +
      `${at.get('select')?.database}: ${quoted(at.get('select')?.reply)}.`,
    acl:
      `User ${user} may not run these commands on ${at.subject}: ` +
      `${denialsText(refused)}.${isOnce ? ' If a person typed this, nothing is wrong.' : ''}`,
    appLog:
      `User ${user} may not run ${commands.join(', ')} on ${at.subject}, ` +
      `but the application does: ${logged[0]?.text}.`,
    write: `User ${user} may read but not write on ${at.subject}: ${quoted(at.get('write')?.reply)}.`,
  };
  const unlisted = logged.length > 0 ? 'appLog' : 'write';
  const seen = refused.length > 0 ? 'acl' : unlisted;
  const by = select ? 'select' : seen;
  return {
    ...hurt(at, isOnce || isSkipped ? 'warning' : 'error'),
    which: user,
    summary: denied[by],
    evidence: by,
    remedies: [
      harmless.length !== 0 &&
        allow(at, allowed.join(', '), [
          ...allowed.map((command) => `+${command}`),
          ...withheld.map((command) => `-${command}`),
        ]),
      powerful.length !== 0 && fix(`Leave ${powerful.join(', ')} to an administrator`),
    ],
  };
}
