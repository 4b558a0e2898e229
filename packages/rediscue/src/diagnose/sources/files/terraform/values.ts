import type { FilePlace } from '../../../../facts/index.ts';

/** The place of a value that is defined elsewhere than it is used: a variable's default, a tfvars file, a local. */
export interface Origin {
  what: string;
  place: FilePlace;
  /** It is the whole text of a file. */
  isFile?: true;
}

interface KnownValue {
  is: 'known';
  value: string | number | boolean | null;
}
interface Reference {
  is: 'reference';
  /**
   * Address in the root module: `aws_elasticache_replication_group.main.primary_endpoint_address`, `module.a.b_c.d.id`,
   * `var.region`.
   */
  to: string;
}
interface Text {
  is: 'text';
  /** Pieces that are known, and those that are not. */
  parts: (string | { to: string | null })[];
}
interface List {
  is: 'list';
  items: readonly TerraformValue[];
}
interface Structure {
  is: 'object';
  entries: ReadonlyMap<string, TerraformValue>;
}
/** `jsonencode(…)`, before it becomes text. */
interface EncodedValue {
  is: 'encoded';
  of: TerraformValue;
}
interface Unknown {
  is: 'unknown';
}

/** The value of an expression, as far as files show. Values may be secrets, so they stay in memory. */
export type TerraformValue = (KnownValue | Reference | Text | List | Structure | EncodedValue | Unknown) & {
  place: FilePlace;
  /** Addresses of resources and of variables without a value that it was made from, directly or not. */
  through: readonly string[];
  origin: Origin | null;
};

const maxThrough = 50;

export function joined(...lists: readonly (readonly string[])[]): readonly string[] {
  const filled = lists.filter((list) => list.length > 0);
  if (filled.length <= 1) return filled[0] ?? [];
  return [...new Set(filled.flat())].slice(0, maxThrough);
}

type Rest = { place: FilePlace; through?: readonly string[]; origin?: Origin | null };
const rest = ({ place, through = [], origin = null }: Rest) => ({ place, through, origin });

export const known = (value: KnownValue['value'], about: Rest): TerraformValue => ({
  is: 'known',
  value,
  ...rest(about),
});
export const unknown = (about: Rest): TerraformValue => ({ is: 'unknown', ...rest(about) });
export const reference = (to: string, about: Rest): TerraformValue => ({
  is: 'reference',
  to,
  ...rest(about),
  through: joined([to], about.through ?? []),
});
export const list = (items: readonly TerraformValue[], about: Rest): TerraformValue => ({
  is: 'list',
  items,
  ...rest(about),
  through: joined(...items.map(({ through }) => through), about.through ?? []),
});
export const structure = (entries: ReadonlyMap<string, TerraformValue>, about: Rest): TerraformValue => ({
  is: 'object',
  entries,
  ...rest(about),
  through: joined(...[...entries.values()].map(({ through }) => through), about.through ?? []),
});
export const encoded = (of: TerraformValue, about: Rest): TerraformValue => ({
  is: 'encoded',
  of,
  ...rest(about),
  through: joined(of.through, about.through ?? []),
});
export const textOf = (parts: Text['parts'], about: Rest): TerraformValue => ({ is: 'text', parts, ...rest(about) });

/** The text that a known value is in a template or an environment; null if it isn't a plain value. */
export function plainText(value: TerraformValue | null | undefined): string | null {
  return value?.is === 'known' && value.value !== null ? String(value.value) : null;
}

export function knownBoolean(value: TerraformValue | null | undefined): boolean | null {
  const text = plainText(value);
  return text === 'true' || text === 'false' ? text === 'true' : null;
}

export function knownNumber(value: TerraformValue | null | undefined): number | null {
  const text = plainText(value);
  return text !== null && /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : null;
}

/** Nothing is set: no value, or `null`. */
export const isNothing = (value: TerraformValue | null | undefined): boolean =>
  value == null || (value.is === 'known' && value.value === null);

interface Address {
  /** `module.redis.google_redis_instance.main`: without attribute and index. */
  resource: string;
  type: string;
  data: boolean;
}

/** The resource that a reference leads to; null for variables and for outputs of other modules. */
export function addressOf(to: string): Address | null {
  const match = /^((?:module\.[^.]+\.)*)(data\.)?([a-z][\w-]*)\.([\w-]+)(?:\..*)?$/.exec(to);
  if (!match) return null;
  const [, prefix = '', data = '', type = '', name = ''] = match;
  if (['var', 'local', 'module', 'each', 'count', 'path', 'terraform', 'self'].includes(type)) return null;
  return { resource: `${prefix}${data}${type}.${name}`, type, data: data !== '' };
}
