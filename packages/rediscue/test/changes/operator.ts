import { adviceIn, lastStepsIn, reasonIn, undosIn, wayOnIn } from './advice.ts';
import type { App } from './app.ts';
import type { Course, Signal } from './course.ts';
import { afterJournalLine, amidKeys, type Cue } from './interrupt.ts';
import { overrideIn } from './lasting.ts';
import type { Outcome } from './outcome.ts';
import type { Props, Scene } from './scene.ts';
import { isListening, type Stage } from './stage.ts';
import { hostOf } from './stage-options.ts';
import { type Answer, isChange, type Terminal } from './terminal.ts';
import { generatorOf, type Trial, wholeCourse } from './trial.ts';

export interface Change extends Answer {
  /** Its only command has refused to begin, so the plan excuses nothing. */
  isRefusal?: boolean;
  /** The last step that it printed has worked, so no earlier warning of a restart applies. */
  isKept?: boolean;
  /** It has exited with 0, and its last step was left out. That may cost the setting, but no key. */
  isLeftOpen?: boolean;
}

/** The person at the terminal: makes the change, follows advice, interrupts and undoes. It judges only exit codes. */
export class Operator {
  readonly #trial: Trial;
  readonly #scene: Scene;
  readonly #stage: Stage;
  readonly #app: App;
  readonly #outcome: Outcome;
  readonly #terminal: Terminal;
  readonly #course: Course;
  readonly #random: (below: number) => number;
  /** After a last step, the change is no longer the newest run, so it is undone by its name. */
  #undos: string[] = [];

  constructor(trial: Trial, stage: Stage, app: App, terminal: Terminal, outcome: Outcome) {
    this.#trial = trial;
    this.#scene = trial.scene;
    this.#stage = stage;
    this.#app = app;
    this.#terminal = terminal;
    this.#outcome = outcome;
    this.#course = wholeCourse(trial);
    this.#random = generatorOf(trial, 2);
  }

  #closeDuringChanges(): void {
    const onEnd = (status: number | null) => {
      this.#outcome.events.push('terminal closed');
      if (status === null || status > 3) this.#outcome.fail('harm', 'The closed terminal has stopped a change');
    };
    this.#terminal.closing = { cue: () => this.#cue(), onEnd };
  }

  async #cue(): Promise<Cue> {
    const [stage, random] = [this.#stage, this.#random];
    return this.#scene.isBulk ? await amidKeys(stage, this.#app, random) : afterJournalLine(stage, random);
  }

  get props(): Props {
    const rediscue = async (line: string) => {
      const { status } = await this.#rediscue(line);
      // On a server with a past, the change is then refused too.
      if (status !== 0 && !this.#trial.traits) throw new Error(`rediscue ${line} exited with ${status}`);
    };
    return { stage: this.#stage, rediscue };
  }

  get #command(): string {
    const { command } = this.#scene;
    return this.#stage.options.setup?.isUrlTyped && !command.includes('--target') ? `${command} --target URL` : command;
  }

  /** Returns all that was printed, and the last exit code. */
  async change(): Promise<Change> {
    const change = await this.#keep(await this.#change());
    if (change.isKept !== undefined) this.#undos = undosIn(change.text);
    return change;
  }

  /** Follows the last step that a result prints. That one may print another. */
  async #keep(change: Change, printed = change.text, followed: readonly string[] = []): Promise<Change> {
    const lines = [...new Set(lastStepsIn(printed))].filter((line) => !followed.includes(line));
    if (lines.length === 0 || (change.status !== 0 && !isUnfinished(change))) return change;
    if (change.status === 0 && followed.length === 0 && this.#course.trustsExitCode) {
      this.#outcome.events.push('last step left out');
      return { ...change, isLeftOpen: true };
    }
    this.#outcome.events.push('last step followed');
    await this.#stage.evictions.read();
    const { mayBeRefused } = this.#app;
    let answer = await this.#terminal.paste(lines, printed);
    if (answer.status !== 0) answer = await this.#goOn(lines[0]?.replace('rediscue ', '') ?? '', answer, answer.text);
    // This step only keeps the change, so no waiver that it asks for excuses a lockout.
    this.#app.mayBeRefused = mayBeRefused;
    // The change itself was made, also if this step has refused.
    const kept = { text: change.text + answer.text, status: answer.status === 0 ? 0 : 1, isKept: answer.status === 0 };
    return await this.#keep(kept, answer.text, [...followed, ...lines]);
  }

  async #change(): Promise<Change> {
    if (this.#course.closesTerminal) this.#closeDuringChanges();
    if (this.#scene.advice) return await this.#followAdvice(this.#scene.advice);
    const { next } = this.#course;
    let printed = await this.#plan();
    let last = await this.#rediscue(`${this.#command} --yes`, this.#course.interruption);
    printed += last.text;
    if (isUnfinished(last)) return { text: printed, status: last.status };
    if (this.#trial.traits && last.status !== 0) return await this.#goOn(this.#command, last, printed);
    const { topology, options } = this.#stage;
    const mustLast = (topology === 'server' || topology === 'pair') && !options.setup?.hasNoFile;
    if (mustLast && last.status === 0 && overrideIn(last.text))
      this.#outcome.fail('false success', `It exits with 0, but knows of an override: ${overrideIn(last.text)}`);
    const isInterrupted = last.status === null;
    if (isInterrupted && next !== 'undo') {
      await this.#app.writesMore(50, 1000);
      // After the end of a run, the same command would be a second change, which one undo doesn't take back.
      const repeats = next === 'again' && !(await this.#isNewestDone());
      last = await this.#rediscue(`${repeats ? this.#scene.command : 'run resume'} --yes`);
      printed += last.text;
      this.#outcome.events.push(repeats ? 'repeated' : 'resumed');
    }
    // A run may be interrupted before its first step or after its last one, and undo itself after Ctrl-C.
    if (last.status !== null && !(isInterrupted && hasNothingToDo(last)))
      this.#expectStatus(last, this.#scene.exits ?? [0]);
    return { text: printed, status: last.status, isRefusal: !isInterrupted && isRefusal(last) };
  }

  /** `ofStart`: what the start after it has printed. */
  async undo(usual: string): Promise<Change & { ofStart?: string }> {
    let text = '';
    for (const command of this.#undos.slice(0, -1)) text += (await this.#undo(command)).text;
    const last = await this.#undo(this.#undos.at(-1) ?? usual);
    return await this.#keep({ ...last, text: text + last.text });
  }

  async #undo(command: string): Promise<Answer & { ofStart?: string }> {
    await this.#app.writesMore(50, 1000);
    let answer = await this.#rediscue(`${command} --yes`, this.#course.undoInterruption);
    if (answer.status === null) {
      await this.#app.writesMore(50, 1000);
      const again = await this.#rediscue(`${command} --yes`);
      answer = { text: answer.text + again.text, status: again.status };
    }
    this.#outcome.events.push('undone');
    // It may exit with 1 if it lists what it has left, or if it brings the fault back.
    const isExcused = answer.text.includes('Undone, except for this') || this.#scene.refusesWrites;
    const hasEnded =
      answer.status === 0 || hasNothingToDo(answer) || isUnfinished(answer) || (answer.status === 1 && isExcused);
    if (!hasEnded && this.#trial.traits) answer = await this.#goOn(command, answer, answer.text);
    else if (!hasEnded) this.#expectStatus(answer, [0]);
    // It has stopped the server that the change had started. Only a start shows what is left.
    if (!(await isListening(this.#stage.first)) && this.#scene.outage !== undefined) {
      const { options, isDamaged, first } = this.#stage;
      // Damage in a container shows only in the log of its last start.
      if (hostOf(options.runner) === 'docker' && isDamaged) await this.#stage.failToStart(first);
      const again = await this.#rediscue(`${this.#command} --yes`);
      this.#expectStatus(again, [0]);
      return { ...answer, ofStart: again.text };
    }
    return answer;
  }

  async #plan(): Promise<string> {
    const { text } = await this.#rediscue(`${this.#command} --dry-run`);
    return `${this.#scene.asked ?? ''}\n${text}`;
  }

  async #followAdvice(way: 'first' | 'runbook'): Promise<Answer> {
    const { text, status } = await this.#rediscue(this.#command);
    if (status === 0) this.#outcome.fail('false success', 'The diagnosis finds no fault');
    const [offered, refused] = [adviceIn(text, way), /`(rediscue run [\w-]+)`\s+can't/.exec(text)?.[1]];
    // Its refusal has the way on.
    const lines = offered.length === 0 && refused ? [refused] : offered;
    const changes = lines.some((line) => isChange(line) || !line.startsWith('rediscue '));
    if (!changes || !lines.every((line) => this.#terminal.canPaste(line)))
      return await this.#goOn('', { text: '', status: 3 }, text);
    const answer = await this.#terminal.paste(lines, text);
    if (way === 'first') this.#terminal.editAsAdvised(text);
    if (answer.status === 0 || isUnfinished(answer)) return { text: text + answer.text, status: answer.status };
    return await this.#goOn(lines[0]?.replace('rediscue ', '') ?? '', answer, text + answer.text);
  }

  /** Pastes the way on that a refusal offers. What that does is judged like any change. */
  async #goOn(command: string, refusal: Answer, printed: string): Promise<Change> {
    this.#expectStatus(refusal, [1, 2, 3]);
    this.#outcome.worsen('refused');
    // With this, a person vouches that the primary is off.
    const isTrue = (line: string) => !line.includes('fenced=yes') || this.#scene.outage !== undefined;
    const lines = wayOnIn(refusal.text, command).filter((line) => isTrue(line) && this.#terminal.canPaste(line));
    const answer = await this.#terminal.paste(lines, refusal.text);
    const changes = lines.some((line) => isChange(line) || !line.startsWith('rediscue '));
    const outcome = answer.status === 0 ? 'way on worked' : 'way on failed';
    const events = [`exit ${refusal.status}`, changes ? outcome : 'no way on to paste'];
    this.#outcome.events.push(...events);
    this.#outcome.refusals.push(
      `${reasonIn(refusal.text) || 'the advice has no change to paste'} [${events.join(', ')}]`,
    );
    // Only the same change, made another way, takes the refusal back.
    const isSame = lines.some((line) => line.includes(command) || line.includes('run resume'));
    const status = isSame ? answer.status : refusal.status;
    const isUnfixed = status !== 0 && this.#scene.refusesWrites === true;
    this.#app.mayBeRefused = isUnfixed || (status === 0 && lines.join().includes('break-clients'));
    return { text: printed + answer.text, status, isRefusal: !changes && isRefusal(refusal) };
  }

  async #isNewestDone(): Promise<boolean> {
    return /^RUN.*\n.* done\n/.test((await this.#rediscue('history')).text);
  }

  #expectStatus({ status }: Answer, right: readonly number[]): void {
    if (status === null || !right.includes(status))
      this.#outcome.fail('harm', `A command exited with ${status}, not with ${right.join(' or ')}`);
  }

  async #rediscue(line: string, signal: Signal | null = null): Promise<Answer> {
    if (signal === null) return await this.#terminal.rediscue(line);
    const answer = await this.#terminal.rediscue(line, { signal, cue: await this.#cue() });
    if (answer.status === null) this.#outcome.events.push(signal === 'SIGKILL' ? 'killed' : 'cancelled');
    return answer;
  }
}

/** It has worked, but a restart loses keys until its last step is done. */
const isUnfinished = ({ text, status }: Answer): boolean =>
  status === 1 && /A restart gives .* again\./.test(text) && lastStepsIn(text).length > 0;

export const hasNothingToDo = ({ text }: Answer): boolean => /run\/(nothing-to-do|unknown-run)/.test(text);
/** Pasted advice begins with a `--dry-run`, whose last line says nothing about the run after it. */
const isRefusal = ({ text, status }: Answer): boolean =>
  status !== 0 && (/^rediscue: error/.test(text) || /nothing was changed(?!.*Changed, but not finished)/is.test(text));
