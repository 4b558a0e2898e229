/** The lines that `make` runs for these goals, in order, as far as plain rules and variables show. */
export function recipeLines(makefile: string, goals: readonly string[]): string[] {
  const values = new Map([['MAKE', 'make']]);
  const expand = (text: string): string =>
    text.replace(/\$\$|\$[({](\w+)[)}]/g, (_, name?: string) => (name ? (values.get(name) ?? `\${${name}}`) : '$'));
  const wordsOf = (text: string): string[] => expand(text).match(/\S+/g) ?? [];
  const rules: { targets: string[]; needs: string[]; lines: string[] }[] = [];
  for (const line of makefile.replace(/\\\r?\n/g, ' ').split(/\r?\n/)) {
    const [, name, value = ''] = /^(?:export +)?([\w.]+)\s*[:?]*=\s*([^#]*)/.exec(line) ?? [];
    const [, targets, needs = ''] = /^([^\s#:=][^#:=]*):([^#]*)/.exec(line) ?? [];
    if (line.startsWith('\t')) rules.at(-1)?.lines.push(line.replace(/^[\s@+-]+/, ''));
    else if (name !== undefined) values.set(name, expand(value.trim()).slice(0, 1000));
    else if (targets !== undefined) rules.push({ targets: wordsOf(targets), needs: wordsOf(needs), lines: [] });
  }
  const done = new Set<string>();
  const linesOf = (goal: string): string[] => {
    if (done.has(goal)) return [];
    done.add(goal);
    return rules
      .filter(({ targets }) => targets.includes(goal))
      .flatMap(({ needs, lines }) => [...needs.flatMap(linesOf), ...lines.map(expand)]);
  };
  const first = rules.flatMap(({ targets }) => targets).find((target) => !target.startsWith('.'));
  return (goals.length > 0 ? goals : [values.get('.DEFAULT_GOAL') ?? first ?? '']).flatMap(linesOf);
}
