import { unknownPrimary } from './check-sentinel.ts';
import type { Directive, RedisConf } from './conf.ts';

/** Directives that a server refuses because of other lines, including those of included files. */
export function checkWhole({ directives }: RedisConf): RedisConf['problems'] {
  const problems: RedisConf['problems'] = [];
  const refuse = ({ place }: Directive, directive: string, reason: string) =>
    problems.push({ place, kind: 'value', directive, reason });
  const unknown = unknownPrimary(directives);
  if (unknown) {
    const option = `sentinel ${unknown.directive.values[0]?.toLowerCase()}`;
    refuse(
      unknown.directive,
      option,
      `\`${option}\` is for \`${unknown.name}\`, and no line monitors a primary of this name`,
    );
  }
  for (const [word, again] of [
    ['user', secondOf(directives.filter(({ name }) => name === 'user').map((each) => [each.values[0], each]))],
    [
      'sentinel monitor',
      secondOf(
        directives
          .filter(({ name, values }) => name === 'sentinel' && /^monitor$/i.test(values[0] ?? ''))
          .map((each) => [each.values[1], each]),
      ),
    ],
  ] as const)
    if (again) refuse(again, word, `\`${word}\` is there a second time for the same name`);
  return problems;
}

/** The first line whose name another one before it has. */
function secondOf(lines: readonly (readonly [name: string | undefined, line: Directive])[]): Directive | null {
  const known = new Set<string>();
  for (const [name, line] of lines) {
    if (name === undefined) continue;
    if (known.has(name)) return line;
    known.add(name);
  }
  return null;
}
