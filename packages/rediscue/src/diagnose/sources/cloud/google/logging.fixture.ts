import { at } from '../facts/json.ts';
import { type Document, Fault, type GoogleProject } from './project.fixture.ts';

const logName = (id: string): string => `projects/shop/logs/${encodeURIComponent(id)}`;

/** An entry of Cloud Run, as cloud.google.com/run/docs/logging describes it. A line of JSON is taken apart. */
export const logEntry = (
  written: string | Document,
  { minutesAgo = 0, revision = 'api-00012-kal', log = 'run.googleapis.com/stderr' } = {},
): Document => ({
  ...(typeof written === 'string' ? { textPayload: written } : { jsonPayload: written }),
  logName: logName(log),
  resource: {
    type: 'cloud_run_revision',
    labels: { project_id: 'shop', location: 'europe-west1', service_name: 'api', revision_name: revision },
  },
  labels: { instanceId: '00bf4bf02d' },
  timestamp: new Date(Date.now() - minutesAgo * 60_000).toISOString().replace('Z', '417Z'),
});

const invalid = (why: string) => new Fault(400, 'INVALID_ARGUMENT', why);

/** Comparisons joined by AND, and `log_id`: cloud.google.com/logging/docs/view/logging-query-language */
function testOf(term: string): (entry: Document) => boolean {
  const [, excluded] = /^NOT log_id\("([^"]+)"\)$/.exec(term) ?? [];
  if (excluded !== undefined) return (entry) => entry.logName !== logName(excluded);
  const [, path, operator, value = ''] = /^([\w.]+)(>?=)"([^"]*)"$/.exec(term) ?? [];
  if (path === undefined) throw invalid(`Unparseable filter: ${term}`);
  return (entry) => {
    const own = String(at(entry, ...path.split('.')));
    return operator === '=' ? own === value : Date.parse(own) >= Date.parse(value);
  };
}

/** cloud.google.com/logging/docs/reference/v2/rest/v2/entries/list */
export function listEntries(
  { logEntries = [], emptyPages = 0 }: GoogleProject,
  body: Document,
  most: number,
): Document {
  const { resourceNames, filter = '', orderBy = 'timestamp asc', pageSize = 50, pageToken = '0', ...others } = body;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw invalid(`Invalid JSON payload received. Unknown name "${unknown}"`);
  if (String(resourceNames) !== 'projects/shop') throw invalid('Received unexpected value parsing name');
  if (!/^timestamp (?:asc|desc)$/.test(String(orderBy))) throw invalid('Invalid order');
  const tests = String(filter).split(' AND ').filter(Boolean).map(testOf);
  const found = logEntries.filter((entry) => tests.every((test) => test(entry)));
  const page = Number(pageToken);
  if (page < emptyPages) return { nextPageToken: String(page + 1) };
  const size = Math.min(Number(pageSize), most);
  const from = (page - emptyPages) * size;
  const entries = (orderBy === 'timestamp desc' ? found.toReversed() : found).slice(from, from + size);
  return {
    ...(entries.length > 0 && { entries }),
    ...(from + size < found.length && { nextPageToken: String(page + 1) }),
  };
}
