import { durationOf } from '../../common/duration-option.ts';
import { errors } from '../../common/errors.ts';
import { printable } from '../../common/printable.ts';
import { drillErrors } from '../../verify/drills/errors.ts';
import { type Disturbance, measure } from '../../verify/drills/measure.ts';
import { CutNetwork, healLeftover } from '../../verify/drills/network/cut-network.ts';
import type { Outcome, World } from '../command.ts';
import type { ZoneCall } from './cut-zone.ts';
import { disturbanceResult, type Limits } from './disturbance.ts';
import { answer, explained } from './planned-failover.ts';
import { limitsOf, recordedWithGuard } from './record.ts';
import { stackZone } from './stack-zone.ts';
import { targetZone } from './target-zone.ts';

/** Beyond the time for a new primary: apps have to find it, too. */
const marginMs = 30_000;

/** Cuts the network of some servers, and measures what that does to apps. */
export async function runZoneDrill(
  call: ZoneCall,
  world: World,
  findZone = call.options.target === undefined ? stackZone : targetZone,
): Promise<Outcome> {
  const { options } = call;
  const cutMs = durationOf('--cut-for', options['cut-for'], 1000, 600_000);
  const limits = limitsIn(options);
  // It would be cut off from here, too.
  const isHealed = !options['dry-run'] && (await healLeftover(world.folder));
  if (isHealed) world.note('An earlier drill was killed. The network that it had cut is restored.\n');
  const changed = isHealed ? 'Only the network of the earlier drill was restored.' : 'Nothing was changed.';
  const ask: World['ask'] = (question, more) => world.ask(question, { ...more, changed });
  const zone = await findZone(call, { ...world, ask });
  const { target, servers, group, inside } = zone;
  const text =
    `The network of ${servers.join(' and ')} will be cut for up to ${options['cut-for']}, while test clients write.\n` +
    'Writes pause until another server is the primary. Writes not yet replicated are lost.';
  const { json } = options;
  if (options['dry-run']) return answer(json, { outcome: 'planned', from: servers }, `${text}\nNothing was changed.\n`);
  if (!(await zone.hasConsent(text))) return answer(json, { outcome: 'declined' }, `${changed}\n`);
  const { 'outage-within': outage, 'lost-writes': lost, 'two-primaries-within': two } = options;
  const given = limitsOf({ 'outage-within': outage, 'lost-writes': lost, 'two-primaries-within': two });
  return recordedWithGuard({ drill: 'zone', target, limits: given }, zone.redis, world, async () => {
    let doing = 'Starting test clients';
    using _ = world.progress(() => doing);
    let network: CutNetwork | null = null;
    let began = 0;
    const disturbance: Disturbance<number | null> = {
      start: async () => {
        began = performance.now();
        doing = `The network of ${servers.join(' and ')} is cut`;
        const limitMs = cutMs + marginMs;
        const order = { folder: world.folder, limitMs, ...zone.order(new Date(Date.now() + limitMs)) };
        network = await CutNetwork.cut(order, { ...world.environment });
      },
      cut: {
        ...{ servers, inside },
        heal: async () => {
          await network?.heal();
          doing = 'The network is restored. Waiting until all servers are healthy';
        },
      },
      settle: () => zone.untilHealthy(began),
      timeoutMs: cutMs,
    };
    try {
      const measured = await measure(group, disturbance, world.signal).catch(explained);
      return disturbanceResult(
        measured,
        { target, fault: 'cut', from: [...servers], limits, isSeenInside: inside.length > 0, json },
        world,
      );
    } catch (error) {
      await (network as CutNetwork | null)?.heal();
      throw world.signal.aborted ? drillErrors.interrupted({ now: 'The network is restored.' }) : error;
    }
  });
}

function limitsIn(options: ZoneCall['options']): Limits {
  const { 'outage-within': outage, 'lost-writes': lost, 'two-primaries-within': two } = options;
  const limit = (name: string, text: string | undefined) =>
    text === undefined ? Number.POSITIVE_INFINITY : durationOf(`--${name}`, text, 1, 600_000);
  if (!/^\d{1,9}$/.test(lost))
    throw errors.badValue({ option: '--lost-writes', value: printable(lost), right: 'Use a whole number, such as 0.' });
  return {
    outageMs: limit('outage-within', outage),
    lostWrites: Number(lost),
    twoPrimariesMs: limit('two-primaries-within', two),
  };
}
