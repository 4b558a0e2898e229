import { jsonText } from '../common/json-text.ts';
import type { Report } from '../diagnose/report/contract.ts';
import type { RenderOptions } from '../diagnose/report/options.ts';
import type { VerifyReport } from './contract.ts';
import { renderJunit } from './report/junit.ts';
import { renderMarkdown } from './report/markdown.ts';
import { renderText } from './report/text.ts';

export { verify } from './run.ts';

type Render = (report: VerifyReport, diagnosis: Report, options: RenderOptions) => string;

export const formats = {
  text: renderText,
  json: (report) => jsonText(report),
  markdown: renderMarkdown,
  junit: renderJunit,
} as const satisfies Record<string, Render>;
