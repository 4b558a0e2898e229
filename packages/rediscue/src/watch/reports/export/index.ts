import type { IncidentReport } from '../contract.ts';
import type { Exported } from '../record.ts';
import { ApiClient, type ClientOptions } from './client.ts';
import { codeHosts, type Issue, type Project } from './code-host.ts';
import { exportErrors } from './errors.ts';
import { isAbout, issueText } from './issue-text.ts';

export { codeHosts, isTokenFor, type Project, projectIn, serverOf } from './code-host.ts';

interface Request extends ClientOptions {
  project: Project;
  report: IncidentReport;
  /** The issue of an earlier export. */
  before: Exported | null;
  /** Removes secrets from a text. */
  hide: (text: string) => string;
}

export interface Result extends Exported {
  isNew: boolean;
  /** The host dropped our label, so an export from another machine won't find the issue. */
  isUnlabelled: boolean;
}

const label = 'rediscue';
const maxTitleLength = 250;
/** 2,000 issues of incidents. */
const maxPages = 20;

/** Creates an issue from a report, or updates the one that was created before, here or on another machine. */
export async function exportReport({ project, report, before, hide, ...around }: Request): Promise<Result> {
  const host = codeHosts[project.kind];
  const client = new ApiClient(project, around);
  const issues = host.issues(project.path);
  const readOne = (content: unknown): Issue | null =>
    typeof content === 'object' && content !== null ? host.read(content as Record<string, unknown>) : null;

  const hidden = {
    ...report,
    title: hide(report.title),
    markdown: hide(report.markdown),
    testPlan: report.testPlan.map(hide),
  };

  const known = async (): Promise<Issue | null> => {
    if (before === null) return null;
    const issue = await client.call(`${issues}/${before.number}`).then(
      ({ content }) => readOne(content),
      // It was deleted or moved: the search decides.
      (error: { code?: string }) => {
        if (error.code !== 'export/no-project') throw error;
        return null;
      },
    );
    return issue !== null && isAbout(report.incident, issue.body) ? issue : null;
  };
  const search = async (): Promise<Issue | null> => {
    let query: Record<string, string> | null = host.listed(label);
    for (let page = 0; query !== null && page < maxPages; page += 1) {
      const { content, next } = await client.call(issues, { query });
      const found = (Array.isArray(content) ? content : [])
        .map(readOne)
        .find((issue) => issue !== null && isAbout(report.incident, issue.body));
      if (found) return found;
      query = next;
    }
    return null;
  };

  const issue = (await known()) ?? (await search());
  if (issue !== null) {
    const { method, content } = host.update;
    await client.call(`${issues}/${issue.number}`, { method, content: content(issueText(hidden, issue.body)) });
    return { to: project.name, number: issue.number, url: issue.url, isNew: false, isUnlabelled: false };
  }
  const labels = [label, 'incident', report.severity];
  const content = host.create({ title: hidden.title.slice(0, maxTitleLength), body: issueText(hidden), labels });
  const answer = (await client.call(issues, { method: 'POST', content })).content;
  const made = readOne(answer);
  if (made === null) throw exportErrors.refused({ host: host.title, status: 200, why: 'no issue was created' });
  return { to: project.name, number: made.number, url: made.url, isNew: true, isUnlabelled: !hasLabel(answer) };
}

/** GitHub has objects there, and GitLab names. */
function hasLabel(answer: unknown): boolean {
  const { labels } = (answer ?? {}) as { labels?: unknown };
  return Array.isArray(labels) && labels.some((each) => each === label || each?.name === label);
}
