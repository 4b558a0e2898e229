import { existsSync } from 'node:fs';
import { mkdir, readFile, realpath, stat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Context, Progress } from '../../common/command/context.ts';
import { errors } from '../../common/errors/errors.ts';
import { isSystemError, reason } from '../../common/errors/system-error.ts';
import { splitIntoUnits } from '../../common/files/editable-text.ts';
import { writeWhole } from '../../common/files/whole-file.ts';
import { printable } from '../../common/text/printable.ts';
import { configName, loadConfig } from '../../config/load.ts';
import type { NotifySettings } from '../../config/schema/watch-notify.ts';
import { entryText, withChannel } from '../../config/with-channel.ts';
import { homeOf, prepareHome } from '../agent/home.ts';
import { watchErrors } from '../errors.ts';
import { channelOfUrl, type NewChannel, urlServices } from '../notices/channel-of-url.ts';
import { type Channel, channelContextOf, channelsOf } from '../notices/channels.ts';
import { ownerOf } from '../store/owner.ts';
import { folderOf, type ProjectRequest } from './project.ts';
import { testChannels, testDocument } from './test-alert.ts';

interface AddChannelRequest extends ProjectRequest, Progress {
  /** Default: the one that the URL belongs to. */
  service?: string | undefined;
  /** Returns the URL of the webhook. It is called after all other checks, so that no secret is typed in vain. */
  readUrl(): Promise<string>;
}

/** `rediscue watch notify`: tests a channel, and adds it to rediscue.yaml if it works. */
export async function addChannel(request: AddChannelRequest, context: Context) {
  const { service } = request;
  if (service !== undefined && !urlServices.includes(service))
    throw errors.badValue({
      option: '--service',
      value: printable(service),
      right: `One of ${urlServices.join(', ')}.`,
    });
  const project = folderOf(request, context);
  const config = await loadConfig(project);
  const [file, entries] = [config?.file ?? configName, config?.settings.watch?.notify ?? []];
  const added = channelOfUrl(await request.readUrl(), service);
  const whole = { ...added.entry, ...(added.secret && { [added.secret.key]: added.secret.value }) };
  const others = channelsOf([...entries, whole] as NotifySettings, channelContextOf(project, context));
  const channel = others.pop() as Channel;
  const same = others.find(
    (each) => each.service === channel.service && isDeepStrictEqual(each.settings, channel.settings),
  );
  // A channel that can't be saved sends no test message.
  const save = same === undefined ? await prepare(project, file, added) : null;

  const { tests, hasPassed } = await testChannels([same ?? channel], request, context);
  const isAdded = hasPassed && save !== null;
  const secretFile = isAdded ? await save() : null;
  const document = { schema: 1, ...tests.map(testDocument)[0], isAdded, file, secretFile };
  return { document, tests, hasPassed, needsRestart: isAdded && ownerOf(homeOf(project)) !== null };
}

/** Checks that the settings can take the channel. The returned function saves it, and gives the path of its secret. */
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

/** Relative to the project's folder. Another channel's secret is never replaced. */
function freePath(project: string, service: string): string {
  const pathOf = (count: number) =>
    posix.join('.rediscue/watch/secrets', count === 1 ? service : `${service}-${count}`);
  let count = 1;
  while (existsSync(join(project, pathOf(count)))) count += 1;
  return pathOf(count);
}

/** The file keeps its encoding. */
function contentWith(bytes: Buffer, entry: Record<string, unknown>): Buffer | null {
  const { units, encode, toBytes } = splitIntoUnits(bytes);
  const [mark = ''] = /^(\uFEFF|\xEF\xBB\xBF)?/.exec(units) ?? [];
  const encoded = encode(JSON.stringify(entry));
  const changed = encoded === null ? null : withChannel(units.slice(mark.length), JSON.parse(encoded));
  return changed === null ? null : toBytes(mark + changed);
}
