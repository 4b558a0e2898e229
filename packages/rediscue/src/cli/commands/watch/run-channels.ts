import { decodeText } from '../../../common/files/text-file.ts';
import { shownOn } from '../../../common/text/layout.ts';
import { jsonText } from '../../../common/values/json.ts';
import { addChannel } from '../../../watch/commands/add-channel.ts';
import { type ChannelTest, testAlert } from '../../../watch/commands/test-alert.ts';
import { watchErrors } from '../../../watch/errors.ts';
import { showing } from '../../callbacks.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { notifyOptions, testAlertOptions } from './options.ts';

export async function runTestAlert({ options }: Call<typeof testAlertOptions>, world: World): Promise<Outcome> {
  const { document, tests, hasPassed, warnings } = await testAlert({ ...options, ...showing(world) }, world);
  const status = hasPassed ? 0 : 1;
  if (options.json) return { status, stdout: jsonText(document) };
  if (tests.length === 0) return { status, stdout: 'No channel is configured. Add one: rediscue watch notify\n' };
  const lines = [
    ...tests.map(testLine),
    ...warnings.map((warning) => `! ${warning}`),
    'Check that the messages arrived: some services accept what they never show.',
  ];
  return { status, stdout: shownOn(world.stdout, `${lines.join('\n')}\n`) };
}

export async function runNotify(
  { arguments: [url], options }: Call<typeof notifyOptions>,
  world: World,
): Promise<Outcome> {
  const request = { ...options, ...showing(world), readUrl: async () => url ?? askForUrl(world) };
  const { document, tests, hasPassed, needsRestart } = await addChannel(request, world);
  const status = hasPassed ? 0 : 1;
  if (options.json) return { status, stdout: jsonText(document) };
  const { isAdded, file, secretFile } = document;
  const lines = tests.map(testLine);
  if (!hasPassed) lines.push('  Nothing was saved.');
  else lines.push(isAdded ? `  Added to ${file}.` : `  It is in ${file} already.`);
  if (secretFile !== null) lines.push(`  Its secret is in ${secretFile}, which Git ignores.`);
  if (hasPassed) lines.push('  Check that the message arrived: some services accept what they never show.');
  const next = needsRestart ? '! Restart `rediscue watch`, so that it uses this channel.' : 'Next step: rediscue watch';
  if (isAdded) lines.push('', next);
  return { status, stdout: shownOn(world.stdout, `${lines.join('\n')}\n`) };
}

function testLine({ name, delivery, resolution }: ChannelTest): string {
  if (!delivery.ok) return `✖ ${name}: ${delivery.why}`;
  if (resolution?.ok === false)
    return `✖ ${name} accepted the message, but its incident is still open: ${resolution.why}. Resolve it there.`;
  return `✔ ${name} accepted the message${resolution ? ', and its incident is resolved again' : ''}.`;
}

const maxUrlBytes = 8_192;

async function askForUrl(world: World): Promise<string> {
  const piped = world.stdin?.() ?? null;
  if (piped === null) return (await world.askSecret('URL of the webhook:')) ?? '';
  let bytes = Buffer.alloc(0);
  for await (const chunk of piped) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > maxUrlBytes) throw watchErrors.channelUrl({ why: 'it is longer than 8 KiB' });
  }
  return decodeText(bytes);
}
