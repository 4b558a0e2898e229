// A template shows what a deployment may have been given, and never what it has.
import type { AppLogFact } from '../../../../facts/index.ts';
import { placeText } from '../declared/places.ts';
import type { CauseFinding } from '../define.ts';
import { fix } from '../fixes/index.ts';
import { sentences } from './logged-words.ts';

/** Adds the placeholder that fits a given log to what was seen there. */
export function besideTemplate(
  { templates = [], environments }: AppLogFact,
  seen: string,
): Partial<CauseFinding> | null {
  const [first, ...others] = templates;
  if (first === undefined) return null;
  const { variable, part, text, place } = first;
  const what = part === 'url' ? 'URL' : part;
  const same = others.filter((each) => each.variable === variable);
  const names = [...new Set([first, ...same].map(({ environment }) => environment))];
  const deployment = names.includes(null) ? 'your deployment' : `the deployment of ${names.join(' or ')}`;
  return {
    summary: sentences(
      seen,
      `The template ${placeText(place)} has a placeholder for the ${what} in ${variable}${text ? ` (${text})` : ''}.`,
      "That could cause this error, but the deployment's own settings weren't checked.",
    ),
    where: [first, ...same].map((each) => each.place),
    likely: false,
    // This machine's Redis may be down too, which says nothing about a deployment.
    ...(environments === undefined && { concerns: [], causedBy: ['config/placeholder-value'] }),
    remedies: fix(`Check that ${variable} has the real ${what} in ${deployment}`),
  };
}
