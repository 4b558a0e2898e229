import type { Sample } from '../metrics/sample.ts';

/** The failures that an application reports about itself. */
export interface ApplicationState {
  name: string;
  /** Null: it answers no more, or it was read only once. */
  errorsPerMinute: number | null;
  /** Why its client can't use Redis now, where it uses `@rediscue/client`: a code of `rediscue explain`. */
  fault: string | null;
}

interface Reading {
  at: number;
  errors: number;
}

/** Long enough for two readings, and short enough to show that it is over. */
const windowMs = 60_000;

/** Failed connections to Redis and failed requests, from the counters of each application. */
export class ApplicationErrors {
  readonly #readings = new Map<string, readonly Reading[]>();
  readonly #faults = new Map<string, string>();

  record(name: string, at: number, samples: readonly Sample[]): void {
    const isUp = samples.some((sample) => sample.name === 'up' && sample.value === 1);
    const before = this.#readings.get(name) ?? [];
    const errors = samples.filter(isError).reduce((sum, { value }) => sum + value, 0);
    // After a restart, counters begin again.
    const isSameRun = errors >= (before.at(-1)?.errors ?? 0);
    const kept = before.filter((reading) => isSameRun && at - reading.at <= windowMs);
    this.#readings.set(name, isUp ? [...kept, { at, errors }] : []);
    const fault = samples.find(isCurrentFault)?.labels?.code;
    if (fault === undefined) this.#faults.delete(name);
    else this.#faults.set(name, fault);
  }

  get states(): ApplicationState[] {
    return [...this.#readings].map(([name, readings]) => {
      const [first, last] = [readings[0], readings.at(-1)];
      const fault = this.#faults.get(name) ?? null;
      if (first === undefined || last === undefined || first === last) return { name, errorsPerMinute: null, fault };
      return { name, errorsPerMinute: ((last.errors - first.errors) / (last.at - first.at)) * 60_000, fault };
    });
  }
}

const isCurrentFault = ({ name, value }: Sample): boolean =>
  name === 'redis_client_fault_since_timestamp_seconds' && value > 0;

const isError = ({ name, labels }: Sample): boolean =>
  name === 'redis_client_connection_failures_total' ||
  (name === 'http_server_request_duration_seconds_count' && /^5/.test(labels?.http_response_status_code ?? ''));
