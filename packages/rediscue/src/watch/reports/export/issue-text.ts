import type { IncidentReport } from '../contract.ts';

/** The first line finds the issue again, from any machine. */
const beginOf = (incident: string): string => `<!-- rediscue-incident ${incident} -->`;
const end = '<!-- Each export replaces the text above, up to the first line like this. Write below it. -->';
/** GitHub takes 65,536 characters. Others need some room, too. */
const maxLength = 50_000;

/** Whether it is the issue of this incident. */
export const isAbout = (incident: string, body: string): boolean => body.includes(beginOf(incident));

/** The whole text of a new issue, or the old one with our part replaced: what people wrote around it stays. */
export function issueText({ incident, markdown, testPlan }: IncidentReport, before = ''): string {
  // The issue has a title of its own.
  const report = markdown.replace(/^# .*\n+/, '').trimEnd();
  const plan = testPlan.length === 0 ? '' : `\n\n## Test plan\n\n${testPlan.map((each) => `- [ ] ${each}`).join('\n')}`;
  const own = `${beginOf(incident)}\n${shortened(ordered(report, plan))}\n\n${end}`;
  const from = before.indexOf(beginOf(incident));
  // People may have copied the text of another issue below. Only ours begins a line with it.
  const to = before.indexOf(`\n${end}`, from) + 1;
  if (from < 0 || to <= from) return before.trim() === '' ? own : `${before.trimEnd()}\n\n${own}`;
  const old = before.slice(from, to);
  return `${before.slice(0, from)}${ticked(own, old)}${before.slice(to + end.length)}`;
}

/** The timeline is the longest part, and comes last: too long a text loses its end. */
function ordered(report: string, plan: string): string {
  const at = report.lastIndexOf('\n\n## Timeline\n');
  return at < 0 ? `${report}${plan}` : `${report.slice(0, at)}${plan}${report.slice(at)}`;
}

function shortened(text: string): string {
  if (text.length <= maxLength) return text;
  return `${text.slice(0, text.lastIndexOf('\n', maxLength))}\n- The rest is left out, as it is too long for an issue.`;
}

/** Boxes that people ticked in the issue stay ticked. */
function ticked(text: string, before: string): string {
  const taskOf = (line: string) => /^[-*] \[[ xX]\] (.*?)(?: \([^()]*\))?$/.exec(line.trimEnd())?.[1] ?? null;
  const done = new Set(before.split('\n').flatMap((line) => (/^[-*] \[[xX]\]/.test(line) ? (taskOf(line) ?? []) : [])));
  return text
    .split('\n')
    .map((line) => (done.has(taskOf(line) ?? '') ? line.replace('[ ]', '[x]') : line))
    .join('\n');
}
