import type { SilenceSettings } from '../../config/schema/watch-notify.ts';
import type { Store } from '../store/index.ts';
import { isPausedAt, type Pause, readPauses, removePause } from './files.ts';

interface Options {
  home: string;
  store: Pick<Store, 'addEvent' | 'entries' | 'saveEntry'>;
  now?: () => number;
}

/** Within this time, the agent knows what a person paused. A page takes longer. */
const lookEveryMs = 1_000;
const entryId = 'pauses';

/** The pauses that the agent knows. The timeline records when each began and ended. */
export class Pauses {
  readonly #options: Required<Options>;
  /** Called when something was paused, or is over. */
  onChange: (begun: readonly Pause[], ended: readonly Pause[]) => void = () => undefined;
  #known: readonly Pause[] = [];
  #timer: NodeJS.Timeout | undefined;
  #looking: Promise<void> = Promise.resolve();

  constructor(options: Options) {
    this.#options = { now: Date.now, ...options };
  }

  /** The active pauses, including those of automatic runs only. */
  get all(): readonly Pause[] {
    const now = this.#options.now();
    return this.#known.filter((pause) => isPausedAt(now, pause));
  }

  /** The active pauses that hold back alerts and scheduled tasks. */
  get current(): readonly Pause[] {
    return this.all.filter(({ only }) => only === null);
  }

  /** Whether all is paused, or this group. */
  includes(group: string | null): boolean {
    return this.current.some((pause) => pause.group === null || pause.group === group);
  }

  /** People are notified at the end of a silence if something is still wrong. */
  get silences(): SilenceSettings[] {
    return this.current.map(({ group, until }) => ({
      ...(group === null ? { subject: '*' } : { group }),
      until: new Date(until).toISOString(),
    }));
  }

  async start(): Promise<void> {
    const saved = (await this.#options.store.entries()).find(({ id }) => id === entryId)?.entry;
    // An earlier release had only one kind.
    this.#known = ((saved ?? []) as unknown as Pause[]).map((pause) => ({ ...pause, only: pause.only ?? null }));
    await this.#look();
    this.#timer = setInterval(() => {
      this.#looking = this.#looking.then(() => this.#look()).catch(() => undefined);
    }, lookEveryMs);
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.#looking;
  }

  async #look(): Promise<void> {
    const { home, store, now } = this.#options;
    const at = now();
    const all = [...(await readPauses(home)), ...(await readPauses(home, 'runs'))];
    const current = all.filter((pause) => isPausedAt(at, pause));
    const begun = current.filter((pause) => !this.#known.some((known) => isSame(known, pause)));
    const ended = this.#known.filter((known) => !current.some((pause) => isOfSame(known, pause)));
    for (const pause of all) if (!current.includes(pause)) await removePause(home, pause);
    if (begun.length === 0 && ended.length === 0) return;
    this.#known = current;
    this.onChange(begun, ended);
    for (const { only, group, from, until, by, reason } of begun)
      await store.addEvent({ at: from, kind: kinds(only)[0], ...about(group), details: { until, by, reason } });
    for (const known of ended) {
      const { only, group, from, until, by, reason, endedBy } =
        all.find((pause) => isOfSame(pause, known) && pause.from === known.from) ?? known;
      const details = { from, by, reason, endedBy };
      await store.addEvent({ at: Math.min(until, at), kind: kinds(only)[1], ...about(group), details });
    }
    await store.saveEntry({ id: entryId, entry: current as never });
  }
}

const about = (group: string | null) => (group === null ? {} : { group });

const kinds = (only: Pause['only']) =>
  only === null ? (['paused', 'resumed'] as const) : (['runs-paused', 'runs-resumed'] as const);

/** A pause replaces an earlier one of the same kind and group. */
const isOfSame = (one: Pause, other: Pause): boolean => one.only === other.only && one.group === other.group;

const isSame = (one: Pause, other: Pause): boolean =>
  isOfSame(one, other) && one.from === other.from && one.until === other.until;
