import type { KeysDifference, KeysReport, ReportPrefix } from './contract.ts';

interface Pair {
  prefix: string;
  before: ReportPrefix | undefined;
  after: ReportPrefix | undefined;
}

const nothing = { keys: 0, bytes: 0 };
/** A part that makes up so much of a change explains it. */
const explains = 0.8;
/** A smaller share of the whole change is left out. */
const reportedShare = 0.005;
const maxRows = 200;

/** The prefixes that grew or shrank between two reports. */
export function differenceOf(first: KeysReport, second: KeysReport): KeysDifference {
  const [before, after] = [comparable(first, second), comparable(second, first)];
  const databases = new Set([...before.databases, ...after.databases].map(({ database }) => database));
  const changes = [...databases].flatMap((database) => {
    const [old, now] = [before, after].map(
      (report) => report.databases.find((each) => each.database === database)?.prefixes ?? [],
    ) as [ReportPrefix[], ReportPrefix[]];
    return merged(pairs(old, now).flatMap(changesOf)).map((change) => ({ database, ...change }));
  });
  const moved = changes.reduce((sum, { growthBytes }) => sum + Math.abs(growthBytes), 0);
  return {
    schema: 1,
    before: summary(before),
    after: summary(after),
    prefixes: changes
      .filter(({ growthBytes }) => Math.abs(growthBytes) > moved * reportedShare)
      .toSorted((a, b) => Math.abs(b.growthBytes) - Math.abs(a.growthBytes))
      .slice(0, maxRows),
    notChecked: [...before.notChecked, ...after.notChecked],
  };
}

/** A report without the databases that weren't read for the other one. */
function comparable(report: KeysReport, { source: { database, name } }: KeysReport): KeysReport {
  if (database === undefined || report.source.database !== undefined) return report;
  const databases = report.databases.filter((each) => each.database === database);
  if (databases.length === report.databases.length) return report;
  const gap = { what: 'other databases', why: `${name} names only database ${database}` };
  return { ...report, ...databases.reduce(sum, nothing), databases, notChecked: [...report.notChecked, gap] };
}

const summary = ({ source, keys, bytes }: KeysReport) => ({ name: source.name, at: source.at, keys, bytes });

function pairs(before: readonly ReportPrefix[], after: readonly ReportPrefix[]): Pair[] {
  const names = new Set([...before, ...after].map(({ prefix }) => prefix));
  return [...names].map((prefix) => ({
    prefix,
    before: before.find((each) => each.prefix === prefix),
    after: after.find((each) => each.prefix === prefix),
  }));
}

type Change = Omit<KeysDifference['prefixes'][number], 'database'>;

/** A prefix that is at another level now, because others were added beside it, is the same one. */
function merged(changes: readonly Change[]): Change[] {
  const byPrefix = new Map<string, Change>();
  for (const alike of Map.groupBy(changes, ({ prefix }) => prefix.replace(/\d+/g, '*')).values())
    for (const change of alike) {
      const { prefix } = alike.find((other) => standsFor(other, change)) ?? change;
      const { before = nothing, after = nothing } = byPrefix.get(prefix) ?? {};
      byPrefix.set(prefix, changeOf(prefix, sum(before, change.before), sum(after, change.after)));
    }
  return [...byPrefix.values()].filter(({ growthBytes, growthKeys }) => growthBytes !== 0 || growthKeys !== 0);
}

/** One report has only `shop*:`, and the other one `shop1:`, because it has too few shops to count them together. */
function standsFor(all: Change, one: Change): boolean {
  const numbers = one.prefix.split(/(\d+|\*)/);
  return (
    (all.before.keys + one.after.keys === 0 || all.after.keys + one.before.keys === 0) &&
    all.prefix.split(/(\d+|\*)/).every((part, index) => part === '*' || part === numbers[index])
  );
}

type Size = typeof nothing;
const sum = (one: Size, other: Size): Size => ({ keys: one.keys + other.keys, bytes: one.bytes + other.bytes });
const changeOf = (prefix: string, before: Size, after: Size): Change => ({
  prefix,
  before,
  after,
  growthBytes: after.bytes - before.bytes,
  growthKeys: after.keys - before.keys,
});

/** The change of a prefix, or those below it where they explain it. */
function changesOf({ prefix, before, after }: Pair): Change[] {
  const own = changeOf(prefix, sum(nothing, before ?? nothing), sum(nothing, after ?? nothing));
  const below = pairs(before?.children ?? [], after?.children ?? []).flatMap(changesOf);
  const explained = below.reduce((sum, { growthBytes }) => sum + growthBytes, 0);
  const isExplained =
    below.length > 0 &&
    Math.abs(explained - own.growthBytes) <=
      (1 - explains) * Math.max(Math.abs(own.growthBytes), ...below.map(({ growthBytes }) => Math.abs(growthBytes)));
  if (isExplained) return below;
  return own.growthBytes === 0 && own.growthKeys === 0 ? [] : [own];
}
