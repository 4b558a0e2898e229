import { inSettings, placeOf, placeText, sourceText } from '../declared/places.ts';
import type { CauseFinding, EndpointView, TargetView } from '../define.ts';
import { change } from '../fixes/index.ts';

function passwordLine(target: TargetView): string | undefined {
  const place = placeOf(target, 'password');
  return place?.line === undefined ? undefined : placeText(place);
}

/** A client sends no user name, and another one of the project logs in with the same password and a user name. */
export function unsentUser(at: EndpointView): CauseFinding | null {
  const { target, subject } = at;
  const line = passwordLine(target);
  if (target.declared?.username != null || line === undefined) return null;
  const working = target.project.targets.find(
    (other) =>
      passwordLine(other) === line &&
      other.entries.some((each) => each.subject === subject && each.get('auth')?.outcome === 'accepted'),
  );
  const user = working?.declared?.username;
  if (working === undefined || user == null || user === 'default') return null;
  const place = target.consumers.find(({ client }) => client)?.client?.place;
  const client = place ? `The client in ${placeText(place)}` : 'One client';
  return {
    ...inSettings(at, 'password'),
    summary:
      `${client} sends no user name, so ${subject} refuses its login. The password is right for user ${user} ` +
      `(${sourceText(working, 'username')}).`,
    why: `a client sends no user name to ${subject}`,
    evidence: ['auth', 'target'],
    where: place ?? placeOf(target, 'password'),
    remedies: change(
      'Give that client the user name too, and restart it. In a URL, it stands before the password: ' +
        `\`redis://:\` becomes \`redis://${user}:\``,
      place ?? placeOf(target, 'password'),
    ),
  };
}
