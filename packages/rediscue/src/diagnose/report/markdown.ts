import { clean, milliseconds, place, plural } from '../../common/text/layout.ts';
import { code, commands, escaped, list, page, table } from '../../common/text/markdown.ts';
import { isSerious } from '../judge/causes/traits.ts';
import { areas, unknown } from './areas.ts';
import { byHand, needed } from './by-hand.ts';
import type { Report, ReportedHarm, RootCause } from './contract.ts';
import { isSwitchedOff } from './declared-at.ts';
import { endpointsOf } from './endpoint-facts.ts';
import { evidenceLine } from './evidence-line.ts';
import { leadingFirst } from './leading.ts';
import { seenText } from './links/row.ts';
import { linkRows } from './links/rows.ts';
import type { Render } from './options.ts';
import { sideRows } from './text/sides.ts';
import { symbols, verdictOf } from './verdict/index.ts';

const words = { healthy: 'Healthy', degraded: 'Degraded', down: 'Down', unknown: 'Unknown' } as const;

/** For tickets and chats: causes, evidence and fixes, with the numbers of each server folded away. */
export const renderMarkdown: Render = (report) => {
  const serious = leadingFirst(report).filter(isSerious);
  const lesser = report.rootCauses.filter((root) => !serious.includes(root));
  const blocks = [
    `# ${words[report.status]}: ${title(report)}`,
    ...whoFails(report),
    `Taken ${report.takenAt} in ${milliseconds(report.durationMs)} by ${escaped(report.tool)}. ` +
      `${plural(serious.length, 'root cause')}, ${plural(lesser.length, 'warning')}.`,
    ...serious.flatMap((root, index) => cause(report, root, serious.length > 1 ? `${index + 1}. ` : '')),
    ...(report.harm ? ['## What happened', list(...report.harm.map(harmItem))] : []),
    ...(lesser.length === 0 ? [] : ['## Warnings', lesser.map(warning).join('\n')]),
    ...(report.notChecked.length === 0
      ? []
      : ['## Not checked', list(...report.notChecked.map(({ what, why }) => `${escaped(what)}: ${escaped(why)}`))]),
    ...report.targets.flatMap(({ name }) => endpointsOf(report, name).flatMap(measurementTable)),
  ];
  return page(blocks);
};

/** The verdict and the table of links, as on the first screen. */
function whoFails(report: Report): string[] {
  const { mark, sentence } = verdictOf(report);
  const rows = linkRows(report).map((row) => [
    symbols[row.mark],
    ...[row.who, row.address ?? '', seenText(row)].map(escaped),
  ]);
  return [
    `**${symbols[mark]} ${escaped(sentence)}**`,
    ...(rows.length === 0 ? [] : [table(['', 'Who', 'Address', 'What was seen'], ...rows)]),
  ];
}

/** The targets that the verdict is about: those with a fault; without one, those that were checked. */
function title(report: Report): string {
  const { look, status, targets, rootCauses } = report;
  if (targets.length === 0) return 'no Redis found';
  const names = (some: Report['targets']) =>
    some.map(({ name }) => `${code(name)}${isSwitchedOff(report, name) ? ' (switched off)' : ''}`).join(', ');
  const hurt = new Set(rootCauses.filter(isSerious).map(({ target }) => target));
  const affected = targets.filter(({ name }) => hurt.has(name));
  if (affected.length > 0) return names(affected);
  const unchecked = targets.filter(({ looked }) => !looked);
  if (look === 'files' || status !== 'healthy' || unchecked.length === 0 || unchecked.length === targets.length)
    return names(targets);
  return `${names(targets.filter(({ looked }) => looked))} (not checked: ${names(unchecked)})`;
}

function cause(report: Report, root: RootCause, number: string): string[] {
  return [
    `## ${number}${escaped(root.summary)}`,
    [
      `${code(root.code)} (${root.severity}${root.basis === 'inferred' ? ', inferred' : ''})`,
      ...(root.target === null ? [] : [code(root.target)]),
      ...root.where.map((where) => code(place(where))),
    ].join(', '),
    ...(root.question ? [escaped(root.question.text)] : []),
    '### Why',
    root.chain
      .map((link, index) =>
        [`${index + 1}. ${escaped(link.why)} (${code(link.code)})`, ...seen(report, link.evidence, link.code)].join(
          '\n',
        ),
      )
      .join('\n'),
    ...(root.sides ? ['### Both sides', table(...sideRows(root.sides).map((row) => row.map(escaped)))] : []),
    ...(root.likely ? ['### Likely causes', list(...root.likely.map(escaped))] : []),
    ...(root.remedies.length === 0 ? [] : ['### Fix']),
    ...root.remedies.flatMap((remedy) => [
      `**${escaped(remedy.title)}** (${remedy.risk})`,
      ...[...byHand(remedy), ...needed(remedy)].map(escaped),
      ...(remedy.commands.length === 0 ? [] : [commands(...remedy.commands.map(clean))]),
      `Check: ${remedy.verifyIsObservation ? escaped(remedy.verify) : code(remedy.verify)}`,
    ]),
  ];
}

function seen(report: Report, ids: readonly string[], of: string): string[] {
  return ids.flatMap((id) => {
    const entry = report.evidence.find((each) => each.id === id);
    const line = entry === undefined ? null : evidenceLine(entry, of);
    return entry === undefined || line === null
      ? []
      : [`   - ${id} ${entry.probe} of ${code(entry.subject)}: ${escaped(line)}`];
  });
}

const harmItem = ({ summary, next: { title, command } }: ReportedHarm): string =>
  `${escaped(`${summary} ${title}`)}${command === null ? '.' : `: ${code(command)}`}`;

function warning({ summary, code: name, where, remedies }: RootCause): string {
  const [first] = remedies[0] ? [...byHand(remedies[0]), ...remedies[0].commands] : [];
  return (
    `- ${escaped(summary)} ` +
    `(${[name, ...where.map(place)].map(code).join(', ')})${first === undefined ? '' : ` Fix: ${code(first)}`}`
  );
}

/** Nothing for a server of which nothing is known. */
function measurementTable(at: ReturnType<typeof endpointsOf>[number]): string[] {
  const rows = areas(at).flatMap(({ name, figures: all }) =>
    all.filter(({ text }) => text !== unknown).map((figure) => [name, escaped(figure.name), escaped(figure.text)]),
  );
  if (rows.length === 0) return [];
  return [
    `<details><summary>Numbers of ${escaped(at.subject)}</summary>`,
    table(['Area', 'Name', 'Value'], ...rows),
    '</details>',
  ];
}
