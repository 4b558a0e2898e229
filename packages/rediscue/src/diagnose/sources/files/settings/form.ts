import { isTorn } from '../../../../redis/target/index.ts';
import type { Misfit, Use } from '../reading.ts';

/** How an address misses the only form that a client takes; null if it fits. */
export function misfitOf(text: string, form: Use['form']): Misfit | null {
  const address = text.trim();
  const hasScheme = /^[a-z][a-z0-9+.-]*:\/\//i.test(address) || /^(?:unix:)?\//i.test(address);
  if (form === undefined || address === '' || address.includes('$')) return null;
  if (form === 'url') return hasScheme || isTorn(address) ? null : 'no-scheme';
  if (!hasScheme && /^[^,]*@/.test(address)) return 'has-login';
  // .NET clients have their own syntax for a port, and options after the address.
  if (form === 'host' && (!hasScheme || address.includes(','))) return null;
  if (hasScheme) return address.includes('://') ? 'has-scheme' : null;
  return /:\w+$/.test(address) ? null : 'no-port';
}
