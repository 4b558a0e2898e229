import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { parseChunk } from '../kubernetes/yaml.ts';
import type { Files } from '../reading.ts';
import type { Dependency } from './dependencies.ts';
import { installOf } from './installs.ts';
import { fullName, servicesOf } from './known-charts.ts';
import { Values } from './values.ts';

interface PlacedText {
  text: string;
  place: FilePlace;
}

/** Hosts with the name of a release written out, such as `shop-redis-master`, in a chart that brings its own Redis. */
export function fixedHosts(folder: string, redis: readonly Dependency[], files: Files): ObjectOf<'chart-fixed-host'>[] {
  const [own, ...others] = redis;
  if (!own?.known || others.length > 0 || own.known.isNamedAfterRelease) return [];
  const isChanged = (values: Values) =>
    values.flag('enabled') === false || values.has('fullnameOverride') || values.has('nameOverride');
  const install = installOf(folder, files);
  if (own.given.some(isChanged) || install?.isWhole === false) return [];
  const chart = { ...own.known, chart: own.alias };
  const [end = ''] = servicesOf(chart, own.given.at(-1) ?? own.values, '');
  if (end === '' || !/^[\w-]+$/.test(own.alias)) return [];
  const release = install !== null && /^[a-z0-9-]+$/.test(install.release) ? install.release : null;
  const service = release === null ? null : `${fullName(release, chart, own.values)}${end}`;
  // If a dot follows, it may be in another namespace.
  const host = new RegExp(`(?<![\\w.}%$)-])([a-z0-9][a-z0-9-]{0,52})-${own.alias}${end}(?![\\w.-])`);
  const given = (install?.values ?? []).map((root) => new Values(root));
  return [...inValues(`${folder}values.yaml`, given, files), ...inTemplates(folder, files)].flatMap(
    ({ text, place }): ObjectOf<'chart-fixed-host'>[] => {
      const [name, named = ''] = host.exec(text) ?? [];
      if (name === undefined || name === service) return [];
      return [{ kind: 'chart-fixed-host', name, place, data: { named, release, service } }];
    },
  );
}

/** The values that count, but for those of a Redis outside the chart. */
function inValues(file: string, given: readonly Values[], files: Files): PlacedText[] {
  const root = parseChunk(file, { text: files.text(file) ?? '', line: 1 }, []);
  const leaves = [...(root ? [new Values(root)] : []), ...given].flatMap((values) => values.leaves());
  const strongest = new Map(leaves.map((leaf) => [leaf.path, leaf]));
  return [...strongest.values()].filter(({ path }) => !/external/i.test(path) && namesAddress.test(path));
}

const namesAddress = /(host(name)?|url|uri|addr(ess)?|server|endpoint|dsn|broker)s?$/i;

/** Lines that give a name its value. One with `default` is only used where a value is missing. */
const inTemplates = (folder: string, files: Files): PlacedText[] =>
  files.paths
    .filter((file) => file.startsWith(`${folder}templates/`) && /\.ya?ml$/.test(file))
    .flatMap((file) =>
      (files.text(file) ?? '').split('\n').flatMap((text, index) => {
        const key = /^\s*(?:- )?["']?([\w.-]+)["']?: /.exec(text)?.[1] ?? '';
        const isAddress = (key === 'value' || namesAddress.test(key)) && !/\bdefault\b|\s#/.test(text);
        return isAddress ? [{ text, place: { file, line: index + 1 } }] : [];
      }),
    );
