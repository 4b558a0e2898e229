import { withheldPasswordText } from '../../../../facts/withheld-password.ts';
import { inSettings, placeOf } from '../declared/places.ts';
import type { CauseFinding } from '../define.ts';
import { change } from '../fixes/index.ts';
import type { EndpointView } from '../view.ts';

/** The server asks for a password, and the only one is in a file that the app doesn't load. */
export function withheldPassword(at: EndpointView): CauseFinding | null {
  const withheld = at.target.declared?.withheldPassword;
  if (withheld === undefined) return null;
  const { why, fix } = withheldPasswordText(withheld);
  return {
    ...inSettings(at),
    summary: `${at.subject} needs a password. ${why}.`,
    why: `${at.subject} answers -NOAUTH`,
    evidence: ['auth', 'speak', 'target'],
    remedies: [change(fix, placeOf(at.target))],
  };
}
