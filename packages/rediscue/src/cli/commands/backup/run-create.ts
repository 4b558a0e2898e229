import { bytes, parseBytes } from '../../../common/bytes.ts';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { printable } from '../../../common/printable.ts';
import { quoted } from '../../../common/quoted.ts';
import { milliseconds, plural } from '../../../common/text/layout.ts';
import { recordFailure } from '../../../data/backup/condition.ts';
import { createBackup } from '../../../data/backup/create/index.ts';
import { findFullerBackup } from '../../../data/backup/emptied.ts';
import { createEncryption } from '../../../data/backup/encryption/index.ts';
import { explainInterruption } from '../../../data/backup/explain-interruption.ts';
import { shortId } from '../../../data/backup/identity.ts';
import type { Manifest } from '../../../data/backup/manifest.ts';
import { findSources } from '../../../data/backup/sources/find.ts';
import { assertNoneLost } from '../../../data/backup/sources/own-snapshot.ts';
import { isUnknownServer } from '../../../data/backup/unknown-server.ts';
import { total } from '../../../data/backup/total.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { sentences } from '../../sentences.ts';
import { chosenStore } from './chosen-store.ts';
import { fullerDocument, fullerLines } from './fuller.ts';
import { hideNewStore } from './hide-new-store.ts';
import { newerLines } from './newer-data.ts';
import type { createOptions } from './options.ts';
import { letServerGoFirst } from './server-first.ts';

/** A server gives up a replica that takes nothing for a minute, and what we take comes in pieces of two mebibytes. */
const leastRate = 64_000;

export async function runCreate(
  { arguments: [text], options }: Call<typeof createOptions>,
  world: World,
): Promise<Outcome> {
  const maxPerSecond = rateOf(options['max-rate']);
  const target = await oneTarget(text, world);
  const store = await chosenStore(options.store, world);
  const hide = hideNewStore(store, world);
  const encrypt = await createEncryption({ recipients: options.recipient, passphraseFile: options['passphrase-file'] });
  const started = performance.now();
  let seen = { bytes: 0, expectedBytes: null as number | null };
  using _ = world.progress(() => `Backing up ${target.fact.name}: ${transfer(seen, performance.now() - started)}`);
  const onProgress = (progress: typeof seen) => {
    seen = progress;
  };
  const { signal } = world;
  const create = async () => {
    const groups = await findSources(target, signal);
    await assertNoneLost(target, groups, signal);
    const { incident } = options;
    letServerGoFirst(groups);
    return createBackup({ target, groups, store, encrypt, incident, maxPerSecond, onProgress, signal });
  };
  const manifest = await explainInterruption(signal, 'no backup was saved', () =>
    create().catch(async (error: unknown) => {
      if (!(await isUnknownServer(target, store, signal).catch(() => false))) await recordFailure(store, error, signal);
      throw error;
    }),
  );
  await hide();
  // The backup is there, whether or not others can be read.
  const fuller = options.incident ? null : await findFullerBackup(store, manifest, signal).catch(() => null);
  if (options.json)
    return {
      status: 0,
      stdout: jsonText({ ...documentOf(manifest), fullerBackup: fullerDocument(fuller) }),
    };
  const { keys, stored } = total(manifest);
  const from = manifest.shards.map((shard) => `${shard.source.role} ${shard.source.server}`).join(', ');
  const lines = [
    `Saved backup ${manifest.id}`,
    `${plural(keys, 'key')} from ${from}, saved as ${bytes(stored)} in ${store.address} ` +
      `(${milliseconds(manifest.durationMs)})`,
    ...newerLines(manifest),
    ...fullerLines(manifest, fuller),
    ...manifest.notSaved.map(({ what, why }) => `Not saved: ${what} (${why})`),
    `Check that it can be restored: rediscue backup verify ${[shortId(manifest.id), ...whereAndKey(options)].join(' ')}`,
    '',
  ];
  return { status: 0, stdout: sentences(lines.join('\n'), world.stdout) };
}

/** Options that a later command needs as well. */
function whereAndKey({
  store,
  recipient,
  'passphrase-file': passphrase,
}: Call<typeof createOptions>['options']): string[] {
  return [
    ...(store === undefined ? [] : ['--store', quoted(store)]),
    ...(passphrase === undefined ? [] : ['--passphrase-file', quoted(passphrase)]),
    ...(recipient.length === 0 ? [] : ['--identity', 'FILE']),
  ];
}

/** Throws `cli/bad-value`. */
function rateOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const rate = parseBytes(text);
  if (rate === null || rate < leastRate)
    throw errors.badValue({
      option: '--max-rate',
      value: printable(text),
      right: 'Use a size such as 50MiB, and at least 64KiB.',
    });
  return rate;
}

/** What the contract promises, and each part of a cluster. */
function documentOf(manifest: Manifest) {
  const { keys, stored, source } = total(manifest);
  const [first] = manifest.shards;
  return {
    schema: 1,
    id: manifest.id,
    bytes: stored,
    sourceBytes: source,
    keys,
    sha256: first?.sha256,
    server: manifest.server,
    replicationId: first?.replicationId,
    offset: first?.offset,
    durationMs: manifest.durationMs,
    shards: manifest.shards,
    notSaved: manifest.notSaved,
  };
}

/** Bytes so far, their rate, and the time that is left where the whole is known. */
function transfer(
  { bytes: done, expectedBytes }: { bytes: number; expectedBytes: number | null },
  elapsedMs: number,
): string {
  if (done === 0) return 'waiting for the snapshot';
  const perMs = done / elapsedMs;
  const rate = `${bytes(Math.round(perMs * 1000))}/s`;
  if (expectedBytes === null) return `${bytes(done)}, ${rate}`;
  return (
    `${bytes(done)} of ${bytes(expectedBytes)}, ${rate}, ` +
    `${milliseconds(Math.max(0, expectedBytes - done) / perMs)} left`
  );
}
