import { cut, fitting, jsonBytes } from '../cut.ts';
import { post } from '../post.ts';
import { defineService } from '../service.ts';
import { type Tone, toneOf } from '../tone.ts';
import { linesOf, wordsOf } from '../words.ts';

/**
 * https://learn.microsoft.com/microsoftteams/platform/webhooks-and-connectors/how-to/add-incoming-webhook: 28 KB for
 * the whole message. Others measured refusals from 21 KB on.
 */
const titleBytes = 2_000;
const textBytes = 16_000;
/** The size of a line without its text. */
const lineBytes = 120;

const styles: Readonly<Record<Tone, string>> = {
  bad: 'attention',
  warning: 'warning',
  good: 'good',
  neutral: 'accent',
};

/** A run of text knows no markdown, where a block of text does. Only dates are put into it: `{{DATE(…)}}`. */
const run = (text: string, look: object = {}) => ({
  type: 'RichTextBlock',
  inlines: [{ type: 'TextRun', text: text.replace(/\{\{(?=(?:DATE|TIME)\()/g, '{ {'), ...look }],
});

export default defineService({
  name: 'teams',
  // The same page: four requests a second.
  limits: { everyMs: 250 },
  message(notice) {
    const words = wordsOf(notice);
    const title = cut(words.title, titleBytes, jsonBytes);
    const lines = fitting(linesOf(words, title, { withLink: false }), textBytes, jsonBytes, lineBytes);
    const actions = [
      { title: 'Acknowledge', url: words.acknowledge },
      { title: 'Open in Rediscue', url: words.link },
    ].flatMap(({ title: text, url }) => (url === null ? [] : [{ type: 'Action.OpenUrl', title: text, url }]));
    return {
      type: 'message',
      attachments: [
        {
          contentType: 'application/vnd.microsoft.card.adaptive',
          content: {
            $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
            type: 'AdaptiveCard',
            version: '1.4',
            body: [
              {
                type: 'Container',
                style: styles[toneOf(notice)],
                bleed: true,
                items: [run(title, { weight: 'Bolder', size: 'Medium' })],
              },
              ...lines.map((text) => run(text)),
            ],
            ...(actions.length === 0 ? {} : { actions }),
            msteams: { width: 'Full' },
          },
        },
      ],
    };
  },
  send: (message, { url }: { url: string }, sending) => post(url, { body: JSON.stringify(message), sending }),
});
