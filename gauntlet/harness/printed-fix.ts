import type { Report, RootCause } from '../../packages/rediscue/src/diagnose/report/contract.ts';
import { leadingFirst } from '../../packages/rediscue/src/diagnose/report/leading.ts';
import { isLeftToRunbook, isLeftToWayOn } from '../../packages/rediscue/src/diagnose/report/offer.ts';
import { plain } from '../../packages/rediscue/src/diagnose/report/options.ts';
import { renderText } from '../../packages/rediscue/src/diagnose/report/text.ts';
import { isSerious } from './judge-run.ts';

/** The first fix, as a person finds it on the screen. */
export interface PrintedFix {
  commands: string[];
  /** All that the screen says about this cause. */
  text: string;
  isRunbook?: true;
}

/** `screen`: what the diagnosis printed. Only `-v` shows the commands for a warning. */
export function printedFix(screen: string, report: Report): PrintedFix {
  const [root] = leadingFirst(report);
  if (root !== undefined && isSerious(root)) {
    const [first] = root.remedies;
    // A checked runbook takes the place of the steps by hand, and has a trial of its own.
    const unchecked = { ...report, rootCauses: report.rootCauses.map(withoutOffers) };
    const isHidden = first && (isLeftToRunbook(first) || isLeftToWayOn(first));
    return ofCause(isHidden ? renderText(unchecked, plain) : screen, first?.title ?? '');
  }
  const details = renderText(report, { verbose: true, colour: false, unicode: true, width: 10_000 });
  const text = /^Warnings \(\d+\)\n {2}- .*\n(?: {4}.*\n)*/m.exec(details)?.[0] ?? '';
  return { commands: commandsIn(text, 6), text };
}

const withoutOffers = (root: RootCause): RootCause => ({
  ...root,
  remedies: root.remedies.map(({ offer: _, ...fix }) => fix),
});

/** The fix is the paragraph that begins with its title. */
function ofCause(screen: string, title: string): PrintedFix {
  const letters = (text: string) => text.toLowerCase().replace(/\W/g, '');
  const paragraphs = screen.split('\n\n');
  const at = paragraphs.findIndex((each) =>
    [title, `or ${title}`].some((one) => letters(each).startsWith(letters(one))),
  );
  return { commands: commandsIn(paragraphs[at] ?? '', 4), text: paragraphs.slice(0, at + 1).join('\n\n') };
}

/** Every line with this indentation is pasted. */
const commandsIn = (text: string, indent: number): string[] =>
  text
    .split('\n')
    .filter((line) => line.startsWith(' '.repeat(indent)))
    .map((line) => line.slice(indent));
