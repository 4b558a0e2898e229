import { clean, place, plural, wrap } from '../../../common/text/layout.ts';
import type { Paint } from '../../../common/text/paint.ts';
import { showsValue } from '../../../common/text/shown-value.ts';
import type { Report } from '../contract.ts';
import type { RenderOptions } from '../options.ts';
import { type CauseItem, firstFix } from '../same-cause.ts';
import type { FixItem } from '../same-fix.ts';
import { fix as fixText, onlyRun, otherwise } from './cause.ts';
import { sidesText } from './sides.ts';

function problemOf({ root, others }: CauseItem): string {
  const [first] = root.where;
  const at = first === undefined || showsValue(root.summary, first.file) ? '' : ` (${clean(place(first))})`;
  const more = others.length === 0 ? '' : ` (The same in ${plural(others.length, 'more place')}.)`;
  return `${clean(root.summary).replace(/\.?$/, `${at}.`)}${more}`;
}

const problemsOf = (item: FixItem): string => [...new Set([item, ...item.also].map(problemOf))].join(' ');

function marked(text: string, width: number, paint: Paint): string[] {
  const [head = '', ...rest] = wrap(text, width - 4, '    ', '');
  return [`  ${paint(['yellow', 'bold'], '!')} ${head}`, ...rest];
}

/** The problem and its first fix, after a `!`. */
export function warning(report: Report, item: FixItem, options: RenderOptions, paint: Paint): string[] {
  const { root } = item;
  // An urgent one gets all its steps, as a fault does.
  if (root.isUrgent && onlyRun(report, root, options).length === 0)
    return [
      ...marked(problemsOf(item), options.width, paint),
      ...fixText(report, [root], { ...options, width: options.width - 2 }, paint).flatMap((line) =>
        line ? `  ${line}` : [],
      ),
    ];
  const title = clean(firstFix(root)?.title ?? '');
  const fix = title === '' ? '' : ` ${title}${/[.?!]$/.test(title) ? '' : '.'}`;
  return [
    ...marked(`${problemsOf(item)}${fix}`, options.width, paint),
    ...(root.sides ? ['', ...sidesText(root.sides, options.width - 2).map((line) => line && `  ${line}`)] : []),
    ...onlyRun(report, root, options).map((line) => `      ${paint('cyan', line)}`),
    ...otherwise(report, root, { ...options, width: options.width - 2 }, paint).flatMap((line) =>
      line ? `  ${line}` : [],
    ),
  ];
}

/** A problem beside the leading one, without its fix. `isCut`: in one line. */
export function further(item: FixItem, isCut: boolean, { width }: RenderOptions, paint: Paint): string[] {
  const text = problemsOf(item);
  if (!isCut || text.length <= width - 4) return marked(text, width, paint);
  // Whole sentences, or at least whole words.
  const [sentence, word] = [text.lastIndexOf('. ', width - 5), text.lastIndexOf(' ', width - 6)];
  return marked(sentence > 0 ? text.slice(0, sentence + 1) : `${text.slice(0, word)} …`, width, paint);
}
