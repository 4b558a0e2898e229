import type { ObjectOf } from '../../../../facts/index.ts';
import { type ManagedRedis, onlyTls } from './managed-redis.ts';
import type { Plan } from './plan.ts';
import type { TerraformBlock } from './types.ts';
import { addressOf, plainText, type TerraformValue } from './values.ts';

/** Names of the attribute that holds a resource's host. */
const host = /\.(?:\w*(?:endpoint|address|host)\w*)(?:\[\d+\]|\.|$)/;
const maxDepth = 8;

/** Addresses that a plan writes with `redis://` before the host of a managed Redis that takes only TLS. */
export function plainAddresses(redis: readonly ManagedRedis[], plan: Plan): ObjectOf<'plain-address'>[] {
  const encrypted = new Map(
    redis.flatMap(({ resource }) => {
      const by = onlyTls(resource);
      return by ? [[resource.address.replace(/\["[^"]*"\]$/, ''), by] as const] : [];
    }),
  );
  if (encrypted.size === 0) return [];
  // Grafana has an option for TLS beside the address.
  const texts = plan.resources.flatMap((resource) =>
    resource.type === 'grafana_data_source' ? [] : textsIn(resource, 0),
  );
  const found = texts.flatMap(({ text, variable }) =>
    plainHosts(text).flatMap((to): ObjectOf<'plain-address'>[] => {
      const name = addressOf(to)?.resource ?? '';
      const by = encrypted.get(name);
      return by
        ? [{ kind: 'plain-address', name, place: text.origin?.place ?? text.place, data: { ...by, variable } }]
        : [];
    }),
  );
  return [...new Map(found.map((each) => [JSON.stringify([each.name, each.place]), each])).values()];
}

type Text = Extract<TerraformValue, { is: 'text' }>;
/** A text with the name that it is given to. */
interface AssignedText {
  text: Text;
  variable: string | null;
}

const textsIn = (
  { attributes, blocks }: Pick<TerraformBlock, 'attributes' | 'blocks'>,
  depth: number,
): AssignedText[] =>
  depth > maxDepth
    ? []
    : [...textsOfEntries(attributes, depth), ...blocks.flatMap((block) => textsIn(block, depth + 1))];

/** `REDIS_URL = …`, or `name = "REDIS_URL"` beside `value = …`. */
function textsOfEntries(entries: ReadonlyMap<string, TerraformValue>, depth: number): AssignedText[] {
  const name = plainText(entries.get('name') ?? null);
  return [...entries].flatMap(([key, value]) => textsOf(value, depth, key === 'value' ? name : key));
}

function textsOf(value: TerraformValue, depth: number, variable: string | null): AssignedText[] {
  if (depth > maxDepth) return [];
  switch (value.is) {
    case 'text':
      return [{ text: value, variable }];
    case 'list':
      return value.items.flatMap((each) => textsOf(each, depth + 1, variable));
    case 'object':
      return textsOfEntries(value.entries, depth + 1);
    case 'encoded':
      return textsOf(value.of, depth + 1, variable);
    default:
      return [];
  }
}

/** References to hosts that `redis://` is before, perhaps with a login between. */
function plainHosts({ parts }: Text): string[] {
  // An option after the address may turn TLS on.
  if (parts.some((part) => typeof part === 'string' && /\b(?:ssl|tls)\w*=/i.test(part))) return [];
  let isPlain = false;
  return parts.flatMap((part) => {
    if (typeof part !== 'string') return isPlain && part.to !== null && host.test(part.to) ? [part.to] : [];
    isPlain = /(?:^|[^\w+])(?:redis|valkey):\/\/[^\s"'/,]*$/.test(part) || (isPlain && !/[\s"'/,?]/.test(part));
    return [];
  });
}
