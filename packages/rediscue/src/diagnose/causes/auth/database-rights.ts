import type { EndpointView } from '../define.ts';
import { type Action, administer, fix } from '../fixes/index.ts';
import { allow, userOf } from './acl-rules.ts';

const aboutDatabase = /^-?NOPERM.*access (?:the )?database/i;

/** The application's database, if the user's rules leave it out. Valkey has rules for databases since 9.1. */
export function deniedDatabase(
  at: EndpointView,
): { database: number; reply: string; probe: 'select' | 'write' } | null {
  const [select, write] = [at.get('select'), at.get('write')];
  if (select?.state === 'refused' && aboutDatabase.test(select.reply ?? ''))
    return { database: select.database, reply: select.reply ?? '', probe: 'select' };
  return write !== undefined && aboutDatabase.test(write.reply ?? '')
    ? { database: at.target.declared?.database ?? 0, reply: write.reply ?? '', probe: 'write' }
    : null;
}

/** `db=` replaces the databases that the user has, so all of them are named. */
export function allowDatabase(at: EndpointView, database: number): Action {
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
