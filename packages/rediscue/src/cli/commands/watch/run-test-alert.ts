import { resolve } from 'node:path';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { printable } from '../../../common/printable.ts';
import { shownOn } from '../../../common/text/layout.ts';
import { loadConfig } from '../../../config/load.ts';
import { aroundOf, type Channel, channelsOf, wakeWarnings } from '../../../watch/notices/channels.ts';
import { resolveTestAlert, sendTestAlert } from '../../../watch/notices/test-alert.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { testAlertOptions } from './options.ts';

interface Tested {
  status: 0 | 1;
  /** One for each channel: for people, and for programs. */
  lines: string[];
  channels: object[];
}

export async function runTestAlert({ options }: Call<typeof testAlertOptions>, world: World): Promise<Outcome> {
  const project = resolve(world.folder, options.project ?? '.');
  const entries = (await loadConfig(project))?.settings.watch?.notify ?? [];
  const all = channelsOf(entries, aroundOf(project, world));
  const wanted = options.channel;
  const chosen = all.filter(({ name }) => wanted === undefined || name === wanted);
  if (wanted !== undefined && chosen.length === 0)
    throw errors.badValue({
      ...{ option: '--channel', value: printable(wanted) },
      right: `The channels are ${all.map(({ name }) => name).join(', ') || 'missing in rediscue.yaml'}.`,
    });
  const { status, lines, channels } = await testChannels(chosen, world);
  if (options.json) return { status, stdout: jsonText({ schema: 1, channels }) };
  if (chosen.length === 0) return { status, stdout: 'No channel is configured. Add one: rediscue watch notify\n' };
  lines.push(...wakeWarnings(entries).map((warning) => `! ${warning}`));
  lines.push('Check that the messages arrived: some services accept what they never show.');
  return { status, stdout: shownOn(world.stdout, `${lines.join('\n')}\n`) };
}

/** Sends a test alert through each, and resolves the incidents that it opens. */
export async function testChannels(chosen: readonly Channel[], world: World): Promise<Tested> {
  const sentAt = Date.now();
  const sent = await sendTestAlert(chosen, sentAt);
  using _ = world.progress(() => 'The test alert was sent, and is resolved in a moment');
  const resolved = await resolveTestAlert(chosen, sent, sentAt, world.signal);
  const resolutionOf = (name: string) => resolved.find((each) => each.name === name)?.delivery;
  const status = sent.length > 0 && [...sent, ...resolved].every(({ delivery }) => delivery.ok) ? 0 : 1;
  const channels = sent.map(({ name, delivery }) => ({
    name,
    isAccepted: delivery.ok,
    why: delivery.ok ? null : delivery.why,
    ...(resolutionOf(name) && { isResolved: resolutionOf(name)?.ok }),
  }));
  const lines = sent.map(({ name, delivery }) => {
    const resolution = resolutionOf(name);
    if (!delivery.ok) return `✖ ${name}: ${delivery.why}`;
    if (resolution?.ok === false)
      return `✖ ${name} accepted the message, but its incident is still open: ${resolution.why}. Resolve it there.`;
    return `✔ ${name} accepted the message${resolution ? ', and its incident is resolved again' : ''}.`;
  });
  return { status, lines, channels };
}
