import { bytes } from '../../../common/text/bytes.ts';
import { tableOf, toLeft, toRight, widthOf } from '../../../common/text/columns.ts';
import { cut } from '../../../common/text/cut.ts';
import { ascii, plural, wrap } from '../../../common/text/layout.ts';
import { isInFuture } from '../../../common/time/duration.ts';
import { shortIds, timeOf } from '../../../data/backup/catalogue/identity.ts';
import type { BackupListing } from '../../../data/backup/catalogue/index.ts';
import { total } from '../../../data/backup/format/contents.ts';
import type { KeptBackup } from '../../../data/backup/format/manifest.ts';
import type { Terminal } from '../../command.ts';
import { ageText } from './age-text.ts';

/** Names are cut to what is left of the line, but not shorter than this. */
const minNameWidth = 12;

interface Row {
  id: string;
  at: number;
  size: string;
  keys: string;
  state: string;
  notes: string;
  server: string;
}

/** A table with a line for each backup, the newest first. Servers are named in it only if there are several. */
export function listText(
  address: string,
  { backups, damaged }: BackupListing,
  { width, unicode }: Pick<Terminal, 'width' | 'unicode'>,
  now: number,
): string {
  const rows = [...backups.map(rowOf), ...damaged.map(damagedRow)].toSorted((a, b) => b.at - a.at);
  if (rows.length === 0) return `There are no backups in ${address}.\n`;
  const short = shortIds(rows.map(({ id }) => id));
  const [target, ...others] = new Set([...backups, ...damaged].map(({ manifest }) => manifest?.target));
  const columns = [
    toLeft(['ID', ...rows.map(({ id }) => short.get(id) ?? id)]),
    toLeft(['AGE', ...rows.map(({ at }) => ageText(at, now))]),
    toRight(['SIZE', ...rows.map(({ size }) => size)]),
    toRight(['KEYS', ...rows.map(({ keys }) => keys)]),
    toLeft(['VERIFIED', ...rows.map(({ state }) => state)]),
  ];
  if (rows.some(({ notes }) => notes !== '')) columns.push(toLeft(['NOTES', ...rows.map(({ notes }) => notes)]));
  const title = [plural(rows.length, 'backup'), `in ${address}`];
  if (others.length > 0) {
    const room = columns.reduce((left, column) => left - widthOf(column) - 2, width - 2);
    columns.push(['SERVER', ...rows.map(({ server }) => cut(server, Math.max(minNameWidth, room)))]);
  } else if (target !== undefined)
    title.splice(1, 0, `of ${cut(target, Math.max(minNameWidth, width - title.join(' ').length - 4))}`);
  const future = rows.filter(({ at }) => isInFuture(new Date(at), now)).length;
  const clock =
    `${plural(future, 'backup is', 'backups are')} dated in the future. Check the clock of this machine, and of the ` +
    'one that makes the backups.';
  const text = [
    title.join(' '),
    '',
    ...tableOf(columns),
    ...(future === 0 ? [] : ['', ...wrap(clock, width - 2, '  ', '  ')]),
    ...(damaged.length === 0 ? [] : ['']),
    ...damaged.flatMap(({ id, why, denied }) =>
      wrap(`${short.get(id)} is ${denied ? 'unreadable' : 'damaged'}: ${why}`, width - 4, '    ', '  '),
    ),
    '',
  ].join('\n');
  return unicode ? text : ascii(text);
}

function rowOf({ manifest, verified }: KeptBackup): Row {
  const { id, createdAt, encryption, incident, isDuringRestore, target } = manifest;
  const { keys, stored } = total(manifest);
  return {
    id,
    at: Date.parse(createdAt),
    size: bytes(stored),
    keys: keys.toLocaleString('en-US'),
    state: verified === null ? 'no' : 'yes',
    notes: [
      ...(encryption === null ? [] : ['encrypted']),
      ...(incident ? [isDuringRestore ? 'during a restore' : 'incident'] : []),
    ].join(', '),
    server: serverOf(target),
  };
}

const serverOf = (target: string): string => target.replace(/^[a-z]+:\/\//, '');

const damagedRow = ({ id, manifest, denied }: BackupListing['damaged'][number]): Row => ({
  id,
  at: timeOf(id)?.getTime() ?? 0,
  size: '',
  keys: '',
  state: denied ? 'unreadable' : 'damaged',
  notes: '',
  server: manifest === undefined ? 'unknown' : serverOf(manifest.target),
});
