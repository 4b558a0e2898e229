import { bytes, cut, fitting } from '../cut.ts';
import { post } from '../post.ts';
import { defineService } from '../service.ts';
import { type Tone, toneOf } from '../tone.ts';
import { linesOf, wordsOf } from '../words.ts';

/**
 * https://docs.ntfy.sh/publish and the notes of release 2.28: longer messages become files, longer titles are refused.
 */
const messageBytes = 4_096;
/** A phone shows no more; ntfy takes 1,024. */
const titleBytes = 250;

const tags: Readonly<Record<Tone, string>> = {
  bad: 'rotating_light',
  warning: 'warning',
  good: 'white_check_mark',
  neutral: 'information_source',
};

export default defineService({
  name: 'ntfy',
  // https://docs.ntfy.sh/publish/#limitations: 60 requests at once, then one in 5 seconds.
  limits: { everyMs: 1_000 },
  message(notice) {
    const words = wordsOf(notice);
    const title = cut(words.title, titleBytes, bytes);
    const lines = fitting(linesOf(words, title, { withLink: false }), messageBytes, bytes);
    return {
      title,
      // Without a message ntfy writes "triggered".
      message: lines.join('\n') || title,
      tags: [tags[toneOf(notice)]],
      // 5 sounds through "do not disturb".
      priority: notice.wake === 'page' && notice.event !== 'resolved' ? 5 : 3,
      ...(words.link === null ? {} : { click: words.link }),
      ...(words.acknowledge === null
        ? {}
        : { actions: [{ action: 'view', label: 'Acknowledge', url: words.acknowledge }] }),
    };
  },
  /** Sent as JSON, because headers only take ASCII. The topic is the last part of the address. */
  send(message, { url, token }: { url: string; token?: string }, sending) {
    const server = new URL(url);
    const topic = server.pathname.replace(/\/+$/, '').replace(/^.*\//, '');
    server.pathname = server.pathname.replace(/[^/]*\/*$/, '');
    return post(server.href, {
      body: JSON.stringify({ topic, ...message }),
      ...(token === undefined ? {} : { headers: { authorization: `Bearer ${token}` } }),
      sending,
    });
  },
});
