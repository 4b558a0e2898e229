import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { World } from '../../../../testbed/index.ts';
import type { RunDocument } from '../../src/run/contract/documents.ts';
import { callInGroup, runCommand } from '../run.ts';

/** A project in which somebody runs a runbook. */
export class Emergency {
  readonly #world: World;
  readonly #folder: string;
  readonly #through: readonly string[];
  readonly #environment: Record<string, string>;

  /** `through` runs a command on another machine. */
  constructor(
    world: World,
    through: readonly string[] = [],
    environment: Record<string, string> = {},
    folder = join(world.folder, 'project'),
  ) {
    this.#world = world;
    this.#folder = folder;
    this.#through = through;
    // No container engine of this machine belongs to the test.
    this.#environment = { DOCKER_HOST: 'unix:///nonexistent', ...environment };
    mkdirSync(this.#folder, { recursive: true });
  }

  /** The root causes that `rediscue diagnose` reports. */
  async causes(target?: string): Promise<string[]> {
    const { stdout, stderr } = await this.#call('diagnose', ...(target === undefined ? [] : [target]), '--json');
    const { rootCauses } = JSON.parse(stdout || `"${stderr}"`) as { rootCauses: { code: string; severity: string }[] };
    return rootCauses.filter(({ severity }) => severity !== 'info' && severity !== 'warning').map(({ code }) => code);
  }

  /**
   * Does a run, and throws if it doesn't end as it should. `cured`: the causes that a diagnosis found before it, and none
   * after it.
   */
  async run(...args: string[]): Promise<RunDocument & { cured: string[]; seconds: number }> {
    const { status, stdout, stderr, ms } = await this.#call(...callInGroup('run', args), '--yes', '--json');
    if (status !== 0) throw new Error(`rediscue run ${args.join(' ')} ended with ${status}: ${stderr}${stdout}`);
    const document = JSON.parse(stdout) as RunDocument;
    const [first = ''] = readFileSync(
      join(this.#folder, '.rediscue/runs', document.id ?? '', 'journal.jsonl'),
      'utf8',
    ).split('\n');
    const { causes } = JSON.parse(first) as { causes: { key: string }[] };
    return {
      ...document,
      seconds: ms / 1000,
      cured: causes.map(({ key }) => /^[a-z-]+\/[a-z-]+/.exec(key)?.[0] ?? key),
    };
  }

  /** What a refused run says. */
  async refusal(...args: string[]): Promise<string> {
    const { status, stderr } = await this.#call(...callInGroup('run', args), '--yes');
    if (status === 0) throw new Error(`rediscue run ${args.join(' ')} was not refused`);
    return stderr;
  }

  async #call(...args: string[]) {
    const since = performance.now();
    const options = { folder: this.#folder, environment: this.#environment, through: this.#through };
    const answer = await runCommand(this.#world, args, options);
    return { ...answer, ms: performance.now() - since };
  }
}
