import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import type { Target } from '../../../../redis/target/index.ts';
import type { Files, Program, Use } from '../reading.ts';
import { isWithin } from './app-root.ts';
import type { Consumer } from './consumer.ts';
import { subjectOf } from './program-fact.ts';
import { compareLogin, type ServerSettings } from './server-settings.ts';

/** A target from the files, with its declared server and its consumers. */
interface DeclaredConnection {
  target: Target;
  server: Program | null;
  consumers: readonly { name: string }[];
}

/** Code that asks whether there is a password before it gives the client one. */
const asks = new RegExp(
  String.raw`passw(?:or)?d.*(?:isEmpty|isBlank|isNot|hasText|hasLength|isNullOrEmpty|length\(\)|equals\(|[!=]=)|` +
    String.raw`(?:isEmpty|isBlank|isNot\w+|hasText|hasLength|isNullOrEmpty|emptyToNull|trimToNull|equals)` +
    String.raw`\(.*passw(?:or)?d`,
  'i',
);

/** Settings in code that a published image finds in a mounted folder. */
const isMounted = ({ place: { file } }: Use, program: Program | null): boolean =>
  program?.folder === null && program.mounts.some(({ source }) => source !== null && isWithin(file, source));

/** The place that sets a variable to an empty value, as written: Laravel takes `null` for no value at all. */
function emptiedAt(name: string, given: Consumer['given']): FilePlace | null {
  const first = given.flatMap(({ variables }) => variables.filter((each) => each.name === name))[0];
  return first?.value === '' ? first.place : null;
}

/** Clients that log in with an empty password, to servers of the project that have none. */
export function emptyLogins(
  consumers: readonly Consumer[],
  targets: readonly DeclaredConnection[],
  servers: ReadonlyMap<Program, ServerSettings>,
  all: readonly Use[],
  files: Files,
): ObjectOf<'empty-login'>[] {
  const found = targets.flatMap(({ target, server, consumers: users }) => {
    const settings = server ? servers.get(server) : undefined;
    const isOpen =
      settings && compareLogin(settings, { username: null, password: 'any' }).password === 'server-has-none';
    if (!server || !isOpen || target.credentials.password) return [];
    const known = consumers.filter(({ name }) => users.some((user) => user.name === name));
    const given = known.flatMap((each) => each.given);
    const uses = known.flatMap((each) => [...each.uses, ...all.filter((use) => isMounted(use, each.program))]);
    const own = uses.filter(({ place: at, variable }) =>
      target.fact.sources.some(
        ({ name, place }) =>
          (name !== null && name === variable) || (place?.file === at.file && place.line === at.line),
      ),
    );
    return own.flatMap(({ client, emptyPassword, sendsEmpty, library }): ObjectOf<'empty-login'>[] => {
      const text = client ? (files.text(client.file) ?? '') : '';
      if (!client || library === null || asks.test(text)) return [];
      const password = uses.find((use) => use.client === client && use.means.endsWith('_PASSWORD'))?.variable;
      const setAt = emptyPassword ?? (sendsEmpty && password ? emptiedAt(password, given) : null);
      if (!setAt) return [];
      const variable = password && text.includes(password) ? password : null;
      const data = { setAt, server: subjectOf(server), variable };
      return [{ kind: 'empty-login', name: library, place: client, data }];
    });
  });
  return found.filter(({ place }, index) => found.findIndex((each) => each.place === place) === index);
}
