import { basename } from 'node:path/posix';
import type { DeclaredObject, FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { at } from '../kubernetes/tree.ts';
import { parseChunk } from '../kubernetes/yaml.ts';
import type { Files, Reader, ReadingProblem } from '../reading.ts';
import { chartPasswords } from './chart-password.ts';
import { type ChartRelease, publisherOf, releaseOf } from './charts.ts';
import { dependenciesOf, publisherAt } from './dependencies.ts';
import { renderCharts } from './fill.ts';
import { fixedHosts } from './fixed-hosts.ts';
import { type Install, installsIn, mayInstall } from './installs.ts';
import { ownSwitches } from './own-switch.ts';
import { refusedByHelm } from './refused.ts';
import { dependencyObjects, releaseObjects } from './releases.ts';
import { templateHosts } from './template-hosts.ts';
import { Values } from './values.ts';

const isChart = (path: string): boolean => basename(path) === 'Chart.yaml';
/** Values for a chart that is installed by itself are named after it. */
const isValues = (path: string): boolean =>
  /(redis|valkey)[^/]*\/?[^/]*values[^/]*\.ya?ml$|values[^/]*(redis|valkey)[^/]*\.ya?ml$/i.test(path);

/** The charts of Redis and Valkey that a project installs, and the scripts of those that it has rendered. */
export const helmReader: Reader = {
  id: 'helm',
  detect: (path) => isChart(path) || isValues(path) || mayInstall(path),
  read(paths, files) {
    const problems: ReadingProblem[] = [];
    const charts = paths.filter(isChart);
    const objects = charts.flatMap((chart) => ofChart(chart, files, problems));
    // Beside a chart they are its own defaults.
    const inCharts = (path: string) => charts.some((chart) => path.startsWith(chart.slice(0, -'Chart.yaml'.length)));
    for (const path of paths.filter((each) => isValues(each) && !isChart(each) && !inCharts(each))) {
      const text = files.text(path) ?? '';
      const root = parseChunk(path, { text, line: 1 }, problems);
      if (root === null) problems.push(...refusedByHelm(path, text));
      if (root === null || at(root, 'apiVersion') !== undefined) continue;
      const values = new Values(root);
      const publisher = publisherOf(values);
      if (publisher !== null) objects.push(objectOf(basename(path), publisher, values, { file: path, line: 1 }));
    }
    const installs = paths.flatMap((path) => installsIn(path, files));
    const read = new Set(objects.flatMap(({ kind, place }) => (kind === 'helm-release' ? [place.file] : [])));
    objects.push(...installs.flatMap((install) => ofInstall(install, read)));
    return { objects: [...objects, ...installs.flatMap((install) => releaseObjects(install, files))], problems };
  },
  fill: renderCharts,
};

/** Values of any name that an installation is given, unless they are `read` already, or others may change them. */
function ofInstall(install: Install, read: ReadonlySet<string>): DeclaredObject[] {
  const { release, chart, repository, version, values, set, isWhole, place } = install;
  const [root, ...more] = values;
  const publisher = publisherAt(repository);
  if (publisher === null || !root || more.length > 0 || !isWhole || read.has(root.place.file)) return [];
  if (!/^(redis|valkey)$/.test(chart) || set.some((path) => !/password|secret/i.test(path))) return [];
  // Before version 14, Bitnami's chart of Redis has other names for its values.
  const isOld = publisher === 'bitnami' && chart === 'redis' && Number(/\d+/.exec(version ?? '')?.[0]) < 14;
  return isOld ? [] : [objectOf(release, publisher, new Values(root), place)];
}

function ofChart(chart: string, files: Files, problems: ReadingProblem[]): DeclaredObject[] {
  const redis = dependenciesOf(chart, files, problems);
  const folder = chart.slice(0, -'Chart.yaml'.length);
  const hosts = templateHosts(folder, redis, files);
  return [
    ...redis.flatMap(({ name, publisher, values, place }) =>
      publisher === null ? [] : [objectOf(name, publisher, values, place)],
    ),
    ...redis.flatMap((each) => dependencyObjects(each, files)),
    ...hosts,
    ...fixedHosts(folder, redis, files),
    ...chartPasswords(folder, redis, hosts, files),
    ...ownSwitches(chart, files),
  ];
}

/** The value by which the primary of Bitnami's chart starts empty in a new pod; null where it keeps its data. */
function lostAtRestart(values: Values): FilePlace | null {
  const role = values.has('primary') ? 'primary' : 'master';
  if (values.flag(`${role}.persistence.enabled`) === false) return values.place(`${role}.persistence.enabled`);
  // These come after the common configuration, and may turn saving on again.
  if (['configuration', 'extraFlags', 'command', 'args'].some((name) => values.has(`${role}.${name}`))) return null;
  const lines = values.text('commonConfiguration') ?? '';
  const lastSave = [...lines.matchAll(/^\s*save\s+(.*)$/gm)].at(-1)?.[1] ?? '';
  const isOff = /^(""|'')\s*$/.test(lastSave) && !/^\s*appendonly\s+["']?yes/im.test(lines);
  return isOff && !values.has('existingConfigmap') ? values.place('commonConfiguration') : null;
}

function objectOf(
  name: string,
  publisher: ChartRelease['publisher'],
  values: Values,
  place: FilePlace,
): ObjectOf<'helm-release'> {
  const { topology, servers, sentinels, image, places, configuration } = releaseOf(publisher, values);
  const [, atLeast] = /^\s*min-(?:replicas|slaves)-to-write\s+(\d+)/m.exec(configuration) ?? [];
  const lost = publisher === 'bitnami' ? lostAtRestart(values) : null;
  const data = {
    publisher,
    topology,
    servers,
    sentinels,
    image,
    places: { ...places, ...(lost && { lostAtRestart: lost }) },
    minReplicasToWrite: atLeast === undefined ? null : Number(atLeast),
  };
  return { kind: 'helm-release', name, place, data };
}
