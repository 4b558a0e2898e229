import { existsSync } from 'node:fs';
import { mkdir, readFile, realpath, stat } from 'node:fs/promises';
import { join, posix, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { printable } from '../../../common/printable.ts';
import { isSystemError, reason } from '../../../common/system-error.ts';
import { shownOn } from '../../../common/text/layout.ts';
import { decodeText, unitsOf } from '../../../common/text-file.ts';
import { writeWhole } from '../../../common/whole-file.ts';
import { configName, loadConfig } from '../../../config/load.ts';
import type { NotifySettings } from '../../../config/schema/watch-notify.ts';
import { entryText, withChannel } from '../../../config/with-channel.ts';
import { homeOf, prepareHome } from '../../../watch/agent/home.ts';
import { watchErrors } from '../../../watch/errors.ts';
import { channelOfUrl, type NewChannel, urlServices } from '../../../watch/notices/channel-of-url.ts';
import { aroundOf, type Channel, channelsOf } from '../../../watch/notices/channels.ts';
import { ownerOf } from '../../../watch/store/owner.ts';
import type { Call, Outcome, World } from '../../command.ts';
import type { notifyOptions } from './options.ts';
import { testChannels } from './run-test-alert.ts';

const longestUrl = 8_192;

export async function runNotify(call: Call<typeof notifyOptions>, world: World): Promise<Outcome> {
  const { service, json, project: folder = '.' } = call.options;
  if (service !== undefined && !urlServices.includes(service))
    throw errors.badValue({
      option: '--service',
      value: printable(service),
      right: `One of ${urlServices.join(', ')}.`,
    });
  const project = resolve(world.folder, folder);
  const config = await loadConfig(project);
  const [file, entries] = [config?.file ?? configName, config?.settings.watch?.notify ?? []];
  const added = channelOfUrl(call.arguments[0] ?? (await askForUrl(world)), service);
  const whole = { ...added.entry, ...(added.secret && { [added.secret.key]: added.secret.value }) };
  const others = channelsOf([...entries, whole] as NotifySettings, aroundOf(project, world));
  const channel = others.pop() as Channel;
  const same = others.find(
    (each) => each.service === channel.service && isDeepStrictEqual(each.settings, channel.settings),
  );
  // Nobody gets a test message from a channel that can't be saved.
  const save = same === undefined ? await prepare(project, file, added) : null;

  const { status, lines, channels } = await testChannels([same ?? channel], world);
  const secretFile = status === 0 && save !== null ? await save() : null;
  const isAdded = status === 0 && save !== null;
  if (json) return { status, stdout: jsonText({ schema: 1, ...channels[0], isAdded, file, secretFile }) };
  if (status !== 0) lines.push('  Nothing was saved.');
  else if (!isAdded) lines.push(`  It is in ${file} already.`);
  else
    lines.push(`  Added to ${file}.`, ...(secretFile ? [`  Its secret is in ${secretFile}, which Git ignores.`] : []));
  if (status === 0) lines.push('  Check that the message arrived: some services accept what they never show.');
  if (isAdded) {
    const isRunning = ownerOf(homeOf(project)) !== null;
    lines.push(
      '',
      isRunning ? '! Restart `rediscue watch`, so that it uses this channel.' : 'Next step: rediscue watch',
    );
  }
  return { status, stdout: shownOn(world.stdout, `${lines.join('\n')}\n`) };
}

async function askForUrl(world: World): Promise<string> {
  const piped = world.stdin?.() ?? null;
  if (piped === null) return (await world.askSecret('URL of the webhook:')) ?? '';
  let bytes = Buffer.alloc(0);
  for await (const chunk of piped) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > longestUrl) throw watchErrors.channelUrl({ why: 'it is longer than 8 KiB' });
  }
  return decodeText(bytes).text;
}

/** Checks that the settings can take the channel. What it returns saves it, and gives the path of its secret. */
async function prepare(
  project: string,
  file: string,
  { entry, secret }: NewChannel,
): Promise<() => Promise<string | null>> {
  const notWritten = (error: unknown): never => {
    throw isSystemError(error) ? errors.notWritten({ file, why: reason(error) }, { cause: error }) : error;
  };
  const secretFile = secret && freePath(project, entry.service);
  const saved = { ...entry, ...(secret && { [`${secret.key}File`]: secretFile }) };
  // A link keeps pointing where it points.
  const path = await realpath(join(project, file)).catch(() => join(project, file));
  const changed = async () => {
    const content = contentWith(existsSync(path) ? await readFile(path) : Buffer.alloc(0), saved);
    if (content === null) throw watchErrors.channelNotAdded({ file, entry: entryText(entry) });
    return content;
  };
  await changed().catch(notWritten);
  const save = async () => {
    if (secret !== null && secretFile !== null) {
      // Root may add a channel for the agent of another user.
      const { uid, gid } = await stat(await prepareHome(project));
      await mkdir(join(homeOf(project), 'secrets'), { recursive: true, mode: 0o755 });
      await writeWhole(join(project, secretFile), `${secret.value}\n`, { uid, gid, mode: 0o600 });
    }
    const like = existsSync(path) ? await stat(path) : { ...(await stat(project)), mode: 0o644 };
    await writeWhole(path, await changed(), like);
    return secretFile;
  };
  return () => save().catch(notWritten);
}

/** From the project's folder. Another channel's secret is never replaced. */
function freePath(project: string, service: string): string {
  const pathOf = (count: number) =>
    posix.join('.rediscue/watch/secrets', count === 1 ? service : `${service}-${count}`);
  let count = 1;
  while (existsSync(join(project, pathOf(count)))) count += 1;
  return pathOf(count);
}

/** The file keeps its encoding. */
function contentWith(bytes: Buffer, entry: Record<string, unknown>): Buffer | null {
  const { units, encode, toBytes } = unitsOf(bytes, decodeText(bytes).encoding);
  const [mark = ''] = /^(\uFEFF|\xEF\xBB\xBF)?/.exec(units) ?? [];
  const encoded = encode(JSON.stringify(entry));
  const changed = encoded === null ? null : withChannel(units.slice(mark.length), JSON.parse(encoded));
  return changed === null ? null : toBytes(mark + changed);
}
