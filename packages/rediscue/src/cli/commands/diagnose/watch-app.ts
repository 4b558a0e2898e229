import { isRediscueError } from '../../../common/errors/errors.ts';
import { maskArguments } from '../../../common/secrets/index.ts';
import { quoted } from '../../../common/text/quoted.ts';
import type { World } from '../../command.ts';
import { formatOf } from '../../show-report.ts';
import type { AppControls } from './diagnose-project.ts';
import type { DiagnoseCall } from './options.ts';

const questions = {
  works: 'Your app gets good replies from Redis.',
  time: "Your app hasn't been seen to use Redis yet.",
} as const;

const steps = {
  stopping: null,
  waiting: 'Waiting for your app to exit. Press Ctrl-C to kill it.\n',
  killing: "Your app didn't exit after SIGTERM, so it gets SIGKILL.\n",
} as const;

/** What a person reads before the app starts. */
export function startText(command: readonly string[], keep: boolean, isAgain: boolean): string {
  const shown = `\`${maskArguments(command).shown.map(quoted).join(' ')}\``;
  const until = keep ? ' Press Ctrl-C for the report.' : '';
  return isAgain
    ? `Running ${shown} again, to check the change.${until}\n`
    : `Running ${shown}. This is your real app: it may take real jobs.${until}\n`;
}

/** Shows the app's output, asks before it stops one that may be at work, and handles Ctrl-C. */
export function appControls(options: DiagnoseCall['options'], world: World): AppControls {
  const { keep } = options;
  // Then standard output is for the report alone.
  const isForProgram = formatOf(options) !== 'text';
  const [stop, kill] = [new AbortController(), new AbortController()];
  let endsByCtrlC = keep;
  let isTestRun = false;
  let isStopping = false;
  let isCancelled = false;
  /** Sets the report apart from the app's output. */
  let gap = '';
  const onInterrupt = (signal: string) => {
    isCancelled ||= signal !== 'SIGINT' || (!endsByCtrlC && !isStopping);
    (isStopping ? kill : stop).abort();
    isStopping = true;
  };
  const mayStop = async (why: keyof typeof questions, withdrawn: AbortSignal): Promise<boolean> => {
    try {
      const asked = `${questions[why]} Stop it now?`;
      if ((await world.ask(asked, { withdrawn })) !== false) return true;
      endsByCtrlC = true;
      world.note('Still watching, until it exits. Press Ctrl-C for the report.\n');
      return false;
    } catch (error) {
      if (!isRediscueError(error)) throw error;
      // Ctrl-C at this question means yes: the app has been watched for long enough to report.
      return true;
    }
  };
  const catching = world.catchInterrupts?.(onInterrupt);
  return {
    keep,
    mayStop,
    onTestRun: () => {
      isTestRun = true;
      endsByCtrlC = true;
      if (!keep) world.note('Waiting for the tests to finish. Press Ctrl-C for the report.\n');
    },
    onPort: (port) => {
      if (isTestRun) return;
      endsByCtrlC = true;
      world.note(`Open http://localhost:${port}, and do what fails. Press Ctrl-C for the report.\n`);
    },
    onOutput: (stream, text) => {
      gap = text.endsWith('\n') ? '\n' : '\n\n';
      world.passOn?.(isForProgram ? 'stderr' : stream, text);
    },
    onStep: (step) => {
      isStopping = true;
      if (steps[step] !== null) world.note(steps[step]);
    },
    signal: stop.signal,
    killSignal: kill.signal,
    isCancelled: () => isCancelled,
    [Symbol.dispose]: () => {
      catching?.[Symbol.dispose]();
      if (gap !== '') world.note(gap);
    },
  };
}
