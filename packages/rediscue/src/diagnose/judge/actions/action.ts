import type { FilePlace } from '../../../facts/index.ts';

/** How a client gets to a server, and as whom. */
export interface ServerAddress {
  host: string;
  port: number;
  /** Path of a unix socket, in place of host and port. */
  path: string | null;
  tls: {
    authority: string | null;
    serverName: string | null /** Further options of redis-cli, such as a client certificate. */;
    options?: readonly string[];
  } | null;
  /** Null: the default user. */
  user: string | null;
  /** Whose password it asks for, if any. The client takes it from REDISCLI_AUTH, or from the secret of that name. */
  password: 'none' | 'application' | 'admin' | { secret: string };
  /** The server can only be reached from inside this pod. */
  pod: {
    context: string;
    namespace: string;
    pod: string;
    container: string;
    /** The client takes the password from this variable of the container, or from its file if it ends in `_FILE`. */
    passwordIn?: string;
  } | null;
  /** The client runs in this container of Docker or Podman. */
  container?: { engine: string; name: string };
}

/** Something that only the person knows. It is asked for, never shown, and never part of an argument list. */
export interface Secret {
  name: string;
  /** The text before it, such as `>` in an ACL rule. */
  prefix?: string;
}

/** Programs that the output is piped through. */
export type Filters = readonly (readonly string[])[];

/** A line of curl's configuration, with `%s` for each variable that holds a part of the login. */
interface LoginLine {
  format: string;
  variables: readonly string[];
}

/** One thing to do, as a value. `shell.ts` writes it for a shell, and `risk.ts` says what it may break. */
export type Step =
  /** A command of Redis. `secret` is its last argument. */
  | {
      do: 'command';
      server: ServerAddress;
      words: readonly string[];
      secret?: Secret;
      into?: Filters;
      /** The later steps run only if its last filter succeeds. */
      isNeeded?: true;
    }
  | {
      do: 'run';
      argv: readonly string[];
      into?: Filters;
      /**
       * For a program that can't read a pipe: the first of these gets the URL of a file with the output, as its last
       * argument. Each runs only if the one before it worked.
       */
      viaFile?: Filters;
      /** It logs in as the application, with the password in REDISCLI_AUTH. */
      needsPassword?: true;
      /** The later steps would do harm without it, so they run only if it worked. */
      isNeeded?: true;
      /** For a command of an engine: it waits for these containers, and runs only if each exits with 0. */
      afterJobs?: readonly string[];
    }
  /** A call of a provider's API, for what its own client can't do or where it has none. */
  | {
      do: 'request';
      method: 'GET' | 'POST' | 'PUT';
      url: string;
      login: readonly LoginLine[];
      /** The body as JSON. A variable is replaced by its value. */
      body?: readonly (string | { variable: string })[];
    }
  /** A file gets this text as its whole content. */
  | { do: 'write'; file: string; text: string }
  /** A file or folder that is about to be overwritten is copied, if it exists. The copy has the time in its name. */
  | {
      do: 'keep';
      file: string;
      /** The file is in this container. */
      container?: { engine: string; name: string };
      /** For a file that must exist. `label` comes before the time; a copy with a `name` is made only once. */
      copy?: { label: string } | { name: string };
    }
  /** A variable of the application's environment, where the same shell starts the application. */
  | {
      do: 'export';
      variable: string;
      change:
        | { value: string }
        | { copyOf: string }
        | { find: string; replace: string }
        /** By a program that only shows something. */
        | { printedBy: readonly string[] };
    }
  | { do: 'unset'; variable: string }
  /** Until the server answers: what starts in the background, or loads its data, takes no commands before. */
  | { do: 'wait'; server: ServerAddress }
  /** A person changes this place of a file, or of an object of a cluster. `how`: a clause with what to write. */
  | { do: 'edit'; place: FilePlace; how?: string };

/**
 * A change of one line of a file of the project. The rest of the line, its comment and the file's form stay as they
 * are.
 */
export type Edit = { file: string; line: number } & (
  | {
      find: string;
      replace: string;
      /** In `find`, `***` stands for the password of the address in that line. */
      findsPassword?: true;
    }
  | {
      insertBelow: string;
      /** `***` stands for the password of the address in that line. */
      copiesPassword?: true;
    }
);

export function editText(edit: Edit): string {
  if ('find' in edit && edit.findsPassword) return 'remove the password';
  if ('find' in edit)
    return edit.replace === '' ? `remove \`${edit.find}\`` : `change \`${edit.find}\` to \`${edit.replace}\``;
  return `add \`${edit.insertBelow.trim()}\` below that line${edit.copiesPassword ? ', with its password' : ''}`;
}

/** Says which of its two states something is in; `neither` after somebody else changed it. */
interface Observation {
  step: Step;
  before: string;
  after: string;
}

/** A fix as a value. Nothing in it is a secret. */
export interface Action {
  title: string;
  /** The title at a managed service, where the other one speaks of the server's files. `{console}` is filled in. */
  atProvider?: string;
  /** Has to answer without an error before anything is done. */
  precondition?: Step;
  /** Copies of what is overwritten. */
  save?: readonly Step[];
  steps: readonly Step[];
  /** A step, or what a person should see, that proves that it helped. Without it: what found the fault, again. */
  verify?: Step | string;
  undo?: readonly Step[];
  observe?: Observation;
  /** Facts show that it deletes no data, although its steps could. */
  keepsData?: true;
  /** Facts show that it can lose data, although its steps look harmless. Only a person starts it. */
  losesData?: true;
  /** It can lock clients out, so its steps are left to its runbook. */
  locksOut?: true;
  /** Other machines can't connect afterwards, although none of its commands shows that. */
  closesNetwork?: true;
  /** Facts show that it needs root, although its steps don't. */
  needsRoot?: boolean;
  /** It helps only in the case that its title names, so an incident's report proposes it after the others. */
  isConditional?: boolean;
  /** The steps that edit files, where the change is known exactly: what `--fix` applies. */
  edits?: Edit[];
  /** The shell that it is printed for, if that is no POSIX shell. */
  shell?: 'powershell';
  /** Name of the runbook that does it. */
  runbook: string | null;
  /** Values that the runbook needs for it. */
  given?: Readonly<Record<string, string>>;
  /** The rights that its steps give a user. */
  rights?: { user: string; rules: string[] };
}
