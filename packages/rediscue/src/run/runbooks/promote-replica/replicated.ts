import { addressText } from '../../../common/network/address.ts';
import { lacksConfig } from '../../../diagnose/judge/causes/fixes/saving-way.ts';
import { isUsable } from '../../../diagnose/judge/causes/live/reach.ts';
import { successorsIn } from '../../../diagnose/judge/causes/live/successors.ts';
import { roleOf, sourceOf } from '../../../diagnose/judge/causes/live/topology.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { namedFields } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { unreachedServers } from '../../harms/unreached.ts';
import { checkClients } from '../../operations/replication/clients.ts';
import { failOver } from '../../operations/replication/fail-over.ts';
import { replicate } from '../../operations/replication/replicate.ts';
import { startAsReplica } from '../../operations/replication/start-as-replica.ts';
import type { Operation } from '../../plan/operation.ts';
import type { Situation } from '../../plan/runbook.ts';
import { roleFileOf } from '../../saving/mounted-role.ts';
import { findRoleCommand } from '../../saving/role-command.ts';
import { redisCliFor } from '../../servers/by-hand.ts';
import { textsOf } from '../../servers/server.ts';
import { sentinelTarget } from '../steps/sentinel-target.ts';
import { type Promotion, refuseClosed } from './compare.ts';
import { lossBy } from './empty-replica.ts';
import { findLacking } from './lacking-keys.ts';
import { lastingNames, listedAddress, namesOf } from './names.ts';
import { isStopped, named, notFenced, type PromotionOptions } from './options.ts';
import { refuseRing } from './pinned-role.ts';

/** Replicas that no Sentinel and no cluster manages. */
export async function withoutSentinel(situation: Situation, options: PromotionOptions): Promise<Promotion> {
  const { view, tools } = situation;
  const { to, isFenced } = options;
  const replicas = successorsIn(view);
  // A running primary hands over only to a replica of its own.
  const able = replicas.filter(({ old, between }) => between === 0 || !old || !isUsable(old));
  if (to !== null || able.length === 0) refuseClosed(situation, able.length === 0 ? null : to);
  // A running primary waits for a replica that lags, so one that accepts the app is better.
  const lacking = await findLacking(able, situation);
  const whole = able.filter(({ name }) => !lacking.has(name));
  const ready = whole.find(
    ({ at, old }) => old && isUsable(old) && isUsable(at) && at.info('master_link_status') === 'up',
  );
  const [meant, second] = able.filter(({ at }) => to !== null && namesOf(at).includes(to));
  const best = to === null ? (ready ?? whole[0] ?? able[0]) : named(meant && !second ? meant.name : to, able);
  const alone = view.endpoints.find((at) => roleOf(at) === 'primary' && at.infoNumber('connected_slaves') === 0);
  if (best === undefined && alone !== undefined)
    throw runErrors.notPossible({
      why: `${alone.subject} works, and no replica is connected to it`,
      instead: 'A failover needs a second server with `replicaof`.',
    });
  if (best === undefined)
    throw runErrors.notPossible({
      why: `no replica of ${view.name} was found`,
      instead: "A dead server can't name its replicas. Name one: rediscue run promote-replica --target redis://…",
    });
  const { source, old } = best;
  const follow = (primary: string, lasting = new Map<EndpointView, string>()): Operation[] =>
    replicas
      .filter((each) => each !== best)
      .flatMap(({ at, name }) => {
        const from = sourceOf(at);
        // Only a container of that network knows the new primary by name.
        const next = (lasting.has(at) && lasting.get(best.at)) || primary;
        return from === undefined
          ? []
          : [replicate({ server: lasting.get(at) ?? name, from: addressText(from), to: next, stopped: null })];
      });
  const caveats = unreachedServers(situation, [])
    .filter((name) => name !== old?.subject && name !== (source && addressText(source)))
    .map((name) => `Not reached, and not changed: ${name}. If it still belongs here, let it copy ${best.name}.`);
  const about = { title: `Make ${best.name} the primary`, successors: [best], other: ready?.name, caveats };
  if (source === undefined) return { ...about, operations: [promotion(best.at, null), ...follow(best.name)] };
  if (old && isUsable(old)) {
    const called = { from: addressText(source), to: listedAddress(old, best.at) };
    const lasting = await lastingNames(
      old,
      replicas.map(({ at }) => at),
      tools,
    );
    const primary = lasting.get(best.at) ?? called.to;
    await refuseWithSentinels(old.subject, situation);
    // Without CONFIG, only the failover shows that. It is aborted then.
    if (![old, best.at].some(lacksConfig)) await refuseWithoutPassword(old.subject, best.name, situation);
    if (!options.isTemporary) await refuseRing(best.at, best.name, old.subject, situation);
    const from = old.subject;
    return {
      ...about,
      operations: [
        failOver({ from, to: primary, ...((called.from !== from || called.to !== primary) && { called }) }),
        ...follow(called.to, lasting),
        checkClients({ server: from }),
      ],
    };
  }
  const name = old?.subject ?? addressText(source);
  if (!isFenced && best.between === 0) refuseRunning(name, old, best.at);
  if (isFenced && (roleFileOf(best.at, situation.project) ?? findRoleCommand(best.at, situation.project)))
    caveats.push(
      `${name} didn't answer, so its role isn't changed. If it starts again, it is a second primary. ` +
        'Add `replicaof` to its configuration first.',
    );
  const loss = lossBy(best.at, name, options);
  return {
    ...about,
    operations: [...(isFenced ? [] : fence(old, name, best.name)), promotion(best.at, name), ...follow(best.name)],
    notes: [loss],
  };
}

const promotion = (at: EndpointView, stopped: string | null): Operation => {
  const source = sourceOf(at);
  return replicate({ server: at.subject, from: source ? addressText(source) : null, to: null, stopped });
};

/** A primary pings its replicas every 10 s. */
const pingSeconds = 10;

/** What this machine can't reach isn't always down. */
function refuseRunning(name: string, old: EndpointView | undefined, replica: EndpointView): void {
  const silence = replica.infoNumber('master_last_io_seconds_ago');
  const isHeard = replica.info('master_link_status') === 'up' && silence !== undefined && silence <= pingSeconds;
  if (isHeard && !old?.get('connect')?.used)
    throw runErrors.notPossible({
      why: `this machine can't reach ${name}, but ${replica.subject} heard from it ${silence} s ago`,
      instead: `Give --target its address for this machine. If it has just died, try again in ${pingSeconds} s.`,
    });
}

/** Keeps a stopped primary from starting as a second one. */
function fence(old: EndpointView | undefined, name: string, primary: string): Operation[] {
  if (!isStopped(old)) throw notFenced(name, "doesn't answer, but it may still accept writes");
  const file = old?.get('configFile');
  if (!file?.readable || file.writable === false || file.sentinel)
    throw notFenced(name, 'is stopped, and may start again as a primary');
  return [startAsReplica({ server: name, file: file.file, primary })];
}

/** Sentinels that weren't asked would keep sending apps to the old primary. Each one subscribes to this channel. */
async function refuseWithSentinels(primary: string, situation: Situation): Promise<void> {
  const [reply] = await (await situation.tools.server(primary)).all([['PUBSUB', 'NUMSUB', '__sentinel__:hello']]);
  if (Array.isArray(reply) && Number(reply[1]) > 0)
    throw runErrors.notPossible({
      why: `Sentinels watch ${primary}, and would keep sending apps there`,
      instead: `Name the Sentinels, so that they do the failover: ${await sentinelTarget(situation)}`,
    });
}

/** The old primary has to log in to the new one. */
async function refuseWithoutPassword(from: string, to: string, { tools, target }: Situation): Promise<void> {
  const next = await tools.server(to);
  const [user = null] = await next.all([['ACL', 'GETUSER', 'default']]);
  const flags = textsOf(namedFields(user)?.get('flags'));
  const needsLogin =
    flags.length > 0 ? flags.includes('off') || !flags.includes('nopass') : (await next.setting('requirepass')) !== '';
  if (needsLogin && (await (await tools.server(from)).setting('masterauth')) === '')
    throw runErrors.notPossible({
      why: `${from} has no masterauth, so it couldn't copy ${to}`,
      instead: `Set it: ${redisCliFor(target, from, 'CONFIG', 'SET', 'masterauth', 'PASSWORD')}`,
    });
}
