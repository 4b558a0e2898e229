import { refusedRule } from './acl-rules.ts';

/** Why a server refuses the values; `correction` where there is one right text. */
export interface RefusedValues {
  reason: string;
  expected?: string;
  correction?: { find: string; replace: string };
}

export function wants(name: string, wanted: string, given: string): RefusedValues {
  const expected = `\`${name}\` wants ${wanted}`;
  return { reason: `${expected}, not \`${given}\``, expected };
}

const clientClass = /^(?:normal|slave|replica|pubsub)$/i;
export const size = /^\d+(?:b|kb?|mb?|gb?)?$/i;
const isNumber = (word: string): boolean => /^\d+$/.test(word);

/**
 * Checks for directives whose values belong together. They find what every version refuses. No value is a placeholder.
 */
export const severalValues: Readonly<Record<string, (values: readonly string[]) => RefusedValues | null>> = {
  bind: refusedAddresses,
  'client-output-buffer-limit': refusedLimits,
  replicaof: refusedPrimary,
  save: refusedSavePoints,
  slaveof: refusedPrimary,
  user: ([, ...rules]) => refusedRule(rules),
};

/** One `bind` that fails keeps the server from listening at all; a `-` before it allows that. */
function refusedAddresses(values: readonly string[]): RefusedValues | null {
  const words = values.flatMap((value) => value.split(/\s+/)).filter((word) => word !== '');
  const several = words.find((word) => /[,;]/.test(word));
  if (several !== undefined)
    return {
      ...wants('bind', 'spaces between addresses', several.slice(0, 60)),
      ...(/^[\w.:*-]+(?:[,;][\w.:*-]+)+$/.test(several) && {
        correction: { find: several, replace: several.split(/[,;]/).join(' ') },
      }),
    };
  const wrong = words.find(
    (word) =>
      /^(?:#|\[)|\/\d+$|^\d+(?:\.\d+){3}:\d+$/.test(word) ||
      (/^\d+(?:\.\d+){3}$/.test(word) && word.split('.').some((part) => Number(part) > 255)),
  );
  if (wrong === undefined) return null;
  return wrong.startsWith('#')
    ? { reason: 'a comment needs a line of its own' }
    : wants('bind', 'addresses', wrong.slice(0, 60));
}

/** Nothing and an empty text switch snapshots off. Since 7.0 several pairs may be on one line, also in one text. */
function refusedSavePoints(values: readonly string[]): RefusedValues | null {
  const words = values.flatMap((value) => value.split(/\s+/)).filter((word) => word !== '');
  if (words.length % 2 === 1) return { reason: '`save` wants pairs of seconds and changes' };
  return words.every((word, index) => isNumber(word) && (index % 2 === 1 || Number(word) > 0))
    ? null
    : { reason: '`save` wants pairs of numbers' };
}

function refusedLimits(values: readonly string[]): RefusedValues | null {
  if (values.length % 4 !== 0)
    return { reason: '`client-output-buffer-limit` wants a class of clients, two sizes and a number of seconds' };
  for (let at = 0; at < values.length; at += 4) {
    const [name = '', hard = '', soft = '', seconds = ''] = values.slice(at, at + 4);
    if (!clientClass.test(name))
      return { reason: '`client-output-buffer-limit` wants `normal`, `replica` or `pubsub` before the sizes' };
    if (!size.test(hard) || !size.test(soft) || !isNumber(seconds))
      return { reason: '`client-output-buffer-limit` wants two sizes such as 64mb, and a number of seconds' };
  }
  return null;
}

function refusedPrimary([host = '', port = '']: readonly string[]): RefusedValues | null {
  const isNone = /^no$/i.test(host) && /^one$/i.test(port);
  return isNone || host === '' || (isNumber(port) && Number(port) <= 65_535)
    ? null
    : { reason: '`replicaof` wants a host and a port from 0 to 65535' };
}
