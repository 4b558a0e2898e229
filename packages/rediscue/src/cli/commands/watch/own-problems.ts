import { ownTime } from '../../../common/own-time.ts';
import type { OwnProblem } from '../../../watch/incidents/index.ts';
import type { StoreState } from '../../../watch/store/store.ts';

const reasons: Readonly<Record<NonNullable<StoreState['problem']>, string>> = {
  full: 'the disk is full',
  'not-writable': 'its folder is not writable',
  locked: 'another program has locked the file',
  'input-output': 'the disk fails',
  crashed: 'the part that writes crashed',
};

/** Otherwise a dead agent would go unnoticed. */
export const heartbeatProblem = (why: string): OwnProblem => ({
  ...{ id: 'heartbeat', since: Date.now(), cause: null },
  headline: `The heartbeat of \`rediscue watch\` can't be sent: ${why}.`,
  next: 'Correct watch.heartbeat in rediscue.yaml, or its variable, and restart `rediscue watch`.',
});

/**
 * Follows the rounds of the export of metrics. The first failure is printed. A second one in a row is added to
 * `problems`, and stays there until a round is accepted.
 */
export function followExport(problems: OwnProblem[], log: (text: string) => void): (failure: string | null) => void {
  let since: number | null = null;
  return (failure) => {
    const known = problems.findIndex(({ id }) => id === 'otlp');
    if (known !== -1) problems.splice(known, 1);
    if (failure === null) {
      if (since !== null) log('Metrics are sent to OpenTelemetry again.');
      since = null;
      return;
    }
    const headline = `Metrics can't be sent to OpenTelemetry. ${failure}`;
    const next = 'Check the receiver, and OTEL_EXPORTER_OTLP_ENDPOINT, _PROTOCOL and _HEADERS of `rediscue watch`.';
    if (since === null) log(headline);
    else problems.push({ id: 'otlp', since, headline, cause: null, next });
    since ??= Date.now();
  };
}

/** The agent can't write its state. It keeps watching, and writes again as soon as it can. */
export class StoreProblem {
  #since: number | null = null;

  at(now: number, { problem }: StoreState): OwnProblem[] {
    if (problem === null) {
      this.#since = null;
      return [];
    }
    this.#since ??= now;
    const headline = `\`rediscue watch\` can't store what it sees: ${reasons[problem]}.`;
    const next = 'Free some space, or check the folder .rediscue/watch.';
    return [{ id: 'store', since: this.#since, headline, cause: null, next }];
  }
}

const [busyShare, freeShare] = [0.9, 0.7];
const measuredMs = 10_000;
const lastingMs = 60_000;

/** The agent has no time left. What it measures then says little of the servers. */
export class BusyProblem {
  readonly #watch: typeof ownTime;
  #own: () => number;
  #from: number | null = null;
  #since: number | null = null;

  /** `watch` starts a watch for the time that the agent itself needs. */
  constructor(watch = ownTime) {
    this.#watch = watch;
    this.#own = watch();
  }

  at(now: number): OwnProblem[] {
    this.#from ??= now;
    if (now - this.#from >= measuredMs) {
      const share = this.#own() / (now - this.#from);
      if (share > busyShare) this.#since ??= this.#from;
      else if (share < freeShare) this.#since = null;
      [this.#from, this.#own] = [now, this.#watch()];
    }
    if (this.#since === null || now - this.#since < lastingMs) return [];
    const headline = '`rediscue watch` has too much to do: it may notice failures late.';
    const next = 'Give it more processor time, or divide the servers among several agents with --shard.';
    return [{ id: 'busy', since: this.#since, headline, cause: null, next }];
  }
}
