import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { rememberSecret } from '../../common/secrets/known-secrets.ts';
import { plural } from '../../common/text/plural.ts';
import { poll } from '../../common/time/wait.ts';
import { runErrors } from '../contract/errors.ts';
import { onlyCopyOn, refuseOnlyCopy } from '../harms/only-copy.ts';
import { hideConfig, withExposure } from '../passwords/files/hide-secrets.ts';
import { replicationPassword } from '../passwords/replication-password.ts';
import { hasPublicFile } from '../passwords/save.ts';
import { defineOperation } from '../plan/operation.ts';
import { noteStart } from '../saving/arguments.ts';
import { type SavingResult, saveForStep } from '../saving/save.ts';
import { unsavedAhead } from '../saving/warnings.ts';
import { redisCli, redisCliWithPassword } from '../servers/by-hand.ts';
import { askingPassword } from '../servers/credentials.ts';
import { writePrivately } from '../servers/private-file.ts';
import type { RunServer } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';

const Input = z.object({
  server: z.string(),
  primary: z.string(),
  /** A file with the password; null: one that is known here. */
  file: z.string().nullable(),
  /** The server writes it into its configuration file. */
  lasting: z.boolean(),
  /** The user accepts that the replica loses data that its primary lacks. */
  mayDelete: z.literal(true).exactOptional(),
});
type Input = z.infer<typeof Input>;

/** A replica tries once a second, and a primary waits 5 s for more replicas before it sends its data. */
const loginMs = 60_000;
const everyMs = 100;

/** Sets `masterauth` of a replica to a password that its primary accepts. */
export const setReplicaPasswordStep = defineOperation<typeof Input, { keys: number } | null>(
  'set-replica-password',
  Input,
  {
    describe: ({ server, primary, lasting, mayDelete }) => ({
      title: `Set masterauth of ${server} to the password that ${primary} accepts`,
      changes: [],
      effect: mayDelete ? 'destructive' : 'disruptive',
      saves: 'the old masterauth',
      undo: 'Set the old masterauth again. The copied data stays',
      commands: [
        askingPassword(redisCliWithPassword(server, '', 'CONFIG', 'SET', 'masterauth')),
        ...(lasting ? [redisCli(server, 'CONFIG', 'REWRITE')] : []),
      ],
      seconds: 7,
    }),
    loses: ({ server, primary, mayDelete = false }, way) =>
      way === 'do' ? { keys: [{ server, by: 'copying', source: primary }], isWaived: mayDelete } : { keys: 'stay' },
    isAlone: true,
    foresee: async ({ server, lasting }, tools, way) =>
      way === 'undo' && lasting ? unsavedAhead(await tools.server(server)) : [],
    save: async (input, tools) => {
      const old = await (await tools.server(input.server)).setting('masterauth');
      writePrivately(tools.folder, savedAs(input), old ?? '');
      const copy = input.mayDelete ? await onlyCopyOn(input, tools) : null;
      return copy && { keys: copy.keys };
    },
    do: async (input, tools) => {
      const { server, primary, file, lasting } = input;
      const at = await tools.server(server);
      const password = await replicationPassword(at, primary, file, tools);
      // The primary may have restarted since the plan.
      if (!input.mayDelete) await refuseOnlyCopy(input, tools);
      await noteStart(at, tools.folder);
      await at.call('CONFIG', 'SET', 'masterauth', password);
      const { text, ...saved } = lasting ? await savePassword(at, tools) : { text: '' };
      const link = await linkOf(input, tools);
      if (link === 'down')
        return { text: '', failure: `${server} still has no link to ${primary}. See its log`, ...saved };
      return { text: `it ${link === 'up' ? 'is in sync' : 'is copying the data now'}${text}`, ...saved };
    },
    check: async () => null,
    ownServers: ({ server }) => [server],
    undo: async (input, tools, replaced) => {
      const at = await tools.server(input.server);
      const old = readFileSync(join(tools.folder, savedAs(input)), 'utf8');
      rememberSecret(old);
      const now = await at.setting('masterauth');
      if (now !== old && now !== (await replicationPassword(at, input.primary, input.file, tools)))
        throw runErrors.notPossible({ why: `somebody has changed masterauth of ${at.name} since`, instead: null });
      await noteStart(at, tools.folder);
      await at.call('CONFIG', 'SET', 'masterauth', old);
      const { text, ...saved } = input.lasting
        ? await saveForStep(at, ['masterauth'], tools.folder, await hasPublicFile(at, tools))
        : { text: '' };
      const isGone = replaced !== null && (await onlyCopyOn(input, tools).catch(() => null))?.keys !== replaced.keys;
      const failure = isGone ? `the ${plural(replaced.keys, 'key')} that ${at.name} had are not back` : null;
      return { text: `it has the old masterauth again${text}`, ...saved, failure };
    },
  },
);

async function savePassword(at: RunServer, tools: Tools): Promise<SavingResult> {
  const isPublic = await hasPublicFile(at, tools);
  const exposure = isPublic ? null : await hideConfig(at, tools);
  return withExposure(await saveForStep(at, ['masterauth'], tools.folder, isPublic), exposure);
}

const savedAs = ({ server }: Input): string => `masterauth-${encodeURIComponent(server)}`;

/** Waits until the link is up. A large copy may take longer than that. */
async function linkOf({ server }: Input, tools: Tools): Promise<'up' | 'copying' | 'down'> {
  tools.progress(`Waiting for ${server} to copy the data`);
  const read = async () => (await tools.server(server)).info();
  const isUp = (info: ReadonlyMap<string, string>) => info.get('master_link_status') === 'up';
  const info = await poll(read, isUp, loginMs, { signal: tools.signal, everyMs });
  if (isUp(info)) return 'up';
  return info.get('master_sync_in_progress') === '1' ? 'copying' : 'down';
}
