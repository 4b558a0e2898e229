import { z } from 'zod';
import { minuteMs } from '../../../common/time/duration.ts';
import { readTime } from '../../../common/time/written-time.ts';
import { aboutNamed } from '../../printer.ts';
import { mcpErrors } from '../errors.ts';
import { defineTool, type Use } from '../tool.ts';
import { data, evidence, more } from './parts.ts';

const shownLines = 10;
/** Where commands are billed, a window is this long. */
const maxWindowMs = 16 * minuteMs;

export default defineTool({
  name: 'traffic',
  what: 'Which commands and clients keep Redis busy, and its queues.',
  input: z.strictObject({
    at: z.string().max(100).optional().describe('a past time that `watch` recorded'),
    target: z.string().max(500).optional(),
  }),
  output: z.object({ data, evidence, more }),
  run: async ({ at, target }, use) => {
    if (at !== undefined) return recorded(at, use);
    const named = target === undefined ? undefined : await use.targetNamed(target);
    const { top } = await import('../../../run/diagnose/top.ts');
    // MONITOR shows values and slows the server, so only a person may start it.
    const measure = () => top({ target: named, window: '3s', sample: false }, use.context);
    const { id, document } = use.kept(await aboutNamed(named, use.context.environment, measure));
    const { servers, lines, ...others } = document;
    const busiest = lines.slice(0, shownLines).map(({ command, keys, client, calls, micros, bytesOut, estimated }) => ({
      command,
      keys,
      client: client?.label ?? null,
      calls: Math.round(calls),
      micros: micros && Math.round(micros),
      bytesOut: bytesOut && Math.round(bytesOut),
      estimated,
    }));
    const queues = servers.flatMap((server) => server.queues?.queues ?? []).slice(0, shownLines);
    return { evidence: id, data: { ...others, lines: busiest, queues } };
  },
});

/** The top lines of each watched server at that time. Throws `watch/no-data`. */
async function recorded(text: string, { project, keep }: Use): Promise<{ evidence: string; data: unknown }> {
  const time = readTime(text, new Date());
  if ('right' in time) throw mcpErrors.badTime({ right: time.right });
  const at = time.at.getTime();
  const [{ homeOf }, { readStore }] = await Promise.all([
    import('../../../watch/agent/home.ts'),
    import('../../../watch/store/index.ts'),
  ]);
  const store = await readStore(homeOf(project));
  using _ = { [Symbol.dispose]: () => store.close() };
  const iso = (ms: number) => new Date(ms).toISOString();
  const windows = store
    .traffic({ from: at, to: at + maxWindowMs })
    .filter(({ from }) => from <= at)
    .sort((a, b) => (b.micros ?? 0) - (a.micros ?? 0))
    .map(({ instance, from, until, lines }) => ({
      server: instance,
      from: iso(from),
      until: iso(until),
      lines:
        lines?.slice(0, shownLines).map(({ onset, ...line }) => ({
          ...line,
          ...(onset && { [`${onset.kind}Since`]: iso(onset.at) }),
        })) ?? null,
    }));
  return {
    evidence: keep({ windows }),
    data: windows.length > 0 ? { windows } : '`rediscue watch` has recorded no traffic at that time.',
  };
}
