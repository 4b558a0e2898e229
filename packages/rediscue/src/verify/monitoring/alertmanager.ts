import { CheckFailed } from '../../redis/checks/check.ts';
import { request, type Service } from './request.ts';

export interface AlertState {
  /** Names of the receivers that its labels lead to. */
  receivers: string[];
  /** A silence or another alert keeps it from being sent. */
  isSuppressed: boolean;
}

/** Requests of Alertmanager to a service such as `webhook`, since it started. */
export interface NotificationCounts {
  service: string;
  /** Whose service it is; null before Alertmanager 0.28, which doesn't say it. */
  receiver: string | null;
  requests: number;
  failures: number;
}

const requestCount = /^alertmanager_notification_requests(_failed)?_total\{([^}]*)\} (\S+)$/gm;

/** https://github.com/prometheus/alertmanager/blob/main/api/v2/openapi.yaml */
export class Alertmanager {
  readonly #service: Service;
  readonly #signal: AbortSignal;

  constructor(url: string, signal: AbortSignal) {
    this.#service = { name: 'Alertmanager', url };
    this.#signal = signal;
  }

  /** Opens an alert, or ends the open one with these labels. */
  async send(labels: Readonly<Record<string, string>>, summary: string, endsAt: Date): Promise<void> {
    // An alert must not end before it begins.
    const startsAt = new Date(Math.min(Date.now(), endsAt.getTime()));
    const annotations = { summary, description: 'This is a test by `rediscue verify`. Nothing is wrong.' };
    await request(this.#service, '/api/v2/alerts', this.#signal, [{ labels, annotations, startsAt, endsAt }]);
  }

  /** Null while it isn't known there. */
  async find(label: string, value: string): Promise<AlertState | null> {
    const filter = encodeURIComponent(`${label}=${JSON.stringify(value)}`);
    const text = await request(this.#service, `/api/v2/alerts?filter=${filter}`, this.#signal);
    const [alert] = this.#parsed<{ receivers: { name: string }[]; status: { state: string } }[]>(text);
    if (alert === undefined) return null;
    return { receivers: alert.receivers.map(({ name }) => name), isSuppressed: alert.status.state === 'suppressed' };
  }

  /** A notification is counted before it is sent, but a request only after its answer. */
  async sent(): Promise<NotificationCounts[]> {
    const text = await request(this.#service, '/metrics', this.#signal);
    const counts = new Map<string, NotificationCounts>();
    for (const [, failed, labels = '', value] of text.matchAll(requestCount)) {
      const label = (name: string) => new RegExp(`\\b${name}="([^"]*)"`).exec(labels)?.[1] ?? null;
      const [service, receiver] = [label('integration') ?? '', label('receiver_name')];
      const key = JSON.stringify([service, receiver]);
      const count = counts.get(key) ?? { service, receiver, requests: 0, failures: 0 };
      count[failed ? 'failures' : 'requests'] += Number(value);
      counts.set(key, count);
    }
    return [...counts.values()];
  }

  #parsed<Data>(text: string): Data {
    try {
      return JSON.parse(text) as Data;
    } catch (error) {
      throw new CheckFailed(`What answers at ${new URL(this.#service.url).origin} is not Alertmanager.`, null, {
        cause: error,
      });
    }
  }
}
