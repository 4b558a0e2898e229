import { CheckFailed } from '../../redis/checks/check.ts';
import { request, type Service } from './request.ts';

/** A series and its newest value. */
export interface Series {
  labels: Readonly<Record<string, string>>;
  value: number;
}

/** What Prometheus knows: https://prometheus.io/docs/prometheus/latest/querying/api/ */
export class Prometheus {
  readonly #service: Service;
  readonly #signal: AbortSignal;

  constructor(url: string, signal: AbortSignal) {
    this.#service = { name: 'Prometheus', url };
    this.#signal = signal;
  }

  async query(expression: string): Promise<Series[]> {
    const data = await this.#ask<{ result: { metric: Record<string, string>; value: [number, string] }[] }>(
      `query?query=${encodeURIComponent(expression)}`,
    );
    return data.result.map(({ metric, value }) => ({ labels: metric, value: Number(value[1]) }));
  }

  /** Expressions of all alerts. */
  async alertingRules(): Promise<string[]> {
    const { groups } = await this.#ask<{ groups: { rules: { type: string; query: string }[] }[] }>('rules?type=alert');
    return groups.flatMap(({ rules }) => rules).map(({ query }) => query);
  }

  /** Addresses of the Alertmanagers that get its alerts. */
  async alertmanagers(): Promise<string[]> {
    const { activeAlertmanagers } = await this.#ask<{ activeAlertmanagers: { url: string }[] }>('alertmanagers');
    return activeAlertmanagers.map(({ url }) => url.replace(/\/api\/v\d\/alerts$/, ''));
  }

  async #ask<Data>(path: string): Promise<Data> {
    const text = await request(this.#service, `/api/v1/${path}`, this.#signal);
    try {
      const { status, data } = JSON.parse(text) as { status: string; data: Data };
      if (status === 'success') return data;
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
    throw new CheckFailed(`What answers at ${new URL(this.#service.url).origin} is not Prometheus.`);
  }
}

/** The selector of series with exactly these labels. */
export const selector = (labels: Readonly<Record<string, string>>): string =>
  `{${Object.entries(labels)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(',')}}`;
