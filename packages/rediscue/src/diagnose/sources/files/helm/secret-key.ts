import type { ObjectOf } from '../../../../facts/index.ts';
import type { KnownChart } from './known-charts.ts';
import type { Values } from './values.ts';

/**
 * The Secret that exists already, and the key in it that the chart reads. Source: bitnami/charts,
 * bitnami/redis/README.md: `redis-password` unless `existingSecretPasswordKey` names another.
 */
export function secretOf(
  { chart, password, unread }: KnownChart,
  version: string | null,
  all: readonly Values[],
): ObjectOf<'chart-secret'>[] {
  const group = password?.startsWith('auth.') ? 'auth.' : '';
  const given = (path: string) => {
    const values = all.findLast((each) => each.text(path) !== null);
    const place = values?.place(path);
    return values && place ? { text: values.text(path) ?? '', place } : null;
  };
  const [secret, by] = [`${group}existingSecret`, `${group}existingSecretPasswordKey`];
  const own = given(secret);
  // A value at another place is a fault of its own.
  const isElsewhere = Object.keys(unread ?? {}).some((path) => given(path) !== null);
  if (own === null || isElsewhere || (password && given(password)?.text === 'false') || /\{\{/.test(own.text))
    return [];
  const unused = [`${group}existingSecretKey`, 'existingSecretKey'].find((path) => given(path) !== null);
  const meant = unused === undefined ? null : given(unused);
  return [
    {
      kind: 'chart-secret',
      name: own.text,
      place: own.place,
      data: {
        chart: `${chart}${version === null ? '' : ` ${version}`}`,
        key: given(by)?.text ?? `${chart.startsWith('valkey') ? 'valkey' : 'redis'}-password`,
        by,
        unread: meant && unused !== undefined ? { name: unused, key: meant.text, place: meant.place } : null,
      },
    },
  ];
}
