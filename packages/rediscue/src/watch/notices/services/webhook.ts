import { createHmac } from 'node:crypto';
import { post } from '../post.ts';
import { recordOf } from '../record.ts';
import { defineService } from '../service.ts';

/**
 * `X-Rediscue-Signature: sha256=` and the HMAC-SHA256, in hexadecimal digits, of the timestamp, a dot and the body. The
 * timestamp, in seconds, is in `X-Rediscue-Timestamp`: a receiver refuses an old one, which prevents replays.
 */
function signature(key: string, body: string, now: number): Record<string, string> {
  const timestamp = String(Math.floor(now / 1000));
  const digest = createHmac('sha256', key).update(`${timestamp}.${body}`).digest('hex');
  return { 'x-rediscue-timestamp': timestamp, 'x-rediscue-signature': `sha256=${digest}` };
}

export default defineService({
  name: 'webhook',
  limits: { everyMs: 0 },
  message: recordOf,
  send(message, { url, key }: { url: string; key?: string }, sending) {
    const body = JSON.stringify(message);
    return post(url, { body, headers: key === undefined ? {} : signature(key, body, sending.now), sending });
  },
});
