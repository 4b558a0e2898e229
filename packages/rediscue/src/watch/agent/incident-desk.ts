import { alertRules } from '../../diagnose/causes/alerts/index.ts';
import { IncidentBook, type News } from '../incidents/index.ts';
import { type Acknowledger, isTaken } from '../on-call/acknowledged.ts';
import { type Alerts, nextAlerts, withoutUnwatched } from '../series/alerts.ts';
import { judgeRules } from '../series/judge.ts';
import type { Series } from '../series/series.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { AgentOptions } from './options.ts';

type BookOptions = NonNullable<ConstructorParameters<typeof IncidentBook>[0]>;

interface Options
  extends Pick<
    Required<AgentOptions>,
    'clock' | 'store' | 'notices' | 'onCall' | 'problems' | 'link' | 'takeAcknowledged'
  > {
  waiting: NonNullable<BookOptions['waiting']>;
  who: NonNullable<BookOptions['who']>;
}

/** What the agent knows beside the alerts. */
type Seen = Omit<Parameters<IncidentBook['update']>[0], 'at' | 'alerts' | 'problems'>;

const rules = Object.values(alertRules).flat();

/** Judges numbers by the alert rules, keeps the incidents that come of them, and sends messages. */
export class IncidentDesk {
  readonly #options: Options;
  #book: IncidentBook;
  #alerts: Alerts = { at: 0, alerts: [] };

  constructor(options: Options) {
    this.#options = options;
    this.#book = new IncidentBook(options);
  }

  /** With the incidents and alerts that were open when the agent stopped. */
  restore(open: readonly Incident[], alerts: Alerts | undefined): void {
    this.#book = new IncidentBook({ ...this.#options, open });
    this.#alerts = alerts ?? this.#alerts;
  }

  get open(): readonly Incident[] {
    return this.#book.open;
  }

  get alerts(): Alerts {
    return this.#alerts;
  }

  /** Of servers that are no longer in use. */
  forgetUnwatched(): void {
    this.#alerts = withoutUnwatched(this.#alerts);
  }

  /** `isUnclear`: the cause of a symptom is not certain yet. */
  judge(series: Series, seen: Seen): News & { isUnclear: boolean } {
    const { clock, store, notices, onCall, problems } = this.#options;
    const at = clock.now();
    this.#alerts = nextAlerts(this.#alerts, judgeRules(rules, series, at));
    const news = this.#book.update({ ...seen, at, alerts: this.#alerts, problems: problems() });
    if (onCall === null) for (const notice of news.notices) notices.tell(notice);
    else news.incidents = changedTo(news.incidents, onCall.update(this.#book, news.notices, at));
    for (const incident of news.incidents) store.saveIncident(incident).catch(() => undefined);
    const isNew = this.#alerts.alerts.some(({ wake, since }) => wake === 'page' && since === at);
    return { ...news, isUnclear: isNew || news.isWaiting };
  }

  acknowledge(id: string, by: Acknowledger | null): Incident | null {
    const { clock, onCall, store } = this.#options;
    const found = this.#book.acknowledge(id, clock.now(), by);
    const incident = found && (onCall?.acknowledged(this.#book, found) ?? found);
    if (incident !== null) store.saveIncident(incident).catch(() => undefined);
    return incident;
  }

  /** On the command line, also while the agent was stopped. */
  async takeAcknowledged(): Promise<void> {
    for (const { id, by, at } of await this.#options.takeAcknowledged())
      if (this.open.some((incident) => incident.id === id && !isTaken(incident, at))) this.acknowledge(id, by);
  }
}

/** Each incident once, as it is now. */
const changedTo = (before: readonly Incident[], now: readonly Incident[]): Incident[] => [
  ...before.filter(({ id }) => !now.some((each) => each.id === id)),
  ...now,
];
