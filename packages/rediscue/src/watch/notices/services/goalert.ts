import { createHash } from 'node:crypto';
import { bytes, characters, cut, fitting } from '../cut.ts';
import { post } from '../post.ts';
import { defineService } from '../service.ts';
import { linesOf, plain, wordsOf } from '../words.ts';

/**
 * https://github.com/target/goalert/blob/master/alert/alert.go: GoAlert cuts longer texts, and a text message needs a
 * short summary. A dedup of more than 512 characters is cut, too.
 */
const summaryLength = 118;
const detailBytes = 6 * 1_024;
const keyLength = 512;

export default defineService({
  name: 'goalert',
  limits: { everyMs: 100 },
  incidentsOnly: true,
  pages: true,
  message(notice) {
    const { incident, event } = notice;
    // GoAlert changes white space and control characters, and finds nothing by an empty one.
    const isKey = incident !== '' && incident.length <= keyLength && plain(incident) === incident;
    const dedup = isKey ? incident : createHash('sha256').update(incident).digest('hex');
    const words = wordsOf(notice);
    const summary = cut(words.title, summaryLength, characters);
    if (event === 'resolved') return { action: 'close', summary, dedup };
    return {
      summary,
      details: fitting(linesOf(words, summary, { withLink: true }), detailBytes, bytes).join('\n'),
      dedup,
    };
  },
  send: (message, { url }: { url: string }, sending) => post(url, { body: JSON.stringify(message), sending }),
});
