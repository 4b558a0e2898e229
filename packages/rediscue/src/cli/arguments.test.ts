import { describe, expect, it } from 'vitest';
import { RediscueError } from '../common/errors/errors.ts';
import { readCall } from './arguments.ts';
import { type Call, defineCommand } from './command.ts';

const command = defineCommand({
  name: 'inspect',
  what: 'Look.',
  details: [],
  arguments: [
    { name: 'FIRST', what: 'One.', required: true },
    { name: 'MORE', what: 'Others.', many: true },
  ],
  options: {
    budget: { type: 'string', value: 'DURATION', default: '10s', what: 'Time.' },
    format: { type: 'string', choices: ['text', 'json'], what: 'Form.' },
    log: { type: 'string', short: 'l', what: 'File.' },
    json: { type: 'boolean', what: 'JSON.' },
    store: { type: 'string', value: 'STORE', what: 'Folder.' },
  },
  examples: [{ command: 'rediscue inspect here', what: 'Example.' }],
  run: async () => ({ status: 0, stdout: '' }),
});

const failure = (...argv: string[]): [string, string, string | null] => {
  try {
    readCall(command, argv);
  } catch (error) {
    if (error instanceof RediscueError) return [error.code, error.message, error.hint];
    throw error;
  }
  throw new Error('it was accepted');
};

describe('readCall', () => {
  it('reads arguments, values and switches in any order', () => {
    expect(readCall(command, ['a', '--json', 'b', '--budget=5s', '-l', '-', '--', '--c'])).toEqual({
      arguments: ['a', 'b', '--c'],
      dashesAt: 2,
      options: {
        budget: '5s',
        format: undefined,
        log: '-',
        json: true,
        store: undefined,
        help: false,
        'no-color': false,
        quiet: false,
      },
    });
  });

  it('takes the last value of an option that is given twice', () => {
    expect(readCall(command, ['a', '--store', 'x', '--store', 'y'])).toMatchObject({ options: { store: 'y' } });
  });

  it('leaves everything from the first word on that is no option of ours to another program', () => {
    const cli = { ...command, arguments: [{ name: 'WORD', what: 'Words.', many: true }], runsProgram: true } as const;
    const words = (argv: string[], runsProgram: true | 'with-its-options') =>
      (readCall({ ...cli, runsProgram }, argv) as Call).arguments;
    expect(words(['--json', 'get', '--json', '-h'], true)).toEqual(['get', '--json', '-h']);
    expect(words(['--json', '--', '--scan'], true)).toEqual(['--scan']);
    expect(() => words(['--scan', 'x'], true)).toThrow('inspect has no option --scan');
    expect(words(['--budget', '5s', '-n', '2', '--json', 'get'], 'with-its-options')).toEqual([
      '-n',
      '2',
      '--json',
      'get',
    ]);
    expect(words(['--json'], 'with-its-options')).toEqual([]);
  });

  it('gives help whatever else is wrong', () => {
    expect(readCall(command, ['--nonsense', '-h'])).toBe('help');
  });

  it.each([
    [['a', '--bugdet', '1s'], 'cli/unknown-option', 'inspect has no option --bugdet', 'Did you mean --budget?'],
    [
      ['a', '--password=hunter2'],
      'cli/unknown-option',
      'inspect has no option --password',
      'See all options: rediscue inspect --help',
    ],
    [['a', '--budget', '--json'], 'cli/missing-value', '--budget needs a value', 'For example: --budget 10s'],
    [['a', '--budget'], 'cli/missing-value', '--budget needs a value', 'For example: --budget 10s'],
    [['a', '--json=yes'], 'cli/unexpected-value', '--json takes no value', null],
    [
      ['a', '--format', 'jsno'],
      'cli/bad-value',
      '--format can\'t be "jsno"',
      'Did you mean json? Use one of text, json.',
    ],
    [[], 'cli/missing-argument', 'inspect needs FIRST', 'For example: rediscue inspect here'],
  ])('%j is %s', (argv, code, message, hint) => expect(failure(...argv)).toEqual([code, message, hint]));
});

describe('--target, where a command takes its Redis as an argument', () => {
  const taking = (...names: string[]) => ({
    ...command,
    arguments: names.map((name) => ({ name, what: '', required: name === 'PATTERN', many: names.length === 1 })),
  });
  const [deleting, checking] = [taking('PATTERN', 'TARGET'), taking('TARGET')];

  it('takes the place of that argument', () => {
    const read = readCall(deleting, ['--target', 'cache', 'a:*']) as Call;
    expect([read.arguments, read.options.target]).toEqual([['a:*', 'cache'], undefined]);
    expect(readCall(checking, ['--target=a', '--target', 'b', '--', 'npm', 'start'])).toMatchObject({
      arguments: ['a', 'b', 'npm', 'start'],
      dashesAt: 2,
    });
  });

  it('never becomes the pattern, and never wins over another target', () => {
    expect(() => readCall(deleting, ['--target', 'cache'])).toThrow('PATTERN');
    expect(() => readCall(deleting, ['a:*', 'queue', '--target', 'cache'])).toThrow("can't be used together");
    expect(() => readCall(deleting, ['a:*', '--target', 'a', '--target', 'b'])).toThrow("can't be used together");
  });
});
