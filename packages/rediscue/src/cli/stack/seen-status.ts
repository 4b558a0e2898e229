import { plural } from '../../common/plural.ts';
import { fewDaysLeft } from '../../stack/certificates/index.ts';
import type { NodeLoad, StackEvent, StackStatus } from '../../stack/contract.ts';
import { lastEvents } from '../../stack/events.ts';
import { layout } from '../../stack/layout.ts';
import type { OpenedStack } from '../../stack/open-stack.ts';
import { readStatus } from '../../stack/status.ts';
import { running } from '../../stack/waited-for.ts';
import { readWanted } from '../../stack/wanted.ts';
import type { Terminal, World } from '../command.ts';
import { glance, stopped } from './glance.ts';
import { withMissingData } from './missing-data.ts';
import { newsOf } from './news.ts';
import { withFullDisk, withProblems } from './with-problems.ts';

const shownEvents = 8;
/** Not all of them are shown. */
export const readEvents = 200;

/** Everything that `status` shows. */
export interface SeenStatus extends OpenedStack {
  status: StackStatus;
  /** A person has stopped it. */
  isMeantDown: boolean;
  /** The last events, the oldest first. */
  events: readonly StackEvent[];
}

export async function currentStatus(opened: OpenedStack, world: World, eventCount: number): Promise<SeenStatus> {
  const { folder, stack } = opened;
  const checked = withCertificate(
    await readStatus(folder, stack, world.signal),
    stack.tls ? await fewDaysLeft(layout(folder)) : null,
  );
  const status = await withMissingData(withFullDisk(checked, folder), opened, world);
  const isMeantDown = readWanted(folder)?.state === 'down';
  return { ...opened, status, isMeantDown, events: await lastEvents(folder, eventCount) };
}

export function statusDocument({ status, isMeantDown, folder, stack, events }: SeenStatus): object {
  const { topology, profile, tls } = stack;
  const wanted = isMeantDown ? 'down' : 'up';
  return { schema: 1, ...status, wanted, folder, topology, profile, tls, events: events.slice(-shownEvents) };
}

/** `load`: only in a live view. */
export function statusLines(
  { status, isMeantDown, shown, events: all }: SeenStatus,
  terminal: Terminal,
  load?: readonly NodeLoad[],
): string[] {
  const events = newsOf(all).slice(-shownEvents);
  const now = Date.now();
  return isMeantDown && running(status).length === 0
    ? stopped({ shown, events, now }, terminal)
    : glance({ status, events, now, load }, terminal);
}

/** Servers keep running with an expired certificate, but new connections fail. */
function withCertificate(status: StackStatus, daysLeft: number | null): StackStatus {
  if (daysLeft === null) return status;
  const ends = daysLeft < 0 ? 'has expired' : `expires in ${plural(daysLeft, 'day')}`;
  return withProblems(status, [`The certificate ${ends}. Renew it: rediscue up`]);
}
