import { bindingsOf } from '../code/call-context.ts';
import type { Shape } from '../code/shape.ts';
import type { Call } from '../code/syntax/tree.ts';
import { none, orElse, textValue } from '../settings/index.ts';
import type { Property } from '../spring/application.ts';
import { lookupIn } from '../spring/application.ts';

/** What counts where no property is set. */
const defaults: Readonly<Record<string, string>> = { host: 'localhost', port: '6379', database: '0' };

/**
 * `properties.getHost()` of Spring's own `RedisProperties`: the properties below `spring.redis`, or
 * `spring.data.redis`.
 */
export function redisProperty({ callee, given, ...call }: Call, settings: ReadonlyMap<string, Property>): Shape | null {
  if (callee.kind !== 'member' || callee.of.kind !== 'name' || given.length > 0) return null;
  const name = /^get(Host|Port|Database|Username|Password|Url)$/.exec(callee.name)?.[1]?.toLowerCase();
  const isOfSpring = bindingsOf(callee.of.name, callee.of.scope).some(({ type }) =>
    /(?:^|\.)RedisProperties$/.test(type),
  );
  const isImported = call.source.imports.some(({ text }) =>
    /springframework\.boot\.\S*redis\S*\.(?:RedisProperties|\*)/.test(text),
  );
  if (name === undefined || !isOfSpring || !isImported) return null;
  const lookup = lookupIn(settings, '');
  const set = lookup(`spring.data.redis.${name}`) ?? lookup(`spring.redis.${name}`) ?? none;
  const otherwise = defaults[name];
  return otherwise === undefined ? set : orElse(set, textValue(otherwise, call.source.at(call)));
}
