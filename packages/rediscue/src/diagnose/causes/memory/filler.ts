import { bytes } from '../../../common/bytes.ts';
import { duration } from '../../../common/duration.ts';
import type { EndpointView } from '../define.ts';
import { largestOutsideKeys } from './outside-keys.ts';

const shareText = (share: number): string => (share >= 0.95 ? 'nearly all' : `${Math.round(share * 100)} %`);

/** Names the largest use of memory, as a sentence after a space; empty if nothing stands out. */
export function fillerText(at: EndpointView): string {
  const used = at.infoNumber('used_memory');
  const outside = used === undefined ? null : largestOutsideKeys([{ get: at.info }], used / 3);
  if (outside !== null) return ` ${outside}`;
  const { patterns = [], biggest = [], total = 0 } = at.value('keys') ?? {};
  const [big] = biggest;
  if (big !== undefined && used !== undefined && big.bytes >= used / 3)
    return ` The ${big.type} ${big.key} takes about ${bytes(Math.min(used, big.bytes))}.`;
  const sum = (part: 'keys' | 'bytes') => patterns.reduce((all, pattern) => all + pattern[part], 0);
  const data = at.infoNumber('used_memory_dataset');
  // A sample that explains little of the data has missed what fills it.
  if (patterns.length === 0 || (data !== undefined && (sum('bytes') / sum('keys')) * total < data / 3)) return '';
  const shares = patterns
    .filter((pattern) => pattern.keys > 1 && pattern.bytes >= sum('bytes') / 7)
    .slice(0, 2)
    .map(
      ({ pattern, bytes }) =>
        `${pattern === '*' ? 'keys named by an ID alone take' : `${pattern} takes`} ${shareText(bytes / sum('bytes'))}`,
    );
  return shares.length === 0 ? '' : ` In a sample of the keys, ${shares.join(' and ')} of the memory.`;
}

/** In a shorter window, or with less growth, one batch of writes would look like a trend. */
const minWindowMs = 2000;
const minGrowthBytes = 128 * 1024;

export interface Growth {
  /** The bytes in the window. */
  bytes: number;
  fullInSeconds: number;
  /** A sentence after a space. */
  text: string;
}

/** When the memory will be full, if the data grew during the check. */
export function growthOf(at: EndpointView, used: number, limit: number): Growth | null {
  const traffic = at.value('traffic');
  const grown = traffic?.totals.growthBytes;
  if (!traffic || !grown || traffic.windowMs < minWindowMs || grown < minGrowthBytes) return null;
  const perSecond = (grown / traffic.windowMs) * 1000;
  const fullInSeconds = (limit - used - grown) / perSecond;
  if (fullInSeconds <= 0) return null;
  const timeLeft = duration(fullInSeconds * 1000);
  const text = ` The data grows by ${bytes(perSecond)} a second, which fills it in about ${timeLeft}.`;
  return { bytes: grown, fullInSeconds, text };
}
