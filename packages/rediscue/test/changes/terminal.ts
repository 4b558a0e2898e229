import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { rediscue } from '../run.ts';
import { asksForAdmin } from './advice.ts';
import type { Signal } from './course.ts';
import { type Cue, hangUp, interrupt } from './interrupt.ts';
import { ManagedServer } from './runners/installed.ts';
import type { Stage } from './stage.ts';

export interface Answer {
  text: string;
  /** Null: it was interrupted. */
  status: number | null;
}

/** The commands of Rediscue that change something, and ask first. */
export const isChange = (line: string): boolean =>
  /^(rediscue )?(run|undo|failover|drill|\w+ (apply|rotate|restore|delete|expire|load)|.* --fix)\b/.test(line);

/** Runs commands in the project's folder, and keeps what they print. */
export class Terminal {
  transcript = '';
  /** It closes during each change. What is printed afterwards is still read, as with nohup. */
  closing: { cue: () => Promise<Cue>; onEnd: (status: number | null) => void } | null = null;
  /** Gets each command that has ended. */
  afterEach: (line: string) => void = () => undefined;
  readonly #stage: Stage;
  readonly #program: { program?: string[] };
  readonly #admin: { REDIS_ADMIN_URL?: string; REDIS_REPLICA_URL?: string } = {};
  #password: { REDIS_PASSWORD?: string } = {};

  constructor(stage: Stage, program: string | undefined) {
    this.#stage = stage;
    this.#program = program === undefined ? {} : { program: [process.execPath, program] };
  }

  /** The operator has promised that the old primary stays off. */
  get hasFenced(): boolean {
    return /^\$ .*fenced=yes/m.test(this.transcript);
  }

  async rediscue(line: string, interruption?: { signal: Signal; cue: Cue }): Promise<Answer> {
    const stage = this.#stage;
    const words = (stage.filledIn(line).match(/(?:'[^']*'|\S)+/g) ?? []).map((word) => word.replaceAll("'", ''));
    let [pid, isOver] = [0, false];
    const closes = !interruption && words.includes('--yes') ? await this.closing?.cue() : undefined;
    const running = rediscue(stage.world, words, {
      isJob: closes !== undefined,
      ...this.#program,
      folder: stage.folder,
      through: stage.machine?.through ?? [],
      environment: { ...stage.environment, ...this.#password, ...this.#admin },
      during: async (started) => {
        pid = started;
      },
    }).finally(() => {
      isOver = true;
    });
    await interruption?.cue(() => isOver);
    if (interruption && !isOver) interrupt(stage, pid, interruption.signal);
    await closes?.(() => isOver);
    const isClosed = closes !== undefined && !isOver;
    if (isClosed) await hangUp(stage, pid);
    const { status, stdout, stderr } = await running;
    if (isClosed) this.closing?.onEnd(status);
    const signal = status === null || status === 130 ? interruption?.signal : undefined;
    this.transcript += `$ rediscue ${line}\n${stdout}${stderr}[${signal ?? `exit ${status}`}]\n`;
    this.afterEach(`rediscue ${line}`);
    const { adminUrl } = stage.started;
    if (adminUrl && /set\s+REDIS_REPLICA_URL/i.test(stdout)) {
      this.#admin.REDIS_REPLICA_URL = adminUrl.replace(/\d+$/, String(this.#stage.servers.at(-1)?.port));
      this.transcript += '(REDIS_REPLICA_URL is set.)\n';
    }
    // It has asked for the password of a URL that it didn't store.
    const isAsked = stderr.includes('run/no-password') && this.#password.REDIS_PASSWORD === undefined;
    if (isAsked || `${stdout}${stderr}`.includes('Set REDIS_PASSWORD'))
      this.#password = { REDIS_PASSWORD: stage.password ?? '' };
    if (isAsked) return await this.rediscue(line, interruption);
    return { text: `${stdout}${stderr}`, status: signal ? null : status };
  }

  /** Runs printed commands until one fails. `advice` is the text around them. */
  async paste(lines: readonly string[], advice: string): Promise<Answer> {
    const { adminUrl } = this.#stage.started;
    if (adminUrl && asksForAdmin(advice)) {
      this.#admin.REDIS_ADMIN_URL = adminUrl;
      this.transcript += '(REDIS_ADMIN_URL is set.)\n';
    }
    let text = '';
    for (const line of lines) {
      const own = /^rediscue (.*)/.exec(line)?.[1]?.replace(' --yes', '');
      // At a terminal, it would show its plan and ask.
      if (own && /^run (?!resume|undo)/.test(own)) text += (await this.rediscue(`${own} --dry-run`)).text;
      const answer = await (own ? this.rediscue(isChange(own) ? `${own} --yes` : own) : this.#shell(line, advice));
      text += answer.text;
      if (answer.status !== 0) return { text, status: answer.status };
    }
    return { text, status: 0 };
  }

  /** Makes the edit that the advice asks for, so that its change lasts. */
  editAsAdvised(advice: string): void {
    const asked = /To keep it after a restart, set `([^`]+)` in (\S+?)(?::(\d+))?[.,:]? /;
    const [, line, name, number] = asked.exec(advice.replaceAll(/\s+/g, ' ')) ?? [];
    const file = resolve(this.#stage.folder, name ?? '');
    if (line === undefined || !file.startsWith(this.#stage.world.folder)) return;
    const lines = readFileSync(file, 'utf8').split('\n');
    lines[number === undefined ? lines.length : Number(number) - 1] = line;
    writeFileSync(file, lines.join('\n'));
    this.transcript += `(${name} gets \`${line}\`.)\n`;
  }

  /** Advice may be about the whole machine, or never end. Only commands for these servers and their files are run. */
  canPaste(line: string): boolean {
    const { world, servers } = this.#stage;
    // A person has to fill this in, or to have made an edit.
    if (/…|--saved/.test(line)) return false;
    if (line.startsWith('rediscue ')) return !/^rediscue (up|watch|top|cli|exec)\b| -- /.test(line);
    if (/^(redis|valkey)-cli /.test(line)) return servers.some(({ port }) => line.includes(`-p ${port} `));
    if (/^(sudo )?(systemctl (start|stop|restart|reset-failed|kill)|docker (?!logs|inspect))/.test(line))
      return servers.some((server) => server instanceof ManagedServer && line.includes(server.name));
    return /^\(?(cd|cp|mv|runuser|\S*(redis|valkey)-(server|check-\w+)) /.test(line) && line.includes(world.folder);
  }

  async #shell(line: string, advice: string): Promise<Answer> {
    const stage = this.#stage;
    const isAsApp = line.includes('--user app') || /REDISCLI_AUTH\s+to\s+the\s+app/.test(advice);
    const password = isAsApp ? stage.password : stage.options.password;
    const { status, stdout, stderr } = await rediscue(stage.world, [line], {
      program: ['sh', '-c'],
      folder: stage.folder,
      environment: { ...stage.environment, ...(password !== null && { REDISCLI_AUTH: password }) },
    });
    this.transcript += `$ ${line}\n${stdout}${stderr}[exit ${status}]\n`;
    // redis-cli exits with 0 after an error reply.
    return { text: `${stdout}${stderr}`, status: /^(ERR|NOPERM|NOAUTH) /m.test(stdout) ? 1 : status };
  }
}
