export { originOf } from '../../../redis/target/index.ts';

/** An ID ends in this many random characters. */
const endLength = 6;

/**
 * Ids name the time of the backup, so that their order is that of time; the end keeps two of one second apart. It is no
 * secret: `node:crypto` would take longer to load than to ask the server for its data.
 */
export function newId(at: Date, incident: boolean): string {
  const time = at.toISOString().replace(/[-:]|\.\d+/g, '');
  const end = Math.floor(Math.random() * 16 ** endLength).toString(16);
  return `redis_${incident ? 'incident_' : ''}backup_${time}_${end.padStart(endLength, '0')}`;
}

const form = /^redis_(incident_)?backup_(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z_[0-9a-f]{6}$/;

/** When a backup began, by its id; null for what is no id. */
export function timeOf(id: string): Date | null {
  const [, , year, month, day, hour, minute, second] = form.exec(id) ?? [];
  return year === undefined ? null : new Date(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
}

/** The random end of an ID. */
export const shortId = (id: string): string => id.slice(-endLength);

/** The short form of each ID: its end, unless another ID has the same end. */
export function shortIds(ids: readonly string[]): Map<string, string> {
  const byEnd = Map.groupBy(ids, shortId);
  return new Map(ids.map((id) => [id, byEnd.get(shortId(id))?.length === 1 ? shortId(id) : id]));
}

/** Whether a text is the beginning of an ID or of its end. */
export function isBeginningOf(id: string, text: string): boolean {
  const [whole, typed] = [id.toLowerCase(), text.toLowerCase()];
  return typed !== '' && (whole.startsWith(typed) || shortId(whole).startsWith(typed));
}

/** False for a backup that was made for an incident. */
export const isRegular = (id: string): boolean => form.exec(id)?.[1] === undefined && form.test(id);

/** The objects of a backup lie below its id. */
export const manifestOf = (id: string): string => `${id}/manifest.json`;
export const verificationOf = (id: string): string => `${id}/verified.json`;
/** Says that a backup is not what was saved. */
export const damageOf = (id: string): string => `${id}/damaged.json`;
