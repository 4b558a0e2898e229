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
export function differenceOf(before: KeysReport, after: KeysReport): KeysDifference {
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
  for (const change of changes) {
    const same = byPrefix.get(change.prefix);
    byPrefix.set(
      change.prefix,
      same === undefined
        ? change
        : changeOf(change.prefix, sum(same.before, change.before), sum(same.after, change.after)),
    );
  }
  return [...byPrefix.values()].filter(({ growthBytes, growthKeys }) => growthBytes !== 0 || growthKeys !== 0);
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
