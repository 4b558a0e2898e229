import { clean } from '../../common/text/layout.ts';
import type { DeploymentRecord } from './schema.ts';

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === 'string' && value.trim() !== '' && value.length <= 2_000;
const fits =
  (pattern: RegExp): Check =>
  (value) =>
    typeof value === 'string' && pattern.test(value);

/** The same checks as `DeploymentRecord`. The agent avoids zod, which would take a sixth of its memory. */
const checks: Readonly<Record<keyof DeploymentRecord, Check>> = {
  schema: (value) => value === 1,
  kind: fits(/^(?:deployment|migration)$/),
  result: fits(/^(?:success|rolled-back|failed)$/),
  app: isText,
  image: isText,
  commit: fits(/^[0-9a-f]{7,64}$/),
  by: isText,
  startedAt: (value) => fits(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/)(value) && !Number.isNaN(Date.parse(String(value))),
  seconds: (value) => Number.isSafeInteger(value) && Number(value) >= 0,
  run: (value) => isText(value) && URL.canParse(String(value)),
};

/** A line of `deployments.jsonl`; null where it is broken, or of a newer release. */
export function recordIn(line: string): DeploymentRecord | null {
  try {
    const given = JSON.parse(line) as DeploymentRecord | null;
    const isWhole = Object.entries(checks).every(([name, check]) => check(given?.[name as keyof DeploymentRecord]));
    return given !== null && isWhole ? { ...given, app: clean(given.app), by: clean(given.by) } : null;
  } catch {
    return null;
  }
}

/** If a pipeline was killed in the middle of a line, the next record follows on the same line. */
export const restOf = (line: string): string => line.slice(Math.max(0, line.lastIndexOf('{"schema"')));
