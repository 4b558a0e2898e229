import { isDeepStrictEqual } from 'node:util';
import { listed } from '../../common/text/listed.ts';
import { hourMs } from '../../common/time/duration.ts';
import { drillsAt } from '../../facts/own/drills.ts';
import type { DrillTrace } from '../../facts/servers/harm.ts';
import type { PlannedServer } from '../agent/plan.ts';
import { type Diagnosis, IncidentBook, idOf, isTold, type News, remindedNext } from '../incidents/index.ts';
import { stopClientStep } from '../incidents/next-step.ts';
import { stepFields, stepText } from '../incidents/step.ts';
import type { Notice } from '../notices/notice.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { findingFor } from './finding.ts';
import type { Group } from './group.ts';
import type { Events } from './index.ts';
import { outageRules } from './outages.ts';
import { endOf, isDue } from './progress.ts';
import { type Backups, restoreStep } from './restore-step.ts';
import { type DataLoss, type Failover, isEviction, type Story, serversOf, waitedMsOf } from './story.ts';
import {
  blackoutText,
  departureText,
  evictionText,
  failoverText,
  interruptionText,
  lossText,
  type StartOf,
  type StoryText,
} from './story-text.ts';

interface Options {
  events: Events;
  link: (id: string) => string | null;
  /** The incidents of stories that were open when the agent stopped. */
  open?: readonly Incident[];
  /** The dependents that need these servers. */
  waiting: (outage: { group: string; servers: readonly PlannedServer[] }) => readonly string[];
  /** Whose traffic keeps these servers from answering. `isWaiting`: they are being measured. */
  who: (cause: string, servers: readonly PlannedServer[], since: number) => { who: string | null; isWaiting: boolean };
  /** The project's backups. It is asked only when keys are lost. */
  backups: () => Promise<Backups>;
  drills: () => readonly DrillTrace[];
}

interface Situation {
  at: number;
  diagnosis: Diagnosis | null;
  planned: readonly PlannedServer[];
  startOf?: StartOf;
  /** The incidents of alerts and findings. */
  others: Pick<IncidentBook, 'open' | 'release'>;
}

/** For how long the page about lost keys waits for the list of backups, and for a diagnosis. */
const restorePatienceMs = 10_000;
/** If they come later, but within this time, another message has the command. */
const searchMs = 300_000;
/** A story that has ended twice within an hour is over only after this time without it. */
const calmMs = 600_000;

/** The incidents that stories make, and the messages about them. */
export class StoryBook {
  /** It holds them for acknowledgements and the rota, and judges no alerts. */
  readonly book: IncidentBook;
  readonly #options: Options;
  readonly #backups = new WeakMap<Story, { answer: Backups | null; isAsked: boolean }>();
  readonly #overSince = new WeakMap<Story, number>();
  readonly #ends = new Map<string, number[]>();

  constructor(options: Options) {
    this.#options = options;
    this.book = new IncidentBook({ link: options.link, open: options.open ?? [] });
  }

  update(situation: Situation): News {
    const news: News = { incidents: [], notices: [], isWaiting: false };
    for (const group of this.#options.events.groups) {
      group.findDepartures(situation.at);
      for (const story of group.stories) this.#continue(story, group, situation, news);
    }
    return news;
  }

  #continue(story: Story, group: Group, situation: Situation, news: News): void {
    const { at, diagnosis, others } = situation;
    const key = JSON.stringify(['story', story.kind, story.group, story.since]);
    const before = this.book.open.find((incident) => incident.key === key);
    const end = endOf(story, group, before, at);
    const isSaid = before === undefined && isCovered(story, others.open);
    if (isSaid || (before === undefined && end !== null)) {
      this.#options.events.end(story, at, false);
      if (story.kind === 'failover' && end !== null && !isSaid)
        news.incidents.push(this.#healed(key, story, group, end, at));
      return;
    }
    if (before !== undefined && this.#hasStayedOver(story, end, at)) {
      this.#options.events.end(story, at, true);
      this.book.release(key);
      const resolved = { ...withDetails(before, { ...factsOf(story), ended: end }), resolved: at };
      news.incidents.push(resolved);
      news.notices.push(this.#notice(resolved, 'resolved', at, end));
      // The last diagnosis still has the fault.
      news.isWaiting = true;
      return;
    }
    const servers = [...group.servers.values()].map(({ planned }) => planned);
    if (story.kind === 'failover') story.finding ??= findingFor(story, diagnosis, servers);
    const text = this.#textOf(story, group, situation);
    if (before === undefined && (text === null || !isDue(story, group, at))) return;
    if (story.kind === 'data-loss') story.isSettled ||= text?.isSettled === true;
    if (before !== undefined) this.#keepUp(before, story, end === null ? text : null, at, news);
    else if (text !== null) this.#open(key, story, this.#withDrill(story, text), situation, news);
  }

  /** A failover that healed before a message was due. No channel gets it, but a crash must leave a record. */
  #healed(key: string, story: Failover, group: Group, end: string, at: number): Incident {
    const text = failoverText(story, group, () => null);
    const { rule, cause, severity, happened, why, step } = this.#withDrill(story, text);
    // It ends too soon to say that the other apps haven't followed.
    const apps = story.apps.filter((name) => !story.missing.includes(name));
    return withDetails(
      {
        id: idOf(key, story.since),
        key,
        rule,
        cause,
        severity,
        wake: 'log',
        subject: story.server,
        group: story.group,
        host: null,
        headline: `${happened} ${end}`,
        opened: Math.round(story.since),
        worse: null,
        resolved: at,
        acknowledged: null,
        details: {},
      },
      {
        ...factsOf({ ...story, apps, missing: [] }),
        happened,
        why,
        ...stepFields(step),
        ended: end,
        symptom: null,
        isTold: true,
        history: [{ at: story.since, kind: 'symptom', says: happened }],
      },
    );
  }

  /** Apps feel a drill like any fault, and it may go wrong. So it is reported, but named. */
  #withDrill(story: Story, text: StoryText): StoryText {
    const drills = story.kind === 'data-loss' ? [] : this.#options.drills();
    const isDuring = serversOf(story).some((server) => drillsAt(drills, server, story.since).length > 0);
    return isDuring ? { ...text, happened: `During a drill: ${text.happened}` } : text;
  }

  /** Null: there is nothing new to say, or not yet. */
  #textOf(story: Story, group: Group, situation: Situation): StoryText | null {
    const { at, startOf = () => null } = situation;
    if (story.kind === 'failover') return this.#failoverText(story, group, startOf);
    if (story.kind === 'blackout') return blackoutText(story, group, startOf);
    if (story.kind === 'interruption') return interruptionText(story, group);
    if (story.kind === 'data-loss' && isEviction(story)) return evictionText(story, group);
    if (story.kind === 'data-loss') return story.isSettled ? null : this.#lossText(story, group, situation);
    const isGone = story.servers.some((instance) => group.servers.get(instance)?.isAbsent);
    return isGone ? departureText(story, group, startOf, at) : null;
  }

  /** A client that kept the old primary too busy to answer will do the same to the new one. */
  #failoverText(story: Failover, group: Group, startOf: StartOf): StoryText | null {
    const text = failoverText(story, group, startOf);
    const old = group.servers.get(story.server)?.planned;
    if (story.mode !== 'frozen' || old === undefined) return text;
    const { who, isWaiting } = this.#options.who('process/unresponsive', [old], story.since);
    if (isWaiting) return null;
    return who === null ? text : { ...text, why: who, step: stopClientStep([old]) };
  }

  #lossText(story: DataLoss, group: Group, { at, diagnosis }: Situation): StoryText | null {
    const backups = this.#backups.getOrInsert(story, { answer: null, isAsked: false });
    if (!backups.isAsked && (backups.answer?.listed ?? null) === null) {
      backups.isAsked = true;
      this.#options.backups().then(
        (answer) => Object.assign(backups, { answer, isAsked: false }),
        () => undefined,
      );
    }
    const isDiagnosed = !story.hadAppendOnlyFile || (diagnosis?.at ?? 0) >= story.since;
    const isLate = at - story.since - (story.waitedMs ?? 0) >= restorePatienceMs;
    if (!isLate && !(isDiagnosed && backups.answer?.listed)) return null;
    const servers = [...group.servers.values()].map(({ planned }) => planned);
    const isCluster = group.working.some(({ reading }) => reading?.isClustered);
    const text = lossText(story, restoreStep(story, { servers, backups: backups.answer, diagnosis, isCluster }));
    const isSettled = (isDiagnosed && Boolean(backups.answer?.listed)) || at - story.since >= searchMs;
    return { ...text, isSettled };
  }

  /** A page that went out before the failover is continued: its readers learn how it went on. */
  #open(key: string, story: Story, text: StoryText, { at, others, planned }: Situation, news: News): void {
    const isOutage = story.kind === 'failover' || story.kind === 'blackout';
    const earlier = isOutage ? others.open.find((each) => isAboutOutage(each, story)) : undefined;
    if (earlier !== undefined) others.release(earlier.key);
    const sent = earlier !== undefined && isTold(earlier) ? earlier : undefined;
    const { rule, cause, severity } = text;
    const servers = serversOf(story);
    const own = planned.filter(({ subject }) => subject.group === story.group);
    const waiting = story.kind === 'blackout' && {
      waiting: this.#options.waiting({ group: story.group, servers: own }),
    };
    const history = sent === undefined ? [] : ((sent.details as { history?: object[] }).history ?? []);
    const incident = this.book.keep(
      withDetails(
        {
          id: earlier?.id ?? idOf(key, story.since),
          key,
          rule,
          cause,
          severity,
          wake: sent?.wake ?? text.wake,
          subject: listed(servers),
          group: story.group,
          host: null,
          headline: headlineOf(text),
          opened: Math.round(story.since),
          worse: null,
          resolved: null,
          acknowledged: sent?.acknowledged ?? null,
          details: sent?.details ?? {},
        },
        {
          ...factsOf(story),
          happened: text.happened,
          why: text.why,
          ...stepFields(text.step),
          symptom: null,
          isTold: true,
          remindedAt: at,
          ...waiting,
          history: [...history, { at: sent === undefined ? story.since : at, kind: 'symptom', says: text.happened }],
        },
      ),
      {},
    );
    news.incidents.push(incident);
    news.notices.push(this.#notice(incident, sent === undefined ? 'opened' : 'reminder', at, text.why));
  }

  /** The headline stays as it was sent, unless the story becomes more urgent or a way to restore the keys is found. */
  #keepUp(before: Incident, story: Story, text: StoryText | null, at: number, news: News): void {
    const details = before.details as Record<string, unknown>;
    const isWorse = text?.wake === 'page' && before.wake !== 'page';
    const isNews = text !== null && (isWorse || (text.isSettled === true && stepText(text.step) !== details.next));
    const reminder = isNews || at >= (remindedNext(before) ?? Number.POSITIVE_INFINITY) ? 'reminder' : null;
    const event = isWorse ? 'worse' : reminder;
    const since = this.#overSince.get(story);
    const recovery = since === undefined ? null : { since, remaining: null };
    const facts = { ...factsOf(story), ...((recovery !== null || 'recovery' in details) && { recovery }) };
    const isSame = Object.entries(facts).every(([name, value]) => isDeepStrictEqual(value, details[name]));
    if (isSame && event === null) return;
    const said = isNews && { wake: text.wake, rule: text.rule, headline: headlineOf(text) };
    const more = { ...facts, ...(event !== null && { remindedAt: at }), ...(isNews && stepFields(text.step)) };
    const incident = this.book.keep(withDetails({ ...before, ...said, ...(isWorse && { worse: at }) }, more), {});
    news.incidents.push(incident);
    if (event !== null) news.notices.push(this.#notice(incident, event, at, null));
  }

  /** A replica that crashes every minute is one incident. */
  #hasStayedOver(story: Story, end: string | null, at: number): boolean {
    if (end === null) {
      this.#overSince.delete(story);
      return false;
    }
    const name = `${story.kind} ${story.group}`;
    const ends = (this.#ends.get(name) ?? []).filter((each) => Math.abs(at - each) < hourMs);
    const since = this.#overSince.getOrInsertComputed(story, () => at);
    const mayFlap = story.kind === 'interruption' || story.kind === 'replicas' || story.kind === 'sentinels';
    if ((mayFlap || isEviction(story)) && ends.length >= 2 && Math.abs(at - since) < calmMs) return false;
    this.#ends.set(name, [...ends, at]);
    return true;
  }

  #notice(incident: Incident, event: Notice['event'], at: number, detail: string | null): Notice {
    const { details: _, ...notice } = this.book.notice(incident, event, at);
    return detail === null ? notice : { ...notice, details: [detail] };
  }
}

const headlineOf = ({ happened, state }: StoryText): string => (state === null ? happened : `${happened} ${state}`);

const withDetails = (incident: Incident, more: object): Incident => ({
  ...incident,
  details: { ...(incident.details as object), ...more } as Incident['details'],
});

/** The details that change during a story. An application waits only until it is on the new primary. */
const factsOf = (story: Story): object => ({
  story: structuredClone(story),
  affected: serversOf(story),
  outageMs: waitedMsOf(story),
  ...(story.kind === 'failover' && { waiting: story.missing }),
});

const affectedBy = ({ details }: Incident): readonly string[] => (details as { affected?: string[] })?.affected ?? [];
const groupsOf = ({ group, details }: Incident): readonly (string | null)[] =>
  (details as { groups?: string[] } | null)?.groups ?? [group];

function isAboutOutage(incident: Incident, { group, since }: Story): boolean {
  const [first, other] = groupsOf(incident);
  const isOfRule = outageRules.has(incident.rule) || incident.rule === 'server-down';
  return isOfRule && first === group && other === undefined && incident.opened >= since - 1_000;
}

/** Whether people got a message that says it: about a dead machine with several groups, or about this outage. */
function isCovered(story: Story, open: readonly Incident[]): boolean {
  if (story.kind === 'data-loss' || story.kind === 'blackout') return false;
  const told = open.filter((incident) => isTold(incident) && groupsOf(incident).includes(story.group));
  if (story.kind === 'interruption')
    return told.some(({ rule }) => outageRules.has(rule) || rule === 'server-restarts');
  return told.some(
    (incident) =>
      (story.kind !== 'failover' || groupsOf(incident).length > 1) &&
      (incident.rule === 'host-down' || incident.rule === 'server-down') &&
      serversOf(story).every((instance) => affectedBy(incident).includes(instance)),
  );
}
