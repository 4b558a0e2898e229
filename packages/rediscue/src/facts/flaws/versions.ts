/** The order of dpkg, which is also right for plain versions such as `7.4.11`. */
export function compareVersions(one: string, other: string): number {
  const [left, right] = [partsOf(one), partsOf(other)];
  return left.map((part, index) => comparePart(part, right[index] ?? '')).find((order) => order !== 0) ?? 0;
}

/** Epoch, upstream version and revision. */
function partsOf(version: string): string[] {
  const [, epoch = '', rest = ''] = /^(?:(\d+):)?(.*)$/s.exec(version) ?? [];
  const dash = rest.lastIndexOf('-');
  return dash === -1 ? [epoch, rest, ''] : [epoch, rest.slice(0, dash), rest.slice(dash + 1)];
}

/** Text and numbers take turns. */
function comparePart(one: string, other: string): number {
  const [left = [], right = []] = [one, other].map((part) => [...part.matchAll(/(\D*)(\d*)/g)]);
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    const [[, text = '', number = ''] = [], [, otherText = '', otherNumber = ''] = []] = [left[index], right[index]];
    for (let at = 0; at < Math.max(text.length, otherText.length); at += 1)
      if (text[at] !== otherText[at]) return rank(text[at]) - rank(otherText[at]);
    if (Number(number) !== Number(otherNumber)) return Number(number) - Number(otherNumber);
  }
  return 0;
}

/** A tilde comes before the end, and letters before other signs. */
function rank(character: string | undefined): number {
  if (character === undefined) return 0;
  return character === '~' ? -1 : character.charCodeAt(0) + (/[a-z]/i.test(character) ? 0 : 256);
}

export const isBefore = (one: string, other: string): boolean => compareVersions(one, other) < 0;

/** `7.0.15` of `5:7.0.15-1~deb12u7`. */
export const upstreamOf = (version: string): string => /^(?:\d+:)?(\d+(?:\.\d+)*)/.exec(version)?.[1] ?? '';

/** `7.0` of the same. */
export const branchOf = (version: string): string => upstreamOf(version).split('.', 2).join('.');
