import { isVariableName } from '../../../../common/secrets/placeholder.ts';
import type { FilePlace } from '../../../../facts/index.ts';
import { problem, type Target } from '../../../../redis/target/index.ts';
import type { Layer } from '../environment/index.ts';

/** A variable whose value refers to unset variables. */
interface LeftOut {
  own: string;
  shown: string;
  value: string;
  place: FilePlace | null;
  missing: readonly string[];
}

export const leftOutIn = (stack: readonly Layer[]): LeftOut[] =>
  stack.flatMap((layer) =>
    Object.entries(layer.values).flatMap(([own, value]): LeftOut[] => {
      const missing = layer.leftOut?.(own) ?? [];
      return value === undefined || missing.length === 0
        ? []
        : [{ own, shown: layer.shown?.(own) ?? own, value, place: layer.place(own), missing }];
    }),
  );

/** Compose replaces an unset reference with nothing, so the text no longer shows what is missing. */
export function markLeftOut({ fact, credentials }: Target, all: readonly LeftOut[]): void {
  if (all.length === 0) return;
  for (const { name, place } of [...fact.sources]) {
    if (name === null || place === null) continue;
    for (const { own, value, missing: names } of all.filter((each) => each.shown === name && each.place === place)) {
      for (const missing of names) {
        if (
          value.includes(`\${${missing}`) ||
          value.includes(`$(${missing})`) ||
          fact.problems.some(({ kind, text }) => kind === 'unset-variable' && text?.includes(missing))
        )
          continue;
        // A dollar sign may belong to the password, and then the rest of the password follows.
        const isSecret =
          !isVariableName(missing) && (/PASSWORD$/.test(own) || /:\/\/[^/]*@[^:/?]+(:\d+)?(\/\d+)?(\?|$)/.test(value));
        const isPassword = isSecret || /PASSWORD$/.test(own) || (!credentials.password && /:\/\/[^/@]*:?@/.test(value));
        const isHost = fact.addresses.length === 0 || /:\/\/[^/]*@?:/.test(value);
        const named = isHost ? 'host' : 'url';
        const part = isPassword ? 'password' : named;
        const reason = isSecret
          ? 'refers to a variable that is not set; a `$` that belongs to the password is written `$$`'
          : `${missing} is set neither in the environment nor in an env file, so the ${part} is left empty`;
        fact.problems.push(
          problem('unset-variable', part, reason, { text: isSecret ? null : `\${${missing}}`, place }),
        );
      }
    }
  }
}
