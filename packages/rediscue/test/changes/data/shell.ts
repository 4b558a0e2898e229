import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { program, rediscue } from '../../run.ts';
import { acceptsLoss } from '../announced.ts';
import type { Answer } from '../terminal.ts';
import { type Group, password } from './group.ts';

export interface Running {
  /** Its status is null if it was killed. */
  answer: Promise<Answer>;
  isOver: boolean;
  /** What it has printed to stdout so far. */
  output: string;
  signal(name: NodeJS.Signals): void;
}

/** Runs commands in the project's folder, and keeps what they print. */
export class Shell {
  readonly folder: string;
  transcript = '';
  readonly #group: Group;
  readonly #program: readonly string[];
  readonly #environment: Record<string, string>;

  /** `build` is the rediscue.mjs of another build. */
  constructor(group: Group, build: string | undefined) {
    const { binary } = group.trial;
    this.#group = group;
    this.#program = build === undefined ? program : [process.execPath, build];
    // Rediscue's temporary servers have to read the snapshots of this one.
    this.#environment = isAbsolute(binary) ? { PATH: `${dirname(binary)}:${process.env.PATH}` } : {};
    this.folder = join(group.first.world.folder, 'project');
    mkdirSync(this.folder);
    writeFileSync(join(this.folder, '.env'), `REDIS_URL=${group.url}\n`);
  }

  note(text: string): void {
    this.transcript += `(${text})\n`;
  }

  /** `line` is a line of sh, in which a leading `rediscue` is the program under test. */
  start(line: string, through: readonly string[] = []): Running {
    const isOwn = line.startsWith('rediscue ');
    let pid = 0;
    const script = isOwn ? `exec "$@" ${line.slice('rediscue '.length)}` : line;
    const answer = rediscue(this.#group.first.world, isOwn ? this.#program : [], {
      program: ['sh', '-c', script, 'sh'],
      through,
      folder: this.folder,
      environment: this.#environment,
      during: async (started) => {
        pid = started;
      },
      onStdout: (text) => {
        running.output += text;
      },
    }).then(({ status, stdout, stderr }) => {
      running.isOver = true;
      this.transcript += `$ ${line}\n${stdout}${stderr}[${status === null ? 'killed' : `exit ${status}`}]\n`;
      if (/set REDIS_PASSWORD/i.test(stdout + stderr)) this.#environment.REDIS_PASSWORD = password;
      return { status, text: stdout + stderr };
    });
    const signal = (name: NodeJS.Signals) => {
      try {
        if (!running.isOver && pid > 0) process.kill(pid, name);
      } catch {
        // It has just exited.
      }
    };
    const running: Running = { answer, isOver: false, output: '', signal };
    return running;
  }

  run(line: string): Promise<Answer> {
    return this.start(line).answer;
  }

  /** For a scene's set-up. Throws if the command fails. */
  async prepare(line: string, through: readonly string[] = []): Promise<string> {
    const { status, text } = await this.start(line, through).answer;
    if (status !== 0) throw new Error(`${line} exited with ${status}: ${text}`);
    return text;
  }

  get acceptsLoss(): boolean {
    return acceptsLoss(this.transcript);
  }
}
