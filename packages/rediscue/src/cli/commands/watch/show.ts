import { jsonText } from '../../../common/json-text.ts';
import { clockTime } from '../../../common/local-time.ts';
import { clean, plural } from '../../../common/text/layout.ts';
import type { Agent } from '../../../watch/agent/agent.ts';
import { unclearOf } from '../../../watch/agent/now.ts';
import { shardText } from '../../../watch/agent/shard.ts';
import { statusOf, wrongNow } from '../../../watch/agent/status.ts';
import { unwatchedOf } from '../../../watch/agent/unwatched.ts';
import type { News } from '../../../watch/incidents/index.ts';
import { advice, type Step } from '../../../watch/incidents/step.ts';
import type { Notice } from '../../../watch/notices/notice.ts';
import { serverDocument } from '../../../watch/server/api/documents.ts';
import { incidentDocument } from '../../../watch/server/api/incident-document.ts';
import { stepLines, unclearText, unwatchedText } from '../incidents/show.ts';

const beginnings: Readonly<Partial<Record<Notice['event'], string>>> = {
  opened: '✖ ',
  worse: '✖ Worse: ',
  reminder: '✖ Still wrong: ',
  resolved: '✔ Resolved: ',
};

/** Events on the screen: those that are also sent as messages. */
export function newsText({ incidents, notices }: News, json: boolean): string {
  if (json)
    return incidents.map((each) => `${JSON.stringify({ event: 'incident', ...incidentDocument(each) })}\n`).join('');
  return notices
    .filter(({ wake }) => wake !== 'log')
    .map(({ event, at, headline, next, step = next === null ? null : advice(next), details = [] }) => {
      const indent = '            ';
      const end = event === 'resolved' ? '' : nextStep(step, indent);
      const more = details.map((text) => `${indent}${clean(text)}\n`).join('');
      return `${clockTime(at)}  ${beginnings[event] ?? ''}${clean(headline)}\n${more}${end}`;
    })
    .join('');
}

const nextStep = (step: Step | null, indent: string): string =>
  step === null ? '' : `${stepLines(step, indent).join('\n')}\n`;

export function startText(agent: Agent, url: string, isNotifying: boolean, json: boolean): string {
  const members = [...agent.members];
  const groups = new Set(members.map(({ planned }) => planned.subject.group));
  if (json)
    return `${JSON.stringify({ event: 'started', url, ...shardOf(agent), servers: members.map(({ planned }) => planned.subject) })}\n`;
  const shard = agent.shard === null ? '' : ` (shard ${shardText(agent.shard)})`;
  const parts = `${groups.size > 1 ? ` in ${groups.size} groups` : ''}${shard}`;
  const advice = isNotifying ? '' : 'To get messages, add a channel: rediscue watch notify\n';
  if (agent.hasNoTarget)
    return `? No Redis found yet. Open this page to see how to go on. Ctrl-C stops.\nOpen ${url}\n`;
  return `${onceText(agent)}\n${watchingText(agent, parts)} Ctrl-C stops.\nOpen ${url}\n${advice}\n`;
}

function watchingText({ members, shard, problem }: Agent, parts: string): string {
  const [all, unwatched] = [[...members].length, unwatchedOf(members).length];
  if (all === 0 && (shard === null || problem !== null)) return 'No server is watched yet. Rediscue keeps trying.';
  return `Watching ${unwatched > 0 ? `${all - unwatched} of ` : ''}${plural(all, 'server')}${parts}.`;
}

const shardOf = ({ shard }: Agent): object => (shard === null ? {} : { shard: shardText(shard) });

export function onceText(agent: Agent): string {
  const wrong = wrongNow(agent);
  if (wrong.length > 0)
    return (
      wrong.map(({ headline, step }) => `✖ ${clean(headline)}\n${nextStep(step, '  ')}`).join('') +
      unwatchedText(unwatchedOf(agent.members), wrong)
    );
  const unclear = unclearOf(agent);
  return unclear === null ? '✔ Redis is working.\n' : unclearText(unclear);
}

export function onceDocument(agent: Agent): string {
  const { rootCauses = [], notChecked = [] } = agent.diagnosis?.report ?? {};
  const servers = [...agent.members].map(serverDocument);
  const incidents = agent.open.map(incidentDocument);
  return jsonText({
    schema: 1,
    status: statusOf(agent),
    ...shardOf(agent),
    servers,
    incidents,
    rootCauses,
    notChecked,
  });
}
