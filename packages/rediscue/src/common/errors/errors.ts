import { againWithSudo } from '../os/root.ts';
import { defineErrors } from './define.ts';
import { hasWrittenTestKey } from './test-keys.ts';

export { defineErrors, detailOf, isRediscueError, RediscueError } from './define.ts';

interface NameSuggestion {
  name: string;
  nearest: string | null;
}
const didYouMean = ({ nearest }: { nearest: string | null }, otherwise: string): string =>
  nearest === null ? otherwise : `Did you mean ${nearest}?`;

interface FileLine {
  file: string;
  line?: number | undefined;
}
const spot = ({ file, line }: FileLine): string => (line === undefined ? file : `${file}:${line}`);
const further = (more: number): string =>
  more === 0 ? '' : `; ${more} more ${more === 1 ? 'line is' : 'lines are'} wrong`;

/** `masked`: a target as reports print it, with `***` for its password. */
type NoTarget = {
  startCommand?: string | null;
  masked?: string;
  /** This user may not read some of the project. */
  hasClosedFiles?: boolean;
  /** The settings of a framework declare a Redis. `variable` makes one of its drivers use it. */
  unused?: { by: string; file: string; variable: string | null } | undefined;
};

/** `local`: the state of this machine's Redis on the default port. */
type NothingLookedAt = { why: string; isInCluster?: boolean; local?: string | undefined };

/** Errors of every command. */
export const errors = defineErrors({
  unknownCommand: {
    code: 'cli/unknown-command',
    exit: 2,
    when: "The command doesn't exist.",
    say: ({ name }: NameSuggestion & { group?: string }) => `unknown command ${name}`,
    hint: (detail: NameSuggestion & { group?: string }) =>
      didYouMean(detail, `See all commands: rediscue ${detail.group === undefined ? '' : `${detail.group} `}--help`),
  },
  needsWsl: {
    code: 'cli/needs-wsl',
    exit: 2,
    when: 'On Windows, the command would have to start a Redis server or a POSIX shell. Run it in WSL.',
    say: ({ what }: { what: string }) => `on Windows, ${what} needs WSL (Windows Subsystem for Linux)`,
  },
  missingCommand: {
    code: 'cli/missing-command',
    exit: 2,
    when: 'A command such as `backup` needs a second word, such as `create`.',
    say: ({ group }: { group: string; commands: readonly string[] }) => `${group} needs a subcommand`,
    hint: ({ commands }: { group: string; commands: readonly string[] }) => `Its subcommands: ${commands.join(', ')}.`,
  },
  unknownOption: {
    code: 'cli/unknown-option',
    exit: 2,
    when: "The command doesn't have this option.",
    say: ({ name, command }: NameSuggestion & { command: string | null }) =>
      `${command ?? 'rediscue'} has no option ${name}`,
    hint: (detail: NameSuggestion & { command: string | null }) =>
      didYouMean(
        detail,
        `See all ${detail.command === null ? 'commands' : 'options'}: ` +
          `rediscue ${detail.command === null ? '' : `${detail.command} `}--help`,
      ),
  },
  missingValue: {
    code: 'cli/missing-value',
    exit: 2,
    when: 'The option needs a value.',
    say: ({ option }: { option: string; value: string }) => `${option} needs a value`,
    hint: ({ option, value }: { option: string; value: string }) => `For example: ${option} ${value}`,
  },
  unexpectedValue: {
    code: 'cli/unexpected-value',
    exit: 2,
    when: 'The option takes no value, but got one.',
    say: ({ option }: { option: string }) => `${option} takes no value`,
  },
  badValue: {
    code: 'cli/bad-value',
    exit: 2,
    when: "The option can't have this value.",
    say: ({ option, value }: { option: string; value: string; right: string }) =>
      `${option} can't be ${value === '' ? 'empty' : `"${value}"`}`,
    hint: ({ right }: { option: string; value: string; right: string }) => right,
  },
  conflictingOptions: {
    code: 'cli/conflicting-options',
    exit: 2,
    when: "These options can't be used together.",
    say: ({ options }: { options: string; why: string }) => `${options} can't be used together`,
    hint: ({ why }: { options: string; why: string }) => why,
  },
  missingArgument: {
    code: 'cli/missing-argument',
    exit: 2,
    when: 'A required argument is missing.',
    say: ({ name, command }: { name: string; command: string; example: string }) => `${command} needs ${name}`,
    hint: ({ example }: { name: string; command: string; example: string }) => `For example: ${example}`,
  },
  unexpectedArgument: {
    code: 'cli/unexpected-argument',
    exit: 2,
    when: 'The command got more arguments than it takes.',
    say: ({ text }: { text: string; command: string }) => `unexpected argument "${text}"`,
    hint: ({ command }: { text: string; command: string }) => `See how to use it: rediscue ${command} --help`,
  },
  unknownCode: {
    code: 'explain/unknown-code',
    exit: 2,
    when: "`rediscue explain` doesn't know this code.",
    say: ({ code }: { code: string; nearest: readonly string[] }) => `unknown code ${code}`,
    hint: ({ nearest }: { code: string; nearest: readonly string[] }) =>
      nearest.length === 0 ? 'See all codes: rediscue explain --list' : `Did you mean ${nearest.join(', ')}?`,
  },
  configUnreadable: {
    code: 'config/unreadable',
    exit: 2,
    when: "`rediscue.yaml` exists, but can't be read.",
    say: ({ file, why }: { file: string; why: string }) => `can't read ${file}: ${why}`,
  },
  configNotYaml: {
    code: 'config/not-yaml',
    exit: 2,
    when: "`rediscue.yaml` isn't valid YAML.",
    say: ({ place, why }: { place: FileLine; why: string }) => `${spot(place)} isn't valid YAML: ${why}`,
  },
  configUnknownKey: {
    code: 'config/unknown-key',
    exit: 2,
    when: "`rediscue.yaml` has a setting that doesn't exist.",
    say: ({
      place,
      key,
      more,
    }: {
      place: FileLine;
      key: string;
      nearest: string | null;
      known: readonly string[];
      more: number;
    }) => `${spot(place)}: unknown setting ${key}${further(more)}`,
    hint: ({
      nearest,
      known,
    }: {
      place: FileLine;
      key: string;
      nearest: string | null;
      known: readonly string[];
      more: number;
    }) =>
      `${nearest === null ? '' : `Did you mean ${nearest}? `}` +
      `${known.length === 0 ? 'No settings are allowed here.' : `Allowed: ${known.join(', ')}.`}`,
  },
  configWrongValue: {
    code: 'config/wrong-value',
    exit: 2,
    when: 'A setting in `rediscue.yaml` has an invalid value.',
    say: ({
      place,
      key,
      value,
      more,
    }: {
      place: FileLine;
      key: string;
      value: string | null;
      allowed: string;
      more: number;
    }) => `${spot(place)}: ${key} ${value === null ? 'has an invalid value' : `can't be ${value}`}${further(more)}`,
    hint: ({ allowed }: { place: FileLine; key: string; value: string | null; allowed: string; more: number }) =>
      `It must be ${allowed}.`,
  },
  configBadPath: {
    code: 'config/bad-path',
    exit: 2,
    when: "A path in `rediscue.yaml` has a variable that isn't set, or a `~` that can't be replaced.",
    say: ({ place, key, why }: { place: FileLine; key: string; why: string }) => `${spot(place)}: in ${key}, ${why}`,
    hint: 'Write the path in full, set the variable, or give it a default: ${NAME:-backups}',
  },
  configUnknownTarget: {
    code: 'config/unknown-target',
    exit: 2,
    when: '`rediscue.yaml` has no target with this name, but one with a similar name.',
    say: ({ name }: { name: string; nearest: string }) => `rediscue.yaml has no target ${name}`,
    hint: ({ name, nearest }: { name: string; nearest: string }) =>
      `Did you mean ${nearest}? If ${name} is a host, use redis://${name}.`,
  },
  configAlreadyThere: {
    code: 'config/already-there',
    exit: 2,
    when: '`rediscue init` would overwrite an existing file.',
    say: ({ file }: { file: string }) => `${file} already exists`,
    hint: 'Nothing was changed. `--force` overwrites it, `--dry-run` shows what would be written.',
  },
  noTarget: {
    code: 'diagnose/no-target',
    exit: 2,
    when: 'You named no Redis, and no URL was found in the environment or in the project.',
    say: ({ masked, unused }: NoTarget) => {
      if (masked) return `${masked} hides its password, and neither the environment nor this project has that URL`;
      if (unused) return `${unused.file} declares a Redis, but none of ${unused.by}'s drivers uses it`;
      return 'no Redis URL found in the environment or in this project';
    },
    hint: ({ masked, startCommand, unused, hasClosedFiles }: NoTarget) => {
      if (masked)
        return 'Run this in the folder of the project that uses it. Or leave `***` out, and set REDIS_PASSWORD.';
      const advice = unused?.variable
        ? `If a package uses it, check it anyway: \`${unused.variable}=redis rediscue diagnose\`.`
        : 'Add a URL, such as redis://127.0.0.1:6379, set REDIS_URL, or run this in your project folder. ' +
          'Put the password in REDIS_PASSWORD.';
      const watch = startCommand ? ` Or see where your app connects: rediscue diagnose -- ${startCommand}` : '';
      const sudo = hasClosedFiles ? `It may be in a file that you can't read. ${againWithSudo}\n` : '';
      return sudo + advice + watch;
    },
  },
  appNotSeen: {
    code: 'diagnose/app-not-seen',
    exit: 3,
    when:
      'The app that was watched got no reply from Redis, and showed no error of Redis. Or it runs, and may connect ' +
      'in another way than the one that failed for Rediscue. Or Redis is out of reach only from this machine. With ' +
      '`--json`, the report comes with the error.',
    say: ({ why }: { why: string }) => `can't say whether your app works: ${why}`,
  },
  variableAsProgram: {
    code: 'diagnose/variable-as-program',
    exit: 2,
    when: 'The command after `--` begins with a variable, as in `PORT=3000 npm start`.',
    say: ({ name }: { name: string }) => `can't set ${name} after \`--\`: no shell reads the command`,
    hint: 'Put variables before `rediscue`. Your app gets them, too.',
  },
  appInContainer: {
    code: 'diagnose/app-in-container',
    exit: 2,
    when: 'The command after `--` would create a container without compose, or run the app in a cluster.',
    say: ({ program }: { program: string }) =>
      `can't watch an app that ${program} starts: Rediscue's hooks don't reach into containers`,
    hint:
      'Nothing was started. Start the container yourself, and give its name to `rediscue diagnose --container`. For ' +
      'a cluster, use `--context`. Or pipe a log into `rediscue diagnose --log -`.',
  },
  appNotTyped: {
    code: 'diagnose/app-not-typed',
    exit: 2,
    when: 'The agent or an assistant gave `diagnose` a command to run.',
    say: () => 'an app is started only if you type its command yourself',
  },
  copyWithoutContainer: {
    code: 'diagnose/no-container-named',
    exit: 2,
    when: '`--copy` was given, but not the one container to copy.',
    say: () => '--copy needs one container',
    hint: 'Name it with --service or --container. For example: rediscue diagnose --service app --copy',
  },
  keepWithoutCommand: {
    code: 'diagnose/no-command',
    exit: 2,
    when: '`--keep` was given without a command, or the first word after `--` is no program.',
    say: () => '--keep needs a program to watch',
    hint: "Add your app's start command: rediscue diagnose --keep -- npm start",
  },
  severalTargets: {
    code: 'cli/several-targets',
    exit: 2,
    when: 'The command works on one Redis, but the project uses several.',
    say: ({ names }: { names: readonly string[] }) =>
      `this project uses ${names.length} Redis servers: ${names.join(', ')}`,
    hint: 'Add the URL of the one you want, or its name in rediscue.yaml.',
  },
  notAnswered: {
    code: 'diagnose/no-answer-in-time',
    exit: 3,
    when:
      "A primary didn't answer before the check ended, or Rediscue itself was too slow, and nothing shows a fault. " +
      'With `--json`, the report comes with the error.',
    say: ({ why }: { why: string }) => `can't say whether Redis works: ${why}`,
    hint: 'Run this again. `-v` shows how far the check got.',
  },
  nothingLookedAt: {
    code: 'diagnose/nothing-looked-at',
    exit: 3,
    when:
      'The project uses Redis, but none of its servers could be checked from here, and its files show no fault. ' +
      'With `--json`, the report comes with the error. Run it where your app runs, or add a URL.',
    say: ({ why }: NothingLookedAt) => `can't check any Redis of this project from here: ${why}`,
    hint: ({ isInCluster, local }: NothingLookedAt) => {
      if (isInCluster) return 'With -v, the report lists all that could not be read, and the rights that are missing.';
      const there = 'Run this where your app runs or where `docker ps` works';
      const check = 'rediscue diagnose redis://127.0.0.1:6379';
      return local
        ? `${there}.\n${local}. If your app runs on the host, and uses that Redis:\n  ${check}`
        : `${there}, or add a URL: ${check}`;
    },
  },
  noProject: {
    code: 'diagnose/no-project',
    exit: 2,
    when: "The folder in --project doesn't exist.",
    say: ({ folder }: { folder: string }) => `the project folder ${folder} doesn't exist, or isn't a folder`,
  },
  noPath: {
    code: 'audit/no-path',
    exit: 2,
    when: "A path doesn't exist, or is outside the folder of the other paths.",
    say: ({ path }: { path: string }) => `${path} doesn't exist, or is outside the current folder`,
    hint: 'Use one folder, or files and folders inside the current one.',
  },
  badBaseline: {
    code: 'audit/bad-baseline',
    exit: 2,
    when: "The file in --baseline can't be read, or isn't a baseline.",
    say: ({ file, why }: { file: string; why: string }) => `can't use the baseline ${file}: ${why}`,
    hint: 'Create one with `rediscue audit --write-baseline .rediscue-baseline.json`.',
  },
  kubeconfigUnusable: {
    code: 'kubernetes/bad-kubeconfig',
    exit: 2,
    when: "The context in `--context` doesn't exist, or its kubeconfig can't be used.",
    say: ({ why }: { why: string }) => why,
    hint: '`kubectl config get-contexts` lists all contexts. To use another file than ~/.kube/config, set KUBECONFIG.',
  },
  clusterUnreadable: {
    code: 'kubernetes/unreadable',
    exit: 3,
    when: "The Kubernetes API server doesn't answer, its certificate isn't trusted, or it refuses the credentials.",
    say: ({ context, why }: { context: string; why: string }) =>
      `can't read the Kubernetes cluster of ${context}: ${why}`,
    hint: ({ context }: { context: string; why: string }) =>
      `Check whether kubectl can: kubectl --context ${context} get pods`,
  },
  factsUnreadable: {
    code: 'facts/unreadable',
    exit: 2,
    when: "The file in --facts can't be read.",
    say: ({ file, why }: { file: string; why: string }) => `can't read the facts in ${file}: ${why}`,
  },
  factsInvalid: {
    code: 'facts/invalid',
    exit: 2,
    when: 'The file in --facts has no facts that this version understands.',
    say: ({ file, why }: { file: string; why: string }) => `${file} has no facts that this version understands: ${why}`,
    hint:
      '`rediscue diagnose --save-facts facts.json` writes such a file. Open an old file with the version that wrote ' +
      'it.',
  },
  cloudFactsUnreadable: {
    code: 'cloud/facts-unreadable',
    exit: 2,
    when: "The file in --cloud-facts, or in `diagnose.cloudFacts` of rediscue.yaml, can't be read.",
    say: ({ file, why }: { file: string; why: string }) => `can't read the cloud facts in ${file}: ${why}`,
  },
  cloudFactsInvalid: {
    code: 'cloud/facts-invalid',
    exit: 2,
    when: "The file in --cloud-facts isn't output of a cloud provider's tool.",
    say: ({ place, why }: { place: FileLine; why: string }) => `can't use the cloud facts in ${spot(place)}: ${why}`,
    hint:
      'The file needs the output of `gcloud … --format json`, `aws … --output json` or `az … --output json` for a ' +
      'managed Redis, a service, a connector or a secret. It may have several, one after the other. ' +
      'docs/cloud-facts.md shows the commands.',
  },
  logUnreadable: {
    code: 'log/unreadable',
    exit: 2,
    when: "A log can't be read.",
    say: ({ file, why }: { file: string; why: string }) => `can't read the log ${file}: ${why}`,
  },
  notWritten: {
    code: 'output/not-written',
    exit: 3,
    when: "A report or file of facts can't be written.",
    say: ({ file, why }: { file: string; why: string }) => `can't write ${file}: ${why}`,
    hint: 'If the file existed before, it is unchanged.',
  },
  notFixed: {
    code: 'fix/not-changed',
    exit: 3,
    when: "`--fix` can't write a file.",
    say: ({ file, why }: { file: string; why: string; left: readonly string[] }) => `can't change ${file}: ${why}`,
    hint: ({ left }: { file: string; why: string; left: readonly string[] }) =>
      left.length === 0 ? 'Nothing was changed.' : left.join('\n'),
  },
  noConsent: {
    code: 'fix/no-consent',
    exit: 2,
    when:
      'The command would change files, keys, a server or backups, ' +
      'but there is no terminal to ask for confirmation.',
    say: ({ what }: { what: string }) => `changing ${what} needs your confirmation, but there is no terminal to ask on`,
    hint: 'Add `--yes` to confirm, or `--dry-run` to only see the changes.',
  },
  noNamedPipe: {
    code: 'rediscue/no-named-pipe',
    exit: 3,
    when: "Without /proc, Rediscue identifies its processes by named pipes, and couldn't create one.",
    say: ({ folder, why }: { folder: string; why: string }) => `can't create a named pipe in ${folder}: ${why}`,
    hint: 'Use a folder on a local disk that has free space.',
  },
  interrupted: {
    code: 'cli/interrupted',
    exit: 130,
    when: 'You pressed Ctrl-C, or the process got SIGTERM. If the command left a test key, it expires within a minute.',
    say: () => 'interrupted',
    hint: () => (hasWrittenTestKey() ? 'If a test key is left, it expires within a minute.' : null),
  },
  cancelled: {
    code: 'cli/cancelled',
    exit: 130,
    when: 'You pressed Ctrl-C or Ctrl-D at a question.',
    say: ({ changed }: { changed: string }) => `Cancelled. ${changed}`,
  },
  oldNode: {
    code: 'cli/old-node',
    exit: 2,
    when: 'Your Node.js is too old.',
    say: ({ version }: { version: string }) => `Rediscue needs Node.js 26 or newer, but this is ${version}`,
  },
  unusableFile: {
    code: 'rediscue/file-unusable',
    exit: 3,
    when:
      "A file or folder can't be read or written, for example because the disk is full or your user has no " +
      'permission.',
    say: ({ file, why }: { file: string; why: string }) => `can't use ${file}: ${why}`,
  },
  bug: {
    code: 'rediscue/bug',
    exit: 3,
    when: 'This is a bug in Rediscue. Please report it.',
    say: ({ what }: { what: string }) => `this is a bug in Rediscue: ${what}`,
    hint: 'Please report it. Run the same command with REDISCUE_STACK=1, and include its output.',
  },
});
