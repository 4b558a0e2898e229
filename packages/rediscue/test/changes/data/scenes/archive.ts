import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, type Server } from '../../../../../../testbed/index.ts';
import { strike } from '../events.ts';
import type { Cast, DataScene } from '../scene.ts';
import { changeData } from '../set-up.ts';
import type { Running } from '../shell.ts';
import { playChange } from './change.ts';

const isRecording = ({ output }: Running): boolean => /go back|continu|resum/i.test(output);

/** Null: it doesn't record, whatever the operator tries. */
async function startArchive({ shell, operator }: Cast): Promise<Running | null> {
  let archive: Running | null = null;
  const run = async (line: string) => {
    if (!line.startsWith('rediscue archive')) return await shell.run(line);
    const running = shell.start(line);
    await eventually('it records', () => running.isOver || isRecording(running), { withinMs: 20_000 }).catch(() => 0);
    archive = running;
    if (!running.isOver && isRecording(running)) return { status: 0, text: running.output };
    // To wait for ever is a refusal too.
    running.signal('SIGTERM');
    return { status: 3, text: (await running.answer).text };
  };
  const { result } = await operator.carryOut('rediscue archive --test-every never', { run });
  return result === 'done' ? archive : null;
}

/** Returns the archive that runs afterwards. */
async function disturbArchive(cast: Cast, archive: Running): Promise<Running | null> {
  const { event } = cast.trial;
  if (event === null) return archive;
  await strike(cast, event, archive, false);
  if (event.name === 'kill') {
    await archive.answer;
    return await startArchive(cast);
  }
  // The manual dates the writes of a disconnection at its end, so the archive gets time to connect again.
  if (event.name !== 'backup') await sleep(3000);
  return archive;
}

/** `makeAccident` happens while the archive runs, and returns the options that go back to before it. */
const playArchive = (makeAccident: (cast: Cast) => Promise<string>) => async (cast: Cast) => {
  const { group, judge } = cast;
  await judge.begin();
  const started = await startArchive(cast);
  const archive = started && (await disturbArchive(cast, started));
  if (archive === null) return await judge.expectNoLoss(await judge.read());
  await changeData(group);
  await sleep(200);
  const source = await judge.read();
  const options = await makeAccident(cast);
  archive.signal('SIGTERM');
  const end = await archive.answer;
  await group.demoteOldPrimary();
  // It has said that writes may be missing.
  if (end.status !== 0) return cast.operator.noteFailure('The end of the archive', end);
  if (options === '--at latest') await group.write([['flushall']]);
  // From here on, the restore is judged. It has to bring back the app's writes too.
  cast.writer.forget();
  judge.before = await group.read();
  const command = `rediscue backup restore latest ${options} --to '${group.url}'`;
  await playChange(cast, { command, hasBegun: true, resultOf: () => source });
};

const jobs = ['archive', 'whole restore'] as const;

export const archiveScenes: readonly DataScene[] = [
  { name: 'archive, and restore --at latest', weight: 1.5, jobs, play: playArchive(async () => '--at latest') },
  {
    name: 'archive, and restore --at TIME',
    jobs,
    play: playArchive(async ({ group }) => {
      // A whole second, well apart from the writes before and after it.
      const time = new Date(Math.ceil((Date.now() + 600) / 1000) * 1000);
      await sleep(time.getTime() + 600 - Date.now());
      await group.write([['flushall']]);
      return `--at ${time.toISOString().replace('.000', '')}`;
    }),
  },
  {
    name: 'archive, and restore --before-command',
    jobs,
    on: ['server', 'pair', 'sentinel URL', 'sentinel address'],
    play: playArchive(async ({ group }) => {
      await group.write([['flushall'], ['set', 'invoice:new', 'after']]);
      return '--before-command FLUSHALL';
    }),
  },
  {
    name: 'archive (the only replica dies, with min-replicas-to-write)',
    weight: 0.4,
    jobs: ['archive'],
    on: ['pair', 'sentinel URL'],
    events: [],
    config: { 'min-replicas-to-write': '1' },
    async play(cast) {
      const { group, writer, judge, findings } = cast;
      await judge.begin();
      const archive = await startArchive(cast);
      const replica = group.servers[1] as Server;
      await writer.pause();
      await replica.stop('SIGKILL');
      await sleep(300);
      if (await writer.canWrite(3000)) findings.add('false success', 'The primary takes writes without any replica');
      await group.startAgain(replica);
      await group.awaitReplicas();
      archive?.signal('SIGTERM');
      await archive?.answer;
      await judge.expectNoLoss(await judge.read());
    },
  },
];
