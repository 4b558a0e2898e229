import { replyClass } from '../../../../redis/errors/reply.ts';
import type { EndpointView } from '../define.ts';
import { isFailingOver, quoted, roleOf, sentinelsNaming } from '../live/index.ts';
import { type HarmLine, severityOfTest } from './line.ts';

export interface RefusedTest {
  code: string;
  sentence: string;
  severity?: HarmLine['severity'];
}

/** Our test counts as no harm. But it connects as the app does, so it shows what the app would get now. */
export function refusedTest(at: EndpointView): RefusedTest | null {
  if (!at.isEntry && roleOf(at) !== 'primary') return namedReplica(at);
  const refuses = (what: string, reply: string): RefusedTest => ({
    code: /^-?([A-Z]{2,20})\b/.exec(reply)?.[1] ?? 'ERR',
    sentence: `${at.subject} refuses ${what} now: ${quoted(reply.split('. ')[0])}.`,
  });
  const [auth, select, write] = [at.get('auth'), at.get('select'), at.get('write')];
  const isWrite = write?.step === 'set' && write.error !== null && !at.target.declared?.readOnly;
  const reply = isWrite ? write.reply : write?.readReply;
  if (reply && !isAboutUs(reply))
    return { ...refuses(isWrite ? 'writes' : 'reads', reply), severity: severityOfTest(at) };
  // The rest comes from the app's settings, and not from the server's state.
  const login = auth?.outcome === 'server-has-none' ? auth.tries.find(({ ok }) => !ok) : undefined;
  if (login) return refuses("your app's login", login.reply);
  if (select?.state === 'refused' && select.reply) return refuses(`database ${select.database}`, select.reply);
  return isWrite && reply && /^-?NOPERM .* to run/.test(reply) ? refuses('SET', reply) : null;
}

/** No test key goes to a replica of a group. Its INFO says what a client gets that a Sentinel sends there. */
function namedReplica(at: EndpointView): RefusedTest | null {
  const isUsed = sentinelsNaming(at).length > 0 && !at.target.declared?.readOnly && !isFailingOver(at.target);
  if (!isUsed || at.info('slave_read_only') !== '1') return null;
  const sentence = `${at.subject} refuses writes now: it is a read-only replica.`;
  return { code: 'READONLY', sentence, severity: severityOfTest(at) };
}

/** It is about the key or the user of the test. */
const isAboutUs = (reply: string): boolean =>
  /^-?(?:MOVED|ASK|REDIRECT|TRYAGAIN|NOPERM|NOAUTH)\b/.test(reply) ||
  ['no-right', 'login', 'unknown-command'].includes(replyClass(reply) ?? '');
