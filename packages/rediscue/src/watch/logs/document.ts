import { isoTime } from '../notices/words.ts';
import type { LogLine } from '../store/tables/logs.ts';
import type { LogLines } from './contract.ts';
import type { LogStatus } from './index.ts';

interface LogsInput {
  /** One more than is shown, if there are more. */
  lines: readonly LogLine[];
  causes: readonly { cause: string; count: number }[];
  sources: readonly LogStatus[];
  limit: number;
}

export const logsDocument = ({ lines, causes, sources, limit }: LogsInput): LogLines => ({
  schema: 1,
  lines: lines.slice(0, limit).map(({ at, until, ...line }) => ({ at: isoTime(at), until: isoTime(until), ...line })),
  hasMore: lines.length > limit,
  causes: causes.map(({ cause, count }) => ({ code: cause, count })),
  sources: [...sources],
});
