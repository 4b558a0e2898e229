import { expect } from 'vitest';
import { Schedule } from '../../../src/config/schema/watch-schedule.ts';
import type { Result } from '../../../src/watch/schedule/result.ts';
import { Scheduler } from '../../../src/watch/schedule/scheduler.ts';
import { type Task, tasksOf } from '../../../src/watch/schedule/tasks.ts';
import { TestClock } from '../notices/test-clock.ts';
import { TestMemory } from './memory.ts';

export const [minute, hour, day] = [60_000, 3_600_000, 86_400_000];
export const berlin = 'Europe/Berlin';
const shortTime = new Intl.DateTimeFormat('sv', { timeZone: berlin, dateStyle: 'short', timeStyle: 'short' });
export const wall = (ms: number | null) => (ms === null ? null : shortTime.format(ms));

/** An agent on a clock of its own. Each run takes ten minutes, and works, unless `result` says something else. */
export class Agent {
  readonly clock: TestClock;
  readonly memory = new TestMemory();
  readonly begun: string[] = [];
  readonly running = new Set<Task>();
  mostAtOnce = 0;
  paused: string | null = null;
  takesMs = 10 * minute;
  result: (task: Task) => Result = () => ({ ok: true, summary: 'Done.' });
  scheduler: Scheduler;
  #settings: unknown;
  #life = { isOver: false };

  constructor(settings: object, start: string) {
    this.clock = new TestClock(start);
    this.#settings = { timeZone: berlin, ...settings };
    this.scheduler = this.#made();
  }

  /** After the last one was killed, or stopped. */
  async start(settings = this.#settings): Promise<void> {
    this.#settings = settings;
    this.scheduler = this.#made();
    await this.scheduler.start();
  }

  /** A new agent, before its schedule starts. */
  async load(): Promise<void> {
    this.scheduler = this.#made();
    await this.scheduler.load();
  }

  /** Nothing that it began goes on. */
  kill(): void {
    this.#life.isOver = true;
    this.running.clear();
  }

  get outcomes(): (string | null)[][] {
    return this.memory.all.map(({ name, planned, started, outcome }) => [name, wall(planned), wall(started), outcome]);
  }

  get headlines(): string[] {
    return this.scheduler.problems().map(({ headline }) => headline);
  }

  #made(): Scheduler {
    const life = { isOver: false };
    this.#life = life;
    const after = (ms: number, call: () => void) => this.clock.after(ms, () => life.isOver || call());
    return new Scheduler({
      tasks: tasksOf(Schedule.parse(this.#settings), {}, '/shop'),
      memory: this.memory,
      isPaused: ({ name }) => name === this.paused,
      clock: { now: this.clock.now, after },
      run: async (task, planned, signal) => {
        this.begun.push(`${task.name} ${wall(planned)}`);
        expect(this.running.has(task)).toBe(false);
        this.running.add(task);
        this.mostAtOnce = Math.max(this.mostAtOnce, this.running.size);
        await new Promise<void>((resolve) => {
          after(this.takesMs, resolve);
          signal.addEventListener('abort', () => resolve());
        });
        this.running.delete(task);
        return signal.aborted ? { ok: false, summary: 'It was stopped.' } : this.result(task);
      },
    });
  }
}
