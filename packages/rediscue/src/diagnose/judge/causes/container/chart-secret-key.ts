import { faultInFile } from '../declared/faults.ts';
import type { CauseFinding, ProjectView } from '../define.ts';

/** A chart takes its password from a key that the project's Secret does not have, so its Redis never starts. */
export const missingSecretKeys = (project: ProjectView): CauseFinding[] =>
  project.objects('chart-secret').flatMap(({ name, place, data: { chart, key, by, unread } }) => {
    const secrets = project.objects('kubernetes-secret').filter((each) => each.name === name);
    const keys = secrets.flatMap(({ data }) => data.keys);
    if (keys.length === 0 || secrets.some(({ data }) => data.by !== 'Secret') || keys.some((each) => each.name === key))
      return [];
    const meant =
      keys.find((each) => each.name === unread?.key) ?? keys.find((each) => /redis|valkey/i.test(each.name));
    return faultInFile({
      which: name,
      summary:
        `The chart ${chart} reads the key \`${key}\` of the Secret \`${name}\`, which has no such key` +
        `${unread ? `: the chart doesn't read \`${unread.name}\`` : ''}.`,
      fix: meant
        ? `Name the key in the values of this chart, too: \`${by.split('.').at(-1)}: ${meant.name}\``
        : `Add the key \`${key}\` to the Secret \`${name}\``,
      places: [unread?.place ?? place, ...(meant ? [meant.place] : [])],
    });
  });
