import { addressText } from '../../../common/network/address.ts';
import { runningContainer } from '../../../diagnose/judge/causes/live/containers.ts';
import { isOnThisMachine } from '../../../diagnose/judge/causes/live/topology.ts';
import { formerPlace } from '../../../diagnose/judge/causes/persistence/own-folder.ts';
import { attackTraces } from '../../../diagnose/judge/causes/security/attack-signs.ts';
import { ownPlace } from '../../../diagnose/judge/causes/security/save-place.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { callServer } from '../../operations/call-server.ts';
import { deleteKeysStep } from '../../operations/delete-keys.ts';
import { saveData } from '../../operations/save-data.ts';
import { setConfig } from '../../operations/set-config.ts';
import type { Operation } from '../../plan/operation.ts';
import type { Situation } from '../../plan/runbook.ts';

interface Removal {
  /** Before any other step saves the server's settings. */
  first: Operation[];
  operations: Operation[];
  /** They replace the files in its own folder, so the evidence has to have those. */
  saves: Operation[];
  /** Traces that only a person can remove. */
  notes: string[];
}

/** Removes what known attacks leave on a server, so that it does no more harm. The evidence has a copy. */
export async function withoutTraces(at: EndpointView, { tools }: Situation): Promise<Removal> {
  const { modules, source, ...planted } = attackTraces(at);
  const former = formerPlace(at);
  const changed = (name: string, own?: string) => (own && own !== at.config(name) && at.config(name)) || null;
  const folder = planted.folder ?? changed('dir', former?.folder);
  const snapshot = planted.snapshot ?? changed('dbfilename', former?.snapshot);
  const server = at.subject;
  const operations: Operation[] = [];
  const notes: string[] = [];
  if (source !== null)
    operations.push(
      callServer({
        server,
        title: `Stop copying data from ${addressText(source)} to ${server}`,
        command: ['REPLICAOF', 'NO', 'ONE'],
        until: { command: ['INFO', 'replication'], lacks: 'role:slave' },
        // It would replace all data with that of the other server.
        undo: null,
        effect: 'disruptive',
      }),
    );
  for (const { name } of modules)
    operations.push(
      callServer({
        server,
        title: `Unload the module ${name} of ${server}`,
        command: ['MODULE', 'UNLOAD', name],
        until: { command: ['MODULE', 'LIST'], lacks: name },
        undo: null,
        effect: 'disruptive',
      }),
    );
  const own = ownPlace(at);
  const settings = [
    ...(folder === null ? [] : [{ name: 'dir', from: folder, to: own.folder }]),
    ...(snapshot === null ? [] : [{ name: 'dbfilename', from: snapshot, to: own.snapshot }]),
  ];
  const changes = settings.flatMap(({ to, ...setting }) => (to === null ? [] : [{ ...setting, to }]));
  const may = await (await tools.server(server)).setting('enable-protected-configs');
  const isAllowed = may === null || may === 'yes' || (may === 'local' && isOnThisMachine(at) && former === null);
  const start = runningContainer(at)?.startPlace;
  const lasting = start?.folder !== own.folder || start.snapshot !== own.snapshot;
  const first: Operation[] = [];
  const title = 'Save data in its own folder again';
  if (changes.length === settings.length && settings.length > 0 && isAllowed)
    first.push(setConfig({ server, settings: changes, title, lasting, isFinal: true }));
  else if (former !== null)
    notes.push(
      `${server} still saves where an attacker wanted it. Don't restart it before you follow: rediscue diagnose -v`,
    );
  else if (settings.length > 0)
    notes.push(
      `Set ${settings.map(({ name }) => name).join(' and ')} of ${server} in its configuration file, and restart it: ` +
        'it saves its data where an attacker wanted it.',
    );
  // After a failed save it refuses writes, and a rewrite may have taken its append-only file along.
  const stale = [
    ...(at.info('rdb_last_bgsave_status') === 'err' ? (['snapshot'] as const) : []),
    ...(at.info('aof_enabled') === '1' && folder !== null ? (['log'] as const) : []),
  ];
  const runId = at.info('run_id') ?? null;
  const saves = former && first.length > 0 ? stale.map((what) => saveData({ server, what, seconds: 5, runId })) : [];
  return { first, operations, saves, notes };
}

/** Deletes the keys that known attacks leave. Replicas have the same ones. */
export const withoutAttackKeys = (servers: readonly EndpointView[], { target }: Situation): Operation[] =>
  [...new Set(servers.flatMap((at) => attackTraces(at).keys.map(({ key }) => key)))].map((key, index) =>
    deleteKeysStep({
      pattern: key.replace(/[\\*?[\]]/g, '\\$&'),
      database: target.fact.database ?? 0,
      keys: 1,
      bytes: 0,
      copy: { file: `attack-keys-${index + 1}.resp`, in: 'run' },
      areHarmful: true,
    }),
  );
