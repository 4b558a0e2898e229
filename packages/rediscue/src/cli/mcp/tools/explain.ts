import { z } from 'zod';
import { explainText } from '../../../diagnose/explain-text.ts';
import type { Explanation } from '../../../diagnose/sources/error-text/contract.ts';
import { explainErrors } from '../../../diagnose/sources/error-text/index.ts';
import { readErrors } from '../../../redis/errors/read/index.ts';
import { mcpErrors } from '../errors.ts';
import { visible } from '../fence.ts';
import { defineTool, type Use } from '../tool.ts';
import { data, evidence } from './parts.ts';

/** Characters of evidence at once. */
const pageLength = 6_000;

/** Errors at once. The evidence has all of them. */
const maxErrors = 3;

function errorsAnswer(explanation: Explanation, use: Use) {
  const errors = explanation.errors.slice(0, maxErrors).map(({ text, address, source, notes, check, ...own }) => ({
    ...own,
    data: { text, address, source, notes, check },
  }));
  return {
    errors,
    evidence: use.keep(explanation),
    ...(errors.length === 0 && { data: { unknown: explanation.unknown } }),
  };
}

const explainMessage = (message: string, use: Use) => errorsAnswer(explainErrors(readErrors(message)), use);

/** The code of a cause, the ID of an error, or an error of one word. */
async function explainWord(word: string, use: Use) {
  const found = await explainText({ words: [word] }, use.context);
  if (found?.kind === 'errors') return errorsAnswer(found.document, use);
  if (found !== null) return { code: word, title: found.document.title, meaning: found.document.meaning };
  const { explainCode } = await import('../../../diagnose/explain-code.ts');
  const { code, severity, title, meaning, detection, advice } = explainCode(word);
  return { code, severity, title, meaning, detection, advice };
}

export default defineTool({
  name: 'explain',
  what: 'Explain an error message or log (`text`), the code of a cause, or the evidence behind an ID such as r3.e7.',
  isPaged: true,
  input: z.strictObject({
    id: z.string().max(200).optional(),
    text: z.string().max(1_000_000).optional(),
    from: z.int().min(0).default(0).describe('`next` of the page before'),
  }),
  output: z.object({
    code: z.string().optional(),
    severity: z.string().optional(),
    title: z.string().nullable().optional(),
    meaning: z.string().optional(),
    detection: z.string().optional(),
    advice: z.string().optional(),
    errors: z.array(z.unknown()).optional(),
    evidence: evidence.optional(),
    data: data.optional(),
    next: z.int().optional(),
  }),
  run: async ({ id, text: message, from }, use) => {
    if (message !== undefined && id === undefined) return explainMessage(message, use);
    if (id === undefined || message !== undefined) throw mcpErrors.idOrText({});
    // Models also put a message into `id`.
    if (!/^r\d+(\.|$)/.test(id)) return /[\sA-Z]/.test(id) ? explainMessage(id, use) : explainWord(id, use);
    const text = visible(JSON.stringify(use.evidence(id)));
    const next = from + pageLength;
    return { evidence: id, data: text.slice(from, next), ...(next < text.length && { next }) };
  },
});
