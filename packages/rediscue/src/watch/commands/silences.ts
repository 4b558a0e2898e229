import type { Context } from '../../common/context.ts';
import { RediscueError } from '../../common/errors.ts';
import { ownName } from '../../common/own-name.ts';
import { printable } from '../../common/printable.ts';
import { clean } from '../../common/text/layout.ts';
import { homeOf, prepareHome } from '../agent/home.ts';
import { endSilence, makeSilence, readSilences } from '../silences/files.ts';
import { checkedMatching, type History } from '../silences/names.ts';
import { storeErrors } from '../store/errors.ts';
import { readStore } from '../store/index.ts';
import { silenceErrors } from './errors.ts';
import { folderOf, homeIn, notWritable, type ProjectRequest } from './project.ts';

interface SilenceRequest extends ProjectRequest {
  /** Without any, nothing is silenced. */
  matching: Parameters<typeof checkedMatching>[0];
  lastsMs: number;
  reason?: string | undefined;
}

/** The current silences. */
export interface SilencesDocument {
  schema: 1;
  silences: Awaited<ReturnType<typeof readSilences>>;
}

/** `rediscue silence` */
export async function silenceAlerts(request: SilenceRequest, context: Context): Promise<SilencesDocument> {
  const { matching, lastsMs, reason } = request;
  const project = folderOf(request, context);
  const home = homeOf(project);
  if (Object.keys(matching).length > 0) {
    const checked = checkedMatching(matching, await historyIn(home));
    await prepareHome(project).catch(notWritable(home));
    await makeSilence(home, {
      ...checked,
      until: new Date(Date.now() + lastsMs).toISOString(),
      by: ownName(context),
      ...(reason && { reason: clean(reason).slice(0, 500) }),
    }).catch(notWritable(home));
  }
  return { schema: 1, silences: await readSilences(home, Date.now()) };
}

/** `rediscue silence end`. Without an ID, it ends all. */
export async function endSilences(
  request: ProjectRequest & { id?: string | undefined },
  context: Context,
): Promise<SilencesDocument> {
  const { id } = request;
  const home = homeIn(request, context);
  const ended = (await readSilences(home, Date.now())).filter((silence) => id === undefined || silence.id === id);
  if (id !== undefined && ended.length === 0) throw silenceErrors.unknown({ id: printable(id) });
  for (const silence of ended) await endSilence(home, silence.id);
  return { schema: 1, silences: await readSilences(home, Date.now()) };
}

async function historyIn(home: string): Promise<History> {
  const store = await readStore(home).catch((error: unknown) => {
    if (error instanceof RediscueError && error.code === storeErrors.missing({ folder: home }).code) return null;
    throw error;
  });
  try {
    return { entries: store?.entries() ?? [], incidents: store?.incidents() ?? [] };
  } finally {
    store?.close();
  }
}
