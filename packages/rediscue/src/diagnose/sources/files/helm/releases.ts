import type { DeclaredObject } from '../../../../facts/index.ts';
import { mapping } from '../kubernetes/tree.ts';
import type { Files } from '../reading.ts';
import type { Dependency } from './dependencies.ts';
import type { Install } from './installs.ts';
import { fullName, type KnownChart, knownChart, servicesOf } from './known-charts.ts';
import { secretOf } from './secret-key.ts';
import { Values } from './values.ts';

/** The Services of a published chart's release, and the values that it doesn't read. */
export function releaseObjects(install: Install, files: Files): DeclaredObject[] {
  const { release, chart, repository, version, namespace, isWhole, place } = install;
  const known = knownChart(chart, repository, version);
  if (known === null) return [];
  const all = (install.values.length > 0 ? install.values : [mapping([], place)]).map((node) => new Values(node));
  const objects = [
    ...unreadValues(known, `${repository}/${chart}`, version, all, install.set, files),
    ...(isWhole && install.set.length === 0 ? secretOf(known, version, all) : []),
  ];
  const last = all.at(-1);
  // A part of the name may come from a variable, and values may change it.
  if (!isWhole || all.length !== 1 || last === undefined || !/^[a-z0-9-]+$/.test(release)) return objects;
  if (install.set.some((path) => /nameOverride|\.name$|sentinel/i.test(path))) return objects;
  const services = servicesOf(known, last, fullName(release, known, last));
  const hasPassword =
    known.password !== undefined && last.flag(known.password) !== false && !install.set.includes(known.password);
  return [...objects, { kind: 'chart-services', name: release, place, data: { namespace, services, hasPassword } }];
}

/** The same of a chart that another one brings along. */
export const dependencyObjects = (
  { name, known, version, values, given }: Dependency,
  files: Files,
): DeclaredObject[] =>
  known === null
    ? []
    : [...unreadValues(known, name, version, [values], [], files), ...secretOf(known, version, given)];

const kinds = [
  [/existingSecret$/, 'secret'],
  [/(usePassword|enabled)$/, 'none'],
  [/password$/, 'password'],
] as const;

/** Values for the login at places that this version doesn't read, where nothing is at those that it reads. */
function unreadValues(
  known: KnownChart,
  chart: string,
  version: string | null,
  all: readonly Values[],
  set: readonly string[],
  files: Files,
): DeclaredObject[] {
  const isSet = (path: string) => set.includes(path) || all.some((values) => values.text(path) !== null);
  const read = Object.values(known.unread ?? {});
  if (isSet('global.redis.password') || isSet('global.valkey.password') || read.some(isSet)) return [];
  return Object.entries(known.unread ?? {}).flatMap(([path, instead]): DeclaredObject[] => {
    const text = all.map((values) => values.text(path)).findLast((each) => each !== null) ?? null;
    const place = all.findLast((values) => values.text(path) !== null)?.place(path);
    const means = kinds.find(([form]) => form.test(path))?.[1];
    if (!place || means === undefined || (means === 'none' && text !== 'false')) return [];
    const line = files.text(place.file)?.split('\n')[(place.line ?? 0) - 1]?.trim() ?? '';
    const written = means === 'password' || !line.includes(':') ? null : line;
    const name = `${chart}${version === null ? '' : ` ${version}`}`;
    return [{ kind: 'chart-value-unread', name: path, place, data: { chart: name, instead, means, written } }];
  });
}
