import { type Context, unattendedContext } from '../../common/context.ts';
import { RediscueError } from '../../common/errors.ts';
import { hideSecrets } from '../../common/secrets/known-secrets.ts';
import { mcpErrors } from './errors.ts';
import { EvidenceBook } from './evidence.ts';
import type { CallOptions, Use } from './tool.ts';

export interface Surroundings {
  project: string;
  environment: Context['environment'];
  /** Whether `apply` and `undo` are there. */
  mayChange: boolean;
  /** Runs a command, and returns what it printed. */
  run: (argv: readonly string[], signal: AbortSignal) => Promise<string>;
  /** The Redis servers of the project: as reports name them, and what commands call them if that is another name. */
  targets: () => Promise<{ name: string; argument: string | null }[]>;
}

/** What tools of one connection work with. */
export function connect({ project, environment, mayChange, run, targets }: Surroundings): (signal: AbortSignal) => Use {
  const book = new EvidenceBook();
  const targetNamed = async (text: string) => {
    const known = await targets();
    const found = known.find(({ name, argument }) => text === name || text === argument);
    if (found === undefined) throw mcpErrors.unknownTarget({ known: known.map(({ name }) => name) });
    return found.argument ?? found.name;
  };
  return (signal) => ({
    ...{ project, mayChange, targetNamed },
    context: { ...unattendedContext({ folder: project, environment, signal }), isReadOnly: true },
    kept: (whole) => {
      // Evidence is shown in pages, and a page break could split a secret.
      const document = JSON.parse(hideSecrets(JSON.stringify(whole)));
      return { id: book.keep(document), document };
    },
    keep: (document) => book.keep(document),
    evidence: (id) => book.find(id),
    call: async (command, given = {}) => {
      const printed = await run(wordsOf(command, given), signal);
      const { error, ...document } = JSON.parse(printed);
      if (error !== undefined) throw new RediscueError(error.code, error.exit, error.message, error.hint);
      return { id: book.keep(document), document };
    },
  });
}

/** What a model says can be no option and no subcommand. */
function wordsOf(command: string, { options = {}, arguments: words = [] }: CallOptions): string[] {
  const given = Object.entries(options).flatMap(([name, value]) =>
    [value ?? []].flat().map((each) => (each === true ? `--${name}` : `--${name}=${each}`)),
  );
  return [...command.split(' '), '--json', ...given, '--', ...words];
}
