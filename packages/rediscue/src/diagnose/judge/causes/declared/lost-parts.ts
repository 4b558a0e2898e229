import type { ProgramView } from '../define.ts';
import { inConnections } from './faults.ts';
import { placeText, sourceText } from './places.ts';

/** User names that servers without users of their own are given, and that clients may leave out. */
const anyName = /^(?:|default|h|x|user|username|redis|none|ignored)$/i;

const hasUsers = ({ server }: ProgramView): boolean =>
  server === null || server.settings.some(({ name }) => name === 'aclfile' || name === 'user');

const partTexts = {
  username: { what: 'the user name', so: 'logs in as `default`', option: 'username' },
  password: { what: 'the password', so: 'sends none', option: 'password' },
  tls: { what: 'that it asks for TLS', so: 'connects without TLS', option: 'tls' },
} as const;

/** Code takes the URL apart that it is given, and hands on only some of its parts. */
export const lostPart = (part: keyof typeof partTexts) =>
  inConnections(({ target, consumer, server, link }) => {
    const { declared } = target;
    const lost = consumer.client?.lost;
    if (!declared || !lost?.parts.includes(part)) return null;
    const { username, password, tls } = declared;
    const isGiven = {
      username: password.set && !anyName.test(username ?? '') && (server === null || hasUsers(server)),
      password: password.set && link?.password !== 'server-has-none',
      tls,
    }[part];
    if (!isGiven) return null;
    const { what, so, option } = partTexts[part];
    return {
      which: [consumer.name, part],
      summary:
        `The code takes apart ${sourceText(target)} and leaves out ${what}` +
        `${part === 'username' ? ` \`${username}\`` : ''} (${placeText(lost.place)}), so it ${so}.`,
      why: `the code leaves out ${what} of the URL`,
      where: [lost.place],
      fix: `Give the client \`${option}\` from the URL as well, or the whole URL`,
    };
  });
