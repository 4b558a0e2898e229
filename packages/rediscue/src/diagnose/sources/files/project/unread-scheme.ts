import { schemeNamed, type Target } from '../../../../redis/target/index.ts';
import type { Files, Use } from '../reading.ts';

const parsesUrl = /\b(?:urlparse|urlsplit|URI\.(?:parse|create)|new UR[LI]|parse_url|url\.[Pp]arse)\(/;
const takesHost = /\.(?:host(?:name)?|Host(?:name)?|getHost)\b|\[["']host["']\]/;

const scheme = `["'](?:rediss?:?|(?:rediss?)?://)["']`;
const asks = String.raw`(?:starts?_?with|includes?|contains|indexOf|HasPrefix)\??\([^)\n]{0,80}`;
const testsScheme = new RegExp(String.raw`${asks}${scheme}|${scheme} (?:not )?in\b|/\^rediss?\??:`, 'i');

/** Code that asks whether its address has a scheme takes it in both forms. */
export const takesBothForms = ({ place }: Use, files: Files): boolean => testsScheme.test(files.text(place.file) ?? '');

/** If the way to the client wasn't followed, the file that reads the URL shows what happens to it. */
function ignoresScheme({ library, lost, place }: Use, files: Files): boolean {
  if (library !== null) return lost?.parts.includes('tls') === true;
  const code = files.text(place.file) ?? '';
  return parsesUrl.test(code) && takesHost.test(code);
}

/** Code that takes only the host, the port and the password from a URL works with any scheme, such as `http://`. */
export function acceptUnreadScheme({ fact }: Target, readers: readonly Use[], files: Files): void {
  const isUnknownScheme = ({ kind, part, text }: Target['fact']['problems'][number]) =>
    kind === 'invalid-url' && part === 'scheme' && text !== null && schemeNamed(text) === undefined;
  // `https://` asks for TLS, which such code doesn't turn on.
  if (fact.tls || !fact.problems.some(isUnknownScheme)) return;
  const clients = readers.filter(({ library }) => library !== null);
  const deciding = clients.length > 0 ? clients : readers;
  if (deciding.length > 0 && deciding.every((use) => ignoresScheme(use, files)))
    fact.problems = fact.problems.filter((each) => !isUnknownScheme(each));
}
