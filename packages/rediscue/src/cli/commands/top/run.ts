import { durationOf } from '../../../common/duration-option.ts';
import { jsonText } from '../../../common/json-text.ts';
import { kubernetesOf } from '../../../diagnose/cluster-request.ts';
import { top } from '../../../diagnose/top.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { showLive } from './live.ts';
import type { Order, options as topOptions } from './options.ts';
import { sortedLines, topText } from './text.ts';

export async function runTop({ arguments: [text], options }: Call<typeof topOptions>, world: World): Promise<Outcome> {
  const windowMs = durationOf('--window', options.window, 500, 600_000);
  const kubernetes = kubernetesOf(options, undefined, world);
  const order = options.sort as Order;
  const target = await oneTarget(text, world);
  const request = { target, windowMs, sample: !options['no-sample'], environment: world.environment, kubernetes };
  const isLive = world.stdout.isTerminal && world.environment.TERM !== 'dumb' && !options.once && !options.json;
  if (isLive) return showLive(request, order, world);
  using _ = world.progress(() => `Measuring for ${options.window}`);
  const document = await top(request, world.signal);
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
