import { bytesIn } from '../../diagnose/causes/config/own-file.ts';
import { EngineClient } from '../engine-client.ts';
import type { Harm } from '../operation.ts';
import { foreignSnapshot } from '../operations/processes/held.ts';
import { refusedLine } from '../operations/processes/start-again.ts';
import type { Tools } from '../tools.ts';
import { foreignSnapshotIn, refusedLineIn } from './container-files.ts';
import { evictionText, type NewValues } from './eviction.ts';
import { lockoutByRestart, refusedWith } from './harms.ts';

/** A running server that is restarted, or gets a new container. */
interface NextStart {
  server: string;
  /** Its redis.conf. */
  file: string | null;
  /** What the start changes. */
  settings: readonly { name: string; to: string }[];
  by: { startedAt: string } & (
    | { kind: 'container'; engine: string; id: string }
    | { kind: 'systemd' | 'stack' | 'nobody' }
  );
  mayDelete?: boolean;
  mayLockOut?: boolean;
}

/** What the settings and passwords of its file do once the server loads them. */
export async function harmsOfFile(
  { server, file, settings, by, mayDelete, mayLockOut }: NextStart,
  tools: Tools,
): Promise<Harm[]> {
  const at = await tools.server(server);
  const values: NewValues = settings.map(({ name, to }) => [name, String(bytesIn(to) ?? to.toLowerCase())]);
  const harms = await refusedWith(at, values);
  const eviction = await evictionText([at], values);
  if (eviction !== null)
    harms.push({
      why: `A restart loads the memory settings of its file. ${eviction}`,
      unless: mayDelete ? null : 'Change the file first. If you can lose these keys, add --set accept-data-loss=yes',
    });
  // The supervisor of a stack writes its files.
  if (by.kind === 'stack') return harms;
  const lockout = mayLockOut ? null : await lockoutByRestart(at, tools);
  if (lockout !== null)
    harms.push({ why: lockout, unless: 'Give both the same password first, or add --set break-clients=yes' });
  const { signal } = tools;
  const inside = by.kind === 'container' ? (await EngineClient.open(by.engine, signal)).container(by.id) : null;
  const notChecked = (what: string) => harms.push({ why: `Not checked: ${what}`, unless: null });
  const snapshot = mayDelete
    ? null
    : await (inside ? foreignSnapshotIn(inside, at, notChecked, signal) : foreignSnapshot(at));
  if (snapshot !== null)
    harms.push({
      why: `${server} didn't write ${snapshot}, and may save over it when it stops`,
      unless: "Move that file away first. If you don't need it, add --set accept-data-loss=yes",
    });
  if (file === null) return harms;
  const { startedAt } = by;
  const line = await (inside
    ? refusedLineIn(inside, at, file, startedAt, notChecked, signal)
    : refusedLine(at, file, startedAt));
  if (line !== null)
    harms.push({ why: `${server} would not start again: ${line} is invalid`, unless: 'Correct that line first.' });
  return harms;
}
