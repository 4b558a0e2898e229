import { addressText } from '../../common/network/address.ts';
import { plural } from '../../common/text/plural.ts';
import { printable } from '../../common/text/printable.ts';
import { canRewrite } from '../../diagnose/judge/causes/fixes/server.ts';
import { endpointAt, sourceOf } from '../../diagnose/judge/causes/live/topology.ts';
import { keysIn } from '../../diagnose/judge/causes/replication/only-copy.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { runErrors } from '../contract/errors.ts';
import { refuseOnlyCopy } from '../harms/only-copy.ts';
import { setReplicaPasswordStep } from '../operations/set-replica-password.ts';
import { replicationPassword } from '../passwords/replication-password.ts';
import { dataServers } from '../plan/data-servers.ts';
import { defineRunbook, type Plan, type Situation } from '../plan/runbook.ts';
import { lastingOf } from '../saving/lasting.ts';
import { secretIn } from './steps/passwords.ts';

export const setReplicaPassword = defineRunbook({
  name: 'set-replica-password',
  what: 'Let a replica log in to its primary again',
  fits: ['auth/replica-credentials-missing'],
  minutes: 1,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-26',
  parameters: {
    server: { what: 'The replica. Default: all that have no link.', example: '10.0.0.8:6379', isServer: true },
    file: {
      what: 'A file with the password. Default: a known one that the primary accepts.',
      example: 'redis-password.txt',
    },
    'accept-data-loss': { what: 'yes: also if the replica may have data that its primary lacks.', example: 'yes' },
  },
  plan: async (situation, { server, file = null, 'accept-data-loss': accepted }) => {
    if (file !== null) secretIn(file, situation.project);
    const replicas = dataServers(situation).filter(
      (at) => at.info('master_link_status') === 'down' && (server === undefined || at.subject === server),
    );
    if (replicas.length === 0)
      throw runErrors.notPossible({
        why:
          server === undefined
            ? `no known replica of ${situation.target.fact.name} has lost its primary`
            : `${printable(server)} is no known replica that has lost its primary`,
        instead: "A primary doesn't list replicas that can't log in. Give the URL of the replica with --target.",
      });
    const parts: Required<Pick<Plan, 'operations' | 'notes' | 'unsaved'>>[] = [];
    for (const at of replicas) parts.push(await planFor(at, file, accepted === 'yes', situation));
    return {
      title: `Let ${replicas.map(({ subject }) => subject).join(' and ')} log in to the primary`,
      operations: parts.flatMap(({ operations }) => operations),
      notes: parts.flatMap(({ notes }) => notes),
      unsaved: parts.flatMap(({ unsaved }) => unsaved),
    };
  },
});

/** For runbooks that set `masterauth` along with a password, which lets a locked-out replica log in too. */
export async function refuseLockedOutCopies(situation: Situation): Promise<void> {
  const subjects = situation.causesFor(setReplicaPassword).flatMap((cause) => cause.subjects);
  for (const at of situation.view.endpoints.filter(({ subject }) => subjects.includes(subject))) {
    const source = sourceOf(at);
    const primary = source && endpointAt(situation.view, source);
    if (primary?.value('info') !== undefined)
      await refuseOnlyCopy(
        { server: at.subject, primary: primary.subject },
        { ...situation.tools, target: situation.target },
      );
  }
}

async function planFor(
  at: EndpointView,
  file: string | null,
  mayDelete: boolean,
  { tools, target, project }: Situation,
) {
  const server = at.subject;
  const source = sourceOf(at);
  if (source === undefined)
    throw runErrors.notPossible({ why: `${server} doesn't say which server is its primary`, instead: null });
  const primary = addressText(source);
  await replicationPassword(await tools.server(server), primary, file, { ...tools, target });
  const keysOf = async (name: string) => keysIn(await (await tools.server(name)).info());
  const [own, theirs] = [await keysOf(server), await keysOf(primary)];
  if (!mayDelete) await refuseOnlyCopy({ server, primary }, { ...tools, target });
  const kept = lastingOf(at, 'masterauth', project);
  const lasting = kept.by === 'server' || (kept.by === 'line' && canRewrite(at) !== false);
  const inFile = 'file' in kept ? `it gets masterauth from ${kept.file}. Change it there` : null;
  const why = kept.by === 'hand' ? kept.why : inFile;
  const undone = lasting || why === null ? [] : [`A restart of ${server} undoes this: ${why}.`];
  return {
    operations: [setReplicaPasswordStep({ server, primary, file, lasting, ...(mayDelete && { mayDelete }) })],
    notes: [
      `${server} then copies the ${plural(theirs, 'key')} of ${primary}, in place of its own ${plural(own, 'key')}.`,
      ...undone,
    ],
    unsaved: kept.by === 'hand' && !kept.hasFile ? [] : undone,
  };
}
