import { relative } from 'node:path';
import type { SerializedError } from 'vitest';
import type { Reporter, TestCase, TestModule, TestRunEndReason } from 'vitest/node';
import { isLossCheck } from './lost-data.ts';
import { type Failure, writeResult } from './result.ts';

/** Writes the result of a vitest run for `npm test`. */
export default class ResultReporter implements Reporter {
  readonly #running = new Set<string>();

  /** A run that was stopped because it took too long says what it was doing. */
  onInit(): void {
    process.once('SIGTERM', () => {
      process.stdout.write(`Stopped while these files ran: ${[...this.#running].join(', ')}\n`);
      process.exit(143);
    });
  }

  onTestModuleStart(module: TestModule): void {
    this.#running.add(fileOf(module));
  }

  onTestModuleEnd(module: TestModule): void {
    this.#running.delete(fileOf(module));
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[], end: TestRunEndReason): void {
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const count = (state: string) => tests.filter((test) => test.result().state === state).length;
    writeResult({
      passed: count('passed'),
      skipped: count('skipped'),
      failures: [
        ...tests.filter((test) => test.result().state === 'failed').map(failureOfTest),
        ...modules.flatMap(failuresOutsideTests),
        ...failuresOfNoTest(
          unhandled,
          modules.filter((module) => this.#running.has(fileOf(module))),
        ),
        ...(end === 'interrupted' ? [stoppedEarly] : []),
      ],
    });
  }
}

/** Even if the failed tests pass alone, the others have not run. */
const stoppedEarly: Failure = {
  name: 'tests that did not run',
  output: 'The run was stopped after too many failures.',
};

/** Runs the whole file, because tests may depend on earlier ones. */
const alone = (module: TestModule) => [...process.argv, module.moduleId];
const fileOf = (module: TestModule) => relative(process.cwd(), module.moduleId);

function failureOfTest(test: TestCase): Failure {
  const isFinal = test.result().errors?.some((error) => isLossCheck(test.fullName, error));
  return {
    name: `${fileOf(test.module)} > ${test.fullName}`,
    output: textOf(test.result().errors),
    ...(!isFinal && { alone: alone(test.module) }),
  };
}

/** A file that can't be loaded, and hooks that fail. */
function failuresOutsideTests(module: TestModule): Failure[] {
  const errors = [...module.errors(), ...[...module.children.allSuites()].flatMap((suite) => suite.errors())];
  return errors.length === 0 ? [] : [{ name: fileOf(module), output: textOf(errors), alone: alone(module) }];
}

/** If a process ends in the middle of a file, the error doesn't name it, and the file has no end. */
function failuresOfNoTest(errors: readonly SerializedError[], unended: readonly TestModule[]): Failure[] {
  const isOfFile = ({ VITEST_TEST_PATH: file }: SerializedError) => file !== undefined;
  const others = unended.length === 0 ? errors : errors.filter(isOfFile);
  const output = textOf(errors.filter((error) => !isOfFile(error))) || 'The run ended before this file did.';
  return [
    ...unended.map((module) => ({ name: fileOf(module), output, alone: alone(module) })),
    ...others.map(failureOfNoTest),
  ];
}

/** Vitest doesn't know the test of such an error. Mostly it is one in the file that was running. */
function failureOfNoTest(error: SerializedError): Failure {
  const output = textOf([error]);
  const file = error.VITEST_TEST_PATH as string | undefined;
  if (file === undefined) return { name: 'an unhandled error', output };
  return {
    name: `${relative(process.cwd(), file)} > an unhandled error`,
    output,
    alone: [...process.argv, file],
  };
}

interface Thrown {
  message: string;
  stack?: string | undefined;
  diff?: string | undefined;
  cause?: unknown;
}

/** The error, our own lines of its stack trace, and the difference. */
const textOf = (errors: readonly Thrown[] = []): string =>
  errors
    .map(({ message, stack = '', diff = '', cause }) => {
      const trace = stack.split('\n').filter((line) => !line.includes('node_modules') && !line.includes('<anonymous>'));
      const reason = cause instanceof Object && 'message' in cause ? [`Cause: ${cause.message}`] : [];
      return [...(stack.includes(message) ? [] : [message]), ...reason, ...trace, diff].join('\n');
    })
    .join('\n');
