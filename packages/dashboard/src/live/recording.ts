/** Answers of the API by path, recorded from a real outage: the demo has them in its page, and needs no server. */
interface Recording {
  /** When it ended, in ms since 1970. */
  at: number;
  documents: Record<string, unknown>;
}

/** The agent keeps nothing for longer: other numbers are no times. */
const keptMs = 90 * 86_400_000;
/** Parameters that select a time span. There is one recording for all their values. */
const spans = ['from', 'to', 'limit', 'maxPoints', 'utcOffset'];

/** The recording of this page, as if it had ended now; null where an agent serves it. */
export function recordingIn(page: Document): Record<string, unknown> | null {
  const recording: Recording | null = JSON.parse(page.getElementById('recorded')?.textContent ?? 'null');
  return recording && (moved(recording.documents, Date.now() - recording.at, recording.at) as Record<string, unknown>);
}

/** The same with all times later: as text, also within sentences, and in ms since 1970. */
function moved(value: unknown, by: number, at: number): unknown {
  if (typeof value === 'string')
    return value.replace(/\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, (time) =>
      new Date(Date.parse(time) + by).toISOString(),
    );
  if (typeof value === 'number') return Math.abs(value - at) < keptMs ? value + by : value;
  if (Array.isArray(value)) return value.map((each) => moved(each, by, at));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, moved(each, by, at)]));
}

/** The recorded answer to the same request, for any time span. Undefined if there is none. */
export function recordedAnswer(documents: Record<string, unknown>, asked: string): unknown {
  const key = withoutSpan(asked);
  const [, found] = Object.entries(documents).find(([path]) => path === asked || withoutSpan(path) === key) ?? [];
  const { pathname, searchParams } = new URL(asked, 'http://demo');
  const words = searchParams.get('text');
  if (found !== undefined || pathname !== '/logs' || words === null) return found;
  // Searching is what logs are for: here it is done by the page.
  searchParams.delete('text');
  const all = recordedAnswer(documents, `logs?${searchParams}`) as { lines: { source: string; text: string }[] };
  const fits = ({ source, text }: (typeof all.lines)[number]) =>
    words
      .toLowerCase()
      .split(/\s+/)
      .every((word) => `${text} ${source}`.toLowerCase().includes(word));
  return all && { ...all, lines: all.lines.filter(fits) };
}

function withoutSpan(path: string): string {
  const { pathname, searchParams } = new URL(path, 'http://demo');
  for (const name of spans) searchParams.delete(name);
  searchParams.sort();
  return `${pathname}?${searchParams}`;
}
