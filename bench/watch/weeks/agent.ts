import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type AgentParts, assembleAgent } from '../../../packages/rediscue/src/watch/agent/assemble.ts';
import { prepareHome } from '../../../packages/rediscue/src/watch/agent/home.ts';
import { openStore } from '../../../packages/rediscue/src/watch/store/index.ts';
import type { SimulatedClock } from './clock.ts';
import type { Site } from './site.ts';

const minuteMs = 60_000;
const halfDayMs = 12 * 60 * minuteMs;

/** The agent of `rediscue watch` with simulated servers. */
export class SimulatedAgent {
  readonly #folder: string;
  readonly #settings: object;
  readonly #site: Site;
  readonly #clock: SimulatedClock;
  #assembled: AgentParts | null = null;
  #isSending = false;

  constructor(folder: string, settings: object, site: Site, clock: SimulatedClock) {
    this.#folder = folder;
    this.#settings = settings;
    this.#site = site;
    this.#clock = clock;
  }

  /** Fills the file with the data of an agent that has run for a long time. */
  async remember(ms: number): Promise<void> {
    const home = await prepareHome(this.#folder);
    const store = await openStore(home, this.#clock);
    // The agent would search for a missing folder every five seconds.
    mkdirSync(join(home, 'acknowledged'));
    for (let passed = 0; passed < ms; passed += 5 * minuteMs) {
      // Two samples in each step of the file. A single one would be its own minimum and maximum, and take less space.
      for (const minutes of [1, 4]) {
        for (const { address, group } of this.#site.servers.values()) {
          const [host = ''] = address.split(':');
          const { at, samples } = this.#site.probe(address);
          store.record(at, { kind: 'server', group, host, instance: address }, samples);
        }
        await this.#clock.pass(minutes * minuteMs);
      }
      // This many samples are written to the file at once.
      if (passed % halfDayMs === 0) await store.flush();
    }
    await store.close();
  }

  async start(): Promise<void> {
    const onNews = () => {
      this.#isSending = true;
    };
    const request = { project: undefined, targets: [], onNews, log: () => undefined };
    // Containers of this machine aren't simulated.
    const environment = { ...process.env, DOCKER_HOST: 'unix:///nonexistent' };
    const surroundings = this.#site.surroundings(this.#settings);
    this.#assembled = await assembleAgent(request, { folder: this.#folder, environment }, surroundings);
    const { agent, schedule } = this.#assembled;
    let isStarted = false;
    const started = agent.start().finally(() => {
      isStarted = true;
    });
    while (!isStarted) {
      await this.#clock.pass(100);
      await sleep(1);
    }
    await started;
    await schedule?.start();
  }

  /** Waits for what takes real time: messages, scheduled tasks, and the disk. */
  async watch(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= 10 * minuteMs) {
      await this.#clock.pass(Math.min(10 * minuteMs, left), () => (this.#isSending ? this.#messagesSent() : undefined));
      while (await this.#isRunningTask()) await sleep(20);
      await this.#messagesSent();
    }
  }

  async restart(offMs: number, isKilled = false): Promise<void> {
    if (isKilled) {
      this.#clock.forgetAll();
      // Stops what would also stop with the process.
      await this.#assembled?.pauses.stop();
      await this.#assembled?.store.close();
    } else await this.stop();
    await this.#clock.pass(offMs);
    await this.start();
  }

  get open() {
    return this.#assembled?.agent.open ?? [];
  }

  async stop(): Promise<void> {
    await this.#assembled?.end();
  }

  async #messagesSent(): Promise<void> {
    this.#isSending = false;
    await this.#assembled?.notices.settled();
  }

  async #isRunningTask(): Promise<boolean> {
    const [run] = (await this.#assembled?.store.runs({ limit: 1 })) ?? [];
    return run?.outcome === null;
  }
}
