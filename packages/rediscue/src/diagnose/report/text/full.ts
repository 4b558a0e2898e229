import { clean, place, wrap } from '../../../common/text/layout.ts';
import type { Paint } from '../../../common/text/paint.ts';
import { byHand, needed, notesOf } from '../by-hand.ts';
import type { Report, RootCause } from '../contract.ts';
import { evidenceLine } from '../evidence-line.ts';
import { refusalOf } from '../offer.ts';
import type { RenderOptions } from '../options.ts';
import { queueTableOf } from '../queue-table.ts';
import { sidesOrGuesses } from './app.ts';
import { onlyRun } from './cause.ts';

/** Everything known about one cause, for `-v`: its code, the chain with its evidence, and every fix with its risk. */
export function fullCause(
  report: Report,
  root: RootCause,
  number: number | null,
  options: RenderOptions,
  paint: Paint,
): string[] {
  const width = options.width - 2;
  const about = [
    root.code,
    root.severity,
    ...(root.basis === 'inferred' ? [root.basis] : []),
    ...root.where.map(place),
    ...(report.targets.length > 1 && root.target !== null ? [root.target] : []),
  ]
    .map(clean)
    .join(' · ');
  const bold = (text: string) => wrap(clean(text), width, '  ').map((line) => paint('bold', line));
  return [
    ...bold(`${number === null ? '' : `${number}. `}${clean(root.summary)}`),
    ...wrap(about, width, '  ').map((line) => paint('dim', line)),
    ...(root.question ? ['', ...bold(root.question.text)] : []),
    '',
    ...queueTableOf(report, root, options),
    ...sidesOrGuesses(root, options),
    ...why(report, root, options, paint),
    ...fixes(report, root, options, paint),
  ];
}

/** Symptom first, the cause last, each with what was seen. */
function why(report: Report, root: RootCause, { width }: RenderOptions, paint: Paint): string[] {
  const links = root.chain.length > 0 ? root.chain : [{ code: root.code, why: root.summary, evidence: root.evidence }];
  const seen = new Set<string>();
  const lines = links.flatMap((link, index) => {
    // The last link is the cause, whose sentence is above already.
    const isRepeated = links.length === 1 && link.why === root.summary;
    const fresh = link.evidence.filter((id) => !seen.has(id));
    for (const id of fresh) seen.add(id);
    const facts = fresh.flatMap((id) => {
      const entry = report.evidence.find((each) => each.id === id);
      const line = entry === undefined ? null : evidenceLine(entry, link.code);
      return entry === undefined || line === null
        ? []
        : [`${entry.id} ${entry.probe} of ${clean(entry.subject)}: ${clean(line)}`];
    });
    const step = `${index + 1}. `;
    const because = index === 0 ? '' : 'because: ';
    return [
      ...(isRepeated
        ? []
        : wrap(
            `${because}${clean(link.why)} (${link.code})`,
            width - 4 - step.length,
            `    ${' '.repeat(step.length)}`,
            `    ${step}`,
          )),
      ...facts.flatMap((fact) =>
        wrap(fact, width - 9, isRepeated ? '      ' : '         ', isRepeated ? '    - ' : '       - ').map((line) =>
          paint('dim', line),
        ),
      ),
    ];
  });
  return lines.length === 0 ? [] : [`  ${paint('bold', 'Why')}`, ...lines, ''];
}

const riskColour = { safe: 'green', disruptive: 'yellow', destructive: 'red' } as const;

function fixes(report: Report, root: RootCause, options: RenderOptions, paint: Paint): string[] {
  const { width } = options;
  if (root.remedies.length === 0) return [`  What to do: ${paint('cyan', `rediscue explain ${root.code}`)}`];
  const lines: string[] = [];
  for (const [index, remedy] of root.remedies.entries()) {
    const fixLabel = index === 0 ? 'Fix' : 'Or';
    const label = remedy.changes ? fixLabel : 'See';
    // The label already says `See`.
    const title = clean(remedy.title).replace(new RegExp(`^${label} `), '');
    const [first = '', ...more] = wrap(`${title} [${remedy.risk}]`, width - 7, '       ', '');
    const risk = (line: string) => line.replace(/\[\w+\]$/, (mark) => paint(riskColour[remedy.risk], mark));
    lines.push(
      `  ${paint('bold', label.padEnd(3))}  ${risk(first)}`,
      ...more.map(risk),
      ...byHand(remedy).map((line) => `  ${clean(line)}`),
    );
    lines.push(...needed(remedy).map((line) => `  ${paint('dim', line)}`));
    // Commands keep their lines whole, so that they can be copied.
    for (const command of remedy.commands) lines.push(`    ${paint('cyan', clean(command))}`);
    for (const run of onlyRun(report, { ...root, remedies: [remedy] }, options))
      lines.push(`    ${paint('cyan', run)}`);
    lines.push(...refusalOf(remedy).flatMap((line) => wrap(clean(line), width - 2, '  ')));
  }
  const checks = new Map(root.remedies.map(({ verify, verifyIsObservation }) => [clean(verify), verifyIsObservation]));
  return [
    ...lines,
    '',
    `  ${paint('bold', 'Check')}`,
    // Commands are never broken, so that they can be copied.
    ...[...checks]
      .slice(0, 2)
      .flatMap(([check, isSeen]) => (isSeen ? wrap(check, width - 2, '  ') : [`    ${paint('cyan', check)}`])),
  ];
}

export function allWarnings(
  report: Report,
  roots: readonly RootCause[],
  options: RenderOptions,
  paint: Paint,
): string[] {
  const { width } = options;
  if (roots.length === 0) return [];
  return [
    paint(['yellow', 'bold'], `Warnings (${roots.length})`),
    ...roots.flatMap((root) => [
      ...wrap(
        `${clean(root.summary)} (${[root.code, ...root.where.map(place)].join(', ')})`,
        width - 4,
        '    ',
        '  - ',
      ),
      ...(root.remedies[0] ? commandsOf(root.remedies[0], width, paint) : []),
      ...onlyRun(report, root, options).map((line) => `      ${paint('cyan', line)}`),
    ]),
  ];
}

/** The commands of a fix, or what a person has to do. */
function commandsOf(remedy: RootCause['remedies'][number], width: number, paint: Paint): string[] {
  const hands = byHand(remedy);
  if (hands.length + remedy.commands.length === 0) return wrap(clean(remedy.title), width - 4, '    ');
  return [
    ...hands.map(clean),
    ...notesOf([remedy]).map((line) => paint('dim', line)),
    ...remedy.commands.map((line) => `  ${paint('cyan', clean(line))}`),
  ].map((line) => `    ${line}`);
}

/** Everything that could not be checked, with its reason. */
export function allUnchecked({ notChecked }: Report, { width }: RenderOptions, paint: Paint): string[] {
  if (notChecked.length === 0) return [];
  return [
    paint('bold', `Not checked (${notChecked.length})`),
    ...notChecked.flatMap(({ what, why: reason }) =>
      wrap(`${clean(what)}: ${clean(reason)}`, width - 4, '    ', '  - ').map((line) => paint('dim', line)),
    ),
  ];
}
