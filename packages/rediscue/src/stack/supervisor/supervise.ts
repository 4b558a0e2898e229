import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { decideReplicated } from '../decide/replicated.ts';
import { prepare } from '../files/index.ts';
import { unusableFile } from '../held/log-fault.ts';
import { persistenceOf } from '../held/on-disk.ts';
import { layout as layoutOf } from '../layout.ts';
import { profiles } from '../profiles.ts';
import type { DesiredState, Stack } from '../stack.ts';
import { readState } from '../state-file.ts';
import { readWanted, writeWanted } from '../wanted.ts';
import { act } from './actions.ts';
import { Attempts } from './attempts.ts';
import { ClusterKeeper } from './cluster.ts';
import { DataFiles } from './data-files.ts';
import { fulfil } from './hand-over.ts';
import { write } from './journal.ts';
import { awaitLastWrites } from './last-writes.ts';
import { Leadership } from './leadership.ts';
import { Members } from './members.ts';
import { rescueData } from './rescue.ts';
import { stopAll } from './stop.ts';

/** This many crashes within a minute are reported. */
const often = 5;
/** How long a server has to report its data before it is stopped. */
const lastAnswerMs = 500;
/** Time until the next check after an action: one action often requires another. */
const soonMs = 5;

/** Checks, decides and acts, until the stack is to be stopped and is. Works in the stack's folder. */
export async function supervise(folder: string, secret: string): Promise<void> {
  const layout = layoutOf(folder);
  const stack = readState<Stack>(layout.stack);
  if (stack === null) throw new Error(`can't read ${layout.stack}`);
  let poke = () => {};
  const members = new Members(stack, layout, secret, () => poke());
  const leadership = new Leadership(layout.leader);
  const attempts = new Attempts(layout.journal);
  const dataFiles = new DataFiles(members);
  const cluster = stack.topology === 'cluster' ? new ClusterKeeper(members) : null;
  await members.find();
  write(layout.journal, {
    event: 'supervisor-started',
    member: null,
    text: `The supervisor started (process ${process.pid})`,
  });
  for (;;) {
    const news = new Promise<void>((resolve) => {
      poke = resolve;
    });
    for (const { member, deaths } of await members.check()) {
      write(layout.journal, { event: 'ended', member: member.name, text: `${member.name} stopped` });
      if (deaths !== often) continue;
      const files = layout.member(member);
      const why = stack.nodes.includes(member) ? await unusableFile(files) : null;
      const text = why === null ? `keeps crashing. The reason is in ${files.log}` : `can't start: ${why}`;
      write(layout.journal, { event: 'dies-often', member: member.name, text: `${member.name} ${text}` });
    }
    const wanted = readState<DesiredState>(layout.wanted);
    // Someone who removes the whole folder doesn't want the stack any more.
    if (!existsSync(layout.stack)) return void (await stopAll(members));
    if (wanted?.state === 'down') {
      await Promise.all(members.nodes.map((node) => node.askNow(lastAnswerMs)));
      await remember(members, leadership, wanted, true);
      const homeless = wanted.discardsData ? [] : await homelessPrimaries(members);
      // A node of a cluster has lost its identity, too, so a snapshot wouldn't bring it back.
      if (cluster === null) for (const node of homeless) await attempts.one(() => rescueData(members, node));
      await members.held.saved();
      const notRescued = homeless.filter((node) => node.process === 'running').map(({ member }) => member.name);
      const failed = notRescued.length > 0 ? { unsaved: notRescued } : await stopAll(members);
      if (failed === null) return;
      // Their data is only in memory, so the stack goes on. A newer request of `up` stays as it is.
      if (readWanted(folder)?.state !== 'up') writeWanted(folder, { state: 'up', ...failed });
      continue;
    }
    await attempts.one(async () => leadership.learn(members.nodes));
    await attempts.one(() => remember(members, leadership, wanted));
    await attempts.one(() => dataFiles.keep());
    await attempts.one(async () => members.proxy?.keep());
    await attempts.one(async () => members.wakeSilent());
    const isBusy = await step(wanted, members, leadership, cluster, attempts);
    await Promise.race([news, sleep(isBusy ? soonMs : profiles[stack.profile].checkEveryMs)]);
  }
}

/** They can't save their data when they stop. */
async function homelessPrimaries({ nodes, layout, stack }: Members): Promise<Members['nodes']> {
  const primaries = nodes.filter(({ isHomeless, answer }) => isHomeless && answer?.replication?.role === 'primary');
  const [first] = primaries;
  if (first === undefined || (await persistenceOf(layout.member(first.member))).keeps === 'nothing') return [];
  if (stack.topology !== 'cluster') return primaries;
  return nodes.length > stack.primaries ? [] : primaries.filter(({ answer }) => answer?.keys !== 0);
}

/** Records the servers' data. A node that wrongly considers itself the primary is ignored. */
async function remember(
  members: Members,
  { current }: Leadership,
  wanted: DesiredState | null,
  isLast = false,
): Promise<void> {
  const isHeard = ({ member, answer }: Members['nodes'][number]) =>
    members.stack.topology === 'cluster' || answer?.replication?.role !== 'primary' || member.name === current?.name;
  const losses = await members.held.follow(members.nodes.filter(isHeard), wanted?.lossAccepted ?? '', isLast);
  for (const { servers, keys, left } of losses) {
    const text = `Data is missing after this start: ${servers.join(' and ')} had ${keys} keys, and now ${left}`;
    write(members.layout.journal, { event: 'data-missing', member: null, text });
  }
}

/** Carries out what is needed now. True when anything was done. */
async function step(
  wanted: DesiredState | null,
  members: Members,
  leadership: Leadership,
  cluster: ClusterKeeper | null,
  attempts: Attempts,
): Promise<boolean> {
  const { layout, stack } = members;
  const failover = wanted?.failover?.request === leadership.answered ? undefined : wanted?.failover;
  // A running server that rewrites its file overwrites our changes there, so the file is written again before a start.
  const renewFiles = async (actions: readonly { do: string }[]) => {
    // When the stack's description has changed, the next supervisor decides.
    const isCurrent = () => isDeepStrictEqual(readState(layout.stack), stack);
    if (wanted?.freshSince !== undefined && actions.some((action) => action.do === 'start') && isCurrent())
      await attempts.one(() => prepare(layout.folder, stack));
  };
  if (cluster !== null) {
    if (failover !== undefined) await attempts.one(() => cluster.fulfil(failover, leadership));
    const actions = await cluster.decide(wanted);
    await renewFiles(actions);
    return attempts.each(actions, (action) => cluster.act(action));
  }
  if (failover !== undefined) await attempts.one(() => fulfil(failover, members, leadership));
  const decide = () => decideReplicated({ ...members.view(wanted), leader: leadership.current });
  let actions = decide();
  if (actions.some((action) => action.do === 'promote')) {
    await awaitLastWrites(members, leadership.current?.name);
    actions = decide();
  }
  await renewFiles(actions);
  return attempts.each(actions, (action) => act(action, members, leadership));
}
