import { addressText } from '../../common/network/address.ts';
import { mayHavePassword, withoutPassword } from '../../common/secrets/without-password.ts';
import { activeTunnel } from '../../diagnose/sources/probes/tunnel.ts';
import type { Target } from '../../redis/target/index.ts';
import { sharedTlsOptions } from '../servers/by-hand.ts';
import type { RunStart } from './records.ts';

/**
 * How a journal names a target: as the person did, but without a password. It comes from the environment when the run
 * is continued, or from `--target`.
 */
export function nameInJournal(
  text: string | undefined,
  target: Target | null,
): Pick<RunStart, 'named' | 'target' | 'servers' | 'context' | 'tls'> {
  if (target === null) return { named: null, target: null };
  const { fact } = target;
  const isSecret = text !== undefined && mayHavePassword(text);
  const named = isSecret ? withoutPassword(fact.name) : (text ?? null);
  const context = activeTunnel()?.request.context;
  const tls = sharedTlsOptions(target);
  return {
    named,
    target: fact.name,
    servers: serversOf(target),
    ...(context !== undefined && { context }),
    ...(tls.length > 0 && { tls }),
  };
}

/** Sentinels may watch several groups, so their addresses identify none. */
function serversOf({ fact }: Target): string[] {
  if (fact.path !== null) return [fact.path];
  return fact.kind === 'sentinel' ? [] : fact.addresses.map(addressText);
}
