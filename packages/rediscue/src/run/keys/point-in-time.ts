import { planReplay, rebuild, usualNames } from '../../data/archive/restore.ts';
import { listBackups } from '../../data/backup/catalogue/index.ts';
import type { KeptBackup } from '../../data/backup/format/manifest.ts';
import { withProgramOrImage } from '../../data/backup/scratch/any-program.ts';
import type { Tools } from '../servers/tools.ts';
import { type BackupSource, openBackup } from './backup-source.ts';

type Opened = Awaited<ReturnType<typeof openBackup>>;

/** The latest of the backups from which the archive leads to a time. Throws where none does. */
export async function routeTo(
  { at, occurrence }: { at: string; occurrence?: number | undefined },
  source: BackupSource,
  tools: Pick<Tools, 'environment' | 'signal'>,
  isMeant: (backup: KeptBackup) => boolean = ({ manifest }) => manifest.id === source.id,
) {
  const { signal } = tools;
  const opened = await openBackup(source, { ...tools, folder: '' });
  const { backups } = await listBackups(opened.readable.store, signal);
  const point = { at: new Date(at), ...(occurrence !== undefined && { occurrence }) };
  const route = await planReplay(opened.readable, backups.filter(isMeant), point, signal);
  return { opened, route };
}

/** A backup as it is restored. The data of a point in time is made now, and goes when this is disposed of. */
export async function openData(source: BackupSource, tools: Tools): Promise<Opened & AsyncDisposable> {
  if (source.point === null)
    return { ...(await openBackup(source, tools)), [Symbol.asyncDispose]: async () => undefined };
  const { at, program, image = null, scratch } = source.point;
  const { opened, route } = await routeTo(source.point, source, tools);
  const onStep = (step: string) => tools.progress(`Making the data of ${at}: ${step}`);
  const { readable } = opened;
  const { signal } = tools;
  const usualName = usualNames(null, tools.target, signal);
  const load = (each: string) => rebuild({ readable, ...route, program: each, scratch, usualName, onStep, signal });
  return { ...opened, ...(await withProgramOrImage(program, async () => image, load)) };
}
