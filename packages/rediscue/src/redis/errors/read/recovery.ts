import type { Entry } from './entry.ts';
import { namesRedis } from './service.ts';

/** A later entry that ends an error. */
export interface Recovery {
  /**
   * `recovered`: it says that Redis works again. `restarted`: it only says that the app has started, so the error may
   * belong to a run that is over.
   */
  kind: 'recovered' | 'restarted';
  line: number | null;
  at: string | null;
}

const started =
  /startup complete|started in \d{1,6}(?:\.\d+)? seconds|server (?:is )?(?:listening|started)|listening (?:on|at)\b/i;
const works = new RegExp(
  String.raw`\b(?:re)?connected\b|connection (?:re-?)?(?:established|restored|is ready|ok)|\bready to accept\b|` +
    String.raw`\b(?:redis|valkey)\b.{0,20}\b(?:ready|up|healthy|ok|available|online)\b`,
  'i',
);
const fails = /not |n't |fail|error|unable|lost|refused|timed? ?out|waiting|trying|retry|disconnect|closed/i;
/** The words of `works` in a denial, a question or an attempt: `connected: false`, `checking if Redis is ready`. */
const isOpen = new RegExp(
  String.raw`(?:connected|ready|up|healthy|ok|available|online)["']?[\s:=?]{1,3}(?:false|no|0)(?![\w.])|` +
    String.raw`\b(?:down|offline|un(?:available|healthy|reachable)|no longer|never|without (?:redis|valkey))\b|` +
    String.raw`\b(?:if|whether|until|ensur\w+|make sure|(?:gave|\w+ing) up)\b`,
  'i',
);
/** What follows a plain statement is about the past or the next step: `Redis reconnected after being down`. */
const remark = /(?:\bafter\b|\(was\b|(?<=[,;.] )(?!giving)\w+ing\b)(?!.*(?:redis|valkey)).*/i;

function saysWorking(text: string): boolean {
  if (!works.test(text)) return false;
  const statement = text.replace(remark, '');
  return !isOpen.test(works.test(statement) ? statement : text);
}

/** Checks whether a log entry reports a recovery of Redis, or of the named dependency. */
export function recoveryIn({
  message,
  module,
}: Entry): ((dependency: string | null) => Recovery['kind'] | null) | null {
  const text = message.slice(0, 2000);
  const [isStart, isWorking] = [started.test(text), saysWorking(text)];
  if (!(isStart || isWorking) || fails.test(text)) return null;
  return (dependency) => {
    const isAboutIt =
      dependency !== null &&
      (text.toLowerCase().includes(dependency.toLowerCase()) ||
        (dependency === 'redis' && namesRedis(`${text} ${module ?? ''}`)));
    if (isWorking && isAboutIt) return 'recovered';
    return isStart ? 'restarted' : null;
  };
}
