import { otherUserAdvice } from '../../../facts/diagnosis/not-checked.ts';
import type { AskedProbe, NotChecked, ProbeName } from '../../../facts/index.ts';
import { kindText } from '../../../facts/servers/server-kind.ts';
import { managedBy } from '../causes/cloud/managed.ts';
import type { Cause } from '../causes/define.ts';
import type { EndpointView, ProjectView } from '../causes/view.ts';

/** The ACL rules that a user needs for each probe. */
const grants: Partial<Record<ProbeName, string>> = {
  info: '+info',
  rates: '+info',
  config: '+config|get',
  acl: '+acl|log +acl|list +acl|getuser',
  clients: '+client|list',
  slowlog: '+slowlog|get',
  latency: '+latency|latest',
  memory: '+memory|stats',
  modules: '+module|list',
  channels: '+pubsub|numsub +pubsub|numpat',
  role: '+role',
  script: '+function|stats',
  keys: '+scan +memory|usage +type',
  cluster: '+cluster|info +cluster|nodes',
  sentinel: '+sentinel',
};

/**
 * Questions that the server refused, with the causes that need their answers. A missing answer never counts as healthy.
 */
export function unseen(project: ProjectView, causes: readonly Cause[]): NotChecked[] {
  const notes: NotChecked[] = [];
  for (const target of project.targets)
    for (const endpoint of target.endpoints)
      for (const [probe, grant] of Object.entries(grants) as [AskedProbe, string][]) {
        const why = whyUnseen(endpoint, probe, grant);
        if (why === null) continue;
        const blind = causes.filter((cause) => cause.needs.includes(probe)).map((cause) => cause.code);
        if (blind.length === 0) continue;
        const some = blind.slice(0, 3).join(', ') + (blind.length > 3 ? ` and ${blind.length - 3} more` : '');
        const what = `${probe} of ${endpoint.subject}: ${some}`;
        notes.push({ what, why, ...(lacksRight(endpoint, probe) && { deniedProbe: probe }) });
      }
  return notes;
}

function lacksRight(endpoint: EndpointView, probe: AskedProbe): boolean {
  const { state, reply = '' } = answerOf(endpoint, probe) ?? {};
  return state === 'refused' && reply.includes('NOPERM') && managedBy(endpoint.target) === null;
}

type Answer = { state?: string; reply?: string; afterMs?: number; why?: string } | undefined;

const answerOf = (endpoint: EndpointView, probe: AskedProbe): Answer => endpoint.get(probe) as Answer;

/** Only a server's refusal can be a matter of rights. */
function whyUnseen(endpoint: EndpointView, probe: AskedProbe, grant: string): string | null {
  const data = answerOf(endpoint, probe);
  switch (data?.state) {
    case 'refused':
      return `the server refused: ${data.reply}. ${rightsHint(endpoint, grant)}`;
    case 'unknown-command': {
      const managed = managedBy(endpoint.target);
      const who = managed === null ? 'the server' : `${kindText('this', managed)}, which`;
      return `${who} does not support it: ${data.reply}`;
    }
    case 'timed-out':
      return `no answer after ${data.afterMs} ms`;
    case 'failed':
      return data.why ?? 'it failed';
    default:
      return null;
  }
}

/** At a managed service, ACL rules can't be written into a file, and some commands are closed to every user. */
function rightsHint({ target }: EndpointView, grant: string): string {
  const managed = managedBy(target);
  if (managed === null) return otherUserAdvice(grant);
  return `If ${managed.product} allows it at all, add ${grant} to the user in ${managed.service.users}`;
}
