import { type Argument, type Binding, type Call, type Node, pathOf, type Scope, type Table } from './syntax/tree.ts';

/** The block of a call, and functions among its arguments. */
export const blocksOf = ({ block, given }: Call): Scope[] =>
  [block, ...given.map(({ value }) => value)].flatMap((each) => (each?.kind === 'function' ? [each.scope] : []));

/** Whether an option names Redis: `store: redisStore`, `transport: Transport.REDIS`; so does `Cache(Cache.REDIS)`. */
export const isMarked = (given: readonly Argument[], option: string): boolean =>
  given.some(
    ({ key, value }) =>
      ((key === option || key === null) && value.kind === 'member' && /^(?:redis|valkey)$/i.test(value.name)) ||
      (value.kind === 'table' &&
        value.entries.some(
          ({ key: own, value: { source, from, to } }) =>
            own === option && /redis|valkey/i.test(source.text.slice(from, Math.min(to, from + 80))),
        )),
  );

/** Whether settings are an argument of their own library: `redis.NewClient(&redis.Options{})`. */
export const isGivenAtOnce = ({ source, type, from, to }: Table): boolean =>
  source.calls.some(
    ({ callee, given }) =>
      callee.kind === 'member' &&
      type?.kind === 'member' &&
      pathOf(callee.of) === pathOf(type.of) &&
      given.some(({ value }) => value.from === from && value.to === to),
  );

/** The path before an assigned name. For a block's own parameter, that of the call that the block is passed to. */
export function ownedPath(target: Node, blocks: ReadonlyMap<Scope, Call>): string {
  if (target.kind !== 'member' || target.of.kind !== 'name') return pathOf(target) ?? '';
  const { name } = target.of;
  for (let at: Scope | null = target.of.scope; at !== null; at = at.parent)
    if (at.parameters.includes(name)) {
      const call = blocks.get(at);
      return call ? `${pathOf(call.callee)}.${target.name}` : '';
    }
  return `${name}.${target.name}`;
}

export const isWithin = (scope: Scope, outer: Scope): boolean => {
  for (let at: Scope | null = scope; at !== null; at = at.parent) if (at === outer) return true;
  return false;
};

export const functionOf = (scope: Scope): Scope =>
  scope.kind === 'block' && scope.parent ? functionOf(scope.parent) : scope;

/** All that gives a name its value, where it is seen from. */
export function bindingsOf(name: string, scope: Scope): readonly Binding[] {
  for (let at: Scope | null = scope; at !== null; at = at.parent) {
    const found = at.names.get(name);
    if (found) return found;
  }
  return [];
}

/** The same of a field of the class around: `self.name`. */
export function fieldsOf(name: string, scope: Scope): readonly Binding[] {
  for (let at: Scope | null = scope; at !== null; at = at.parent)
    if (at.kind === 'type') return at.names.get(name) ?? at.names.get(`$${name}`) ?? [];
  return [];
}
