import { signalWithin } from '../common/deadline.ts';
import { reasonOf } from '../common/request-error.ts';
import { CheckFailed } from '../redis/checks/check.ts';
import { decoded } from '../watch/notices/post.ts';

const answerMs = 10_000;
const mostHops = 3;
/** All rules of a large Prometheus have a few megabytes. */
const maxBytes = 64 * 1024 * 1024;

export interface Answer {
  status: number;
  type: string;
  text: string;
}

interface Asking {
  signal: AbortSignal;
  headers?: Readonly<Record<string, string>>;
  /** Sent as JSON, with POST. */
  body?: unknown;
}

/** The address without a login, for messages. */
export const shownUrl = (url: string): string => withoutLogin(url).replace(/\/$/, '');

function withoutLogin(url: string): string {
  const at = new URL(url);
  at.username = '';
  at.password = '';
  return at.href;
}

/**
 * Asks another program over HTTP. A login in the URL only goes there. Redirects are only followed to the same server,
 * and from HTTP to HTTPS. Throws CheckFailed if nothing answers.
 */
export async function ask(url: string, asking: Asking, hops = 0): Promise<Answer> {
  const { signal, headers = {}, body } = asking;
  const { username, password } = new URL(url);
  const login = [username, password].map(decoded).join(':');
  try {
    const response = await fetch(withoutLogin(url), {
      method: body === undefined ? 'GET' : 'POST',
      headers: {
        'user-agent': 'rediscue',
        ...(login === ':' ? {} : { authorization: `Basic ${Buffer.from(login).toString('base64')}` }),
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...headers,
      },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      redirect: 'manual',
      signal: signalWithin(answerMs, signal),
    });
    const next = body === undefined && hops < mostHops ? redirectOf(response, url) : null;
    if (next !== null) {
      await response.body?.cancel();
      return await ask(next, asking, hops + 1);
    }
    return { status: response.status, type: response.headers.get('content-type') ?? '', text: await textOf(response) };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof CheckFailed) throw error;
    throw new CheckFailed(`${shownUrl(url)} can't be reached: ${reasonOf(error)}.`, null, { cause: error });
  }
}

/** Null for another server: a login must not go there. */
function redirectOf({ status, headers }: Response, url: string): string | null {
  const location = headers.get('location');
  if (status < 300 || status > 399 || location === null || !URL.canParse(location, url)) return null;
  const [at, next] = [new URL(url), new URL(location, url)];
  const isUpgrade = at.hostname === next.hostname && at.protocol === 'http:' && next.protocol === 'https:';
  if (at.origin !== next.origin && !isUpgrade) return null;
  next.username = at.username;
  next.password = at.password;
  return next.href;
}

async function textOf({ body }: Response): Promise<string> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const part of body ?? []) {
    parts.push(part);
    length += part.length;
    if (length > maxBytes) break;
  }
  return Buffer.concat(parts).toString();
}
