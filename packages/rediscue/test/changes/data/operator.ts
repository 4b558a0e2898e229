import { reasonIn } from '../advice.ts';
import { hasNothingToDo } from '../operator.ts';
import type { Answer } from '../terminal.ts';
import type { Actors } from './actors.ts';
import { startUntil, strike } from './events.ts';
import { type DataEvent, isHealthy } from './trial.ts';
import { confirm, findWayOn, finishes, type WayOn } from './way-on.ts';

export interface Attempt {
  /** `open`: it was interrupted, or has found nothing to do after that. */
  result: 'done' | 'open' | 'failed';
  /** What the last command has printed. */
  text: string;
}

interface Wishes {
  event?: DataEvent | null;
  /** Part of the candidate that the operator chooses, if Rediscue asks. */
  wanted?: string | undefined;
  /** Runs the command and its ways on. Default: to their end. */
  run?: (line: string) => Promise<Answer>;
}

/** One refusal may hide the next. */
const maxWaysOn = 4;

/** An undo exits with 1 if it leaves keys that the app has changed since. */
const isDone = ({ status, text }: Answer): boolean => status === 0 || (status === 1 && /Undone, except/.test(text));

/** The person at the terminal: types a command, and follows what it prints until the job is done. */
export class Operator {
  readonly #actors: Actors;

  constructor(actors: Actors) {
    this.#actors = actors;
  }

  async carryOut(typed: string, { event, wanted, run }: Wishes = {}): Promise<Attempt> {
    const { trial, shell, findings } = this.#actors;
    const command = confirm(typed);
    const runLine = run ?? ((line: string) => shell.run(line));
    let answer = await (event ? this.#runWith(event, command) : runLine(command));
    if (answer.status === null) {
      const hasRun = trial.scene.hasUndo && event?.during === 'command';
      if (hasRun && event.next === 'undo') return { result: 'open', text: answer.text };
      answer = await runLine(hasRun ? 'rediscue run resume --yes' : command);
    }
    const isDisturbed = findings.events.length > 0;
    // A kill may come before the first step of a run or after its last, and a run may undo itself.
    if (isDisturbed && hasNothingToDo(answer)) return { result: 'open', text: answer.text };
    if (isDone(answer)) return { result: 'done', text: answer.text };

    this.noteFailure(command, answer);
    return await this.#goOn(command, answer, { wanted, runLine, mayRepeat: isDisturbed });
  }

  /** A command that fails without an event has refused. */
  noteFailure(command: string, { text }: Answer): void {
    const { trial, findings } = this.#actors;
    if (findings.events.length > 0) {
      findings.isStopped = true;
      return;
    }
    findings.refusals.push(reasonIn(text));
    if (isHealthy(trial)) findings.add('refused healthy', `${command}: ${reasonIn(text)}`);
  }

  async #runWith(event: DataEvent, command: string): Promise<Answer> {
    const { group, shell } = this.#actors;
    const running = await startUntil(group, event, () => shell.start(command));
    if (running.isOver) return await running.answer;
    await strike(this.#actors, event, running, true);
    const answer = await running.answer;
    if (event.name === 'failover') await group.demoteOldPrimary();
    return answer;
  }

  /** `mayRepeat`: after an event, anybody would try the same command again. */
  async #goOn(
    command: string,
    refusal: Answer,
    how: { wanted: string | undefined; runLine: (line: string) => Promise<Answer>; mayRepeat: boolean },
  ): Promise<Attempt> {
    const tried = new Set<string>();
    let [answer, line] = [refusal, command];
    while (tried.size < maxWaysOn) {
      const repeat = how.mayRepeat ? { forServers: [], lines: [], command } : null;
      const way = findWayOn(answer.text, line, how.wanted) ?? repeat;
      if (way === null || tried.has(JSON.stringify(way))) break;
      tried.add(JSON.stringify(way));
      if (!(await this.#administer(way))) break;
      line = way.command;
      answer = await how.runLine(line);
      if (isDone(answer) && !finishes(line, command)) {
        line = command;
        answer = await how.runLine(line);
      }
      if (isDone(answer)) return { result: 'done', text: answer.text };
    }
    const what = tried.size === 0 ? 'It prints no way on' : 'Its way on fails';
    this.#actors.findings.add('way on failed', `${what}: ${reasonIn(answer.text)}`);
    return { result: 'failed', text: answer.text };
  }

  /** Whether the administrator's commands have worked. Only those for the trial's own servers are run. */
  async #administer({ forServers, lines }: WayOn): Promise<boolean> {
    const { group, shell } = this.#actors;
    const ports = [...group.servers, ...group.sentinels].map(({ port }) => port);
    const isOwn = (line: string) => ports.some((port) => new RegExp(`(-p |:)${port}\\b`).test(line));
    const sent = forServers.flatMap((words) => {
      const quoted = words.replaceAll(/['"]/g, '').replaceAll(/\S+/g, "'$&'");
      return group.servers.map(({ port }) => `redis-cli -p ${port} ${quoted}`);
    });
    for (const line of [...sent, ...lines]) {
      if (!isOwn(line)) return false;
      const { status, text } = await shell.run(line);
      // redis-cli exits with 0 after an error reply.
      if (status !== 0 || /^(ERR|NOPERM|NOAUTH|WRONGPASS) /m.test(text)) return false;
    }
    return true;
  }
}
