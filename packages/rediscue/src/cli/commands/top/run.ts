import { jsonText } from '../../../common/values/json.ts';
import { top } from '../../../run/diagnose/top.ts';
import { readHistory } from '../../callbacks.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { showLive } from './live.ts';
import type { Order, options as topOptions } from './options.ts';
import { sortedLines, topText } from './text.ts';

export async function runTop(
  { arguments: [target], options }: Call<typeof topOptions>,
  world: World,
): Promise<Outcome> {
  const { window, context, namespace } = options;
  const request = {
    target,
    window,
    context,
    namespace,
    sample: !options['no-sample'],
    progress: world.progress,
    readHistory,
  };
  const order = options.sort as Order;
  const isLive = world.stdout.isTerminal && world.environment.TERM !== 'dumb' && !options.once && !options.json;
  if (isLive) return showLive(request, order, world);
  const document = await top(request, world);
  const isUnmeasured = document.servers.some(
    ({ traffic, role }) => role !== 'replica' && !traffic?.commands && !traffic?.sample,
  );
  const withoutFindings = isUnmeasured ? 3 : 0;
  return {
    status: document.findings.length > 0 ? 1 : withoutFindings,
    stdout: options.json
      ? jsonText({ ...document, lines: sortedLines(document, order) })
      : `${topText(document, { order }, world.stdout).join('\n')}\n`,
  };
}
