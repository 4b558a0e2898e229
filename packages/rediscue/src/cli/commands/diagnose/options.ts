import { cloud } from '../../cloud-option.ts';
import type { Call, Options } from '../../command.ts';
import { fixOptions } from '../../fix/options.ts';
import { reportOptions } from '../../report-options.ts';

export const options = {
  project: {
    type: 'string',
    value: 'DIR',
    complete: 'folder',
    what: "Your app's folder. Default: the current one.",
  },
  env: {
    choosesRedis: true,
    type: 'string',
    value: 'NAME',
    example: 'staging',
    what: 'Check this environment, such as staging. Its env file and its targets in rediscue.yaml count.',
  },
  service: {
    choosesRedis: true,
    type: 'string',
    value: 'NAME',
    what: "Check this compose service: its container's state, log and real variables, and the Redis that it uses.",
  },
  container: {
    choosesRedis: true,
    type: 'string',
    value: 'NAME',
    what: 'The same for a container of Docker or Podman, by its name or ID. It needs no project.',
  },
  pid: {
    choosesRedis: true,
    type: 'string',
    value: 'PID',
    what: "Compare this running process's Redis variables and connections with the files.",
  },
  copy: {
    type: 'boolean',
    what:
      'With --service or --container: start a copy of the container without asking, and watch your real app in it. ' +
      'Never for production.',
  },
  keep: {
    type: 'boolean',
    what: 'With a command or a copy: watch the app until it exits or you press Ctrl-C. For apps that connect late.',
  },
  budget: {
    type: 'string',
    value: 'DURATION',
    example: '10s',
    what: 'Stop after this time, even if a server hangs. Default: 10s, plus a --window of 1s or more.',
  },
  window: {
    type: 'string',
    value: 'DURATION',
    example: '200ms',
    what:
      'Measure rates over this time. From 500ms, also PING throughout it, to find stalls. Default: 200ms. With ' +
      '--pid: follow its connections this long. Default: 10s.',
  },
  sample: {
    type: 'boolean',
    what:
      'Also name the keys of busy commands, from a sample with MONITOR of at most 1,000 commands, 1 MiB or 2 ' +
      'seconds. No value is kept.',
  },
  ...reportOptions,
  output: {
    type: 'string',
    short: 'o',
    value: 'FILE',
    complete: 'file',
    what:
      'Write the report to this file, which only you can read, and a summary to the terminal. In a folder, the ' +
      'file name is the time.',
  },
  'save-facts': {
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what: 'Save everything that was measured, without secrets, for a later --facts.',
  },
  context: {
    type: 'string',
    value: 'NAME',
    what:
      'Also check the Kubernetes cluster of this context in your kubeconfig. In a pod, use in-cluster. Without it, ' +
      'no cluster is contacted.',
  },
  namespace: {
    type: 'string',
    value: 'NS',
    what: "With --context: your app's namespace. Default: that of the context.",
  },
  log: {
    choosesRedis: true,
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what:
      "Your app's log or a stack trace (- is standard input). The report begins with its error. It needs no " +
      "target and no project. Only its end is read. Default: APP_LOG, or the log of the app's container or pod.",
  },
  facts: {
    choosesRedis: true,
    type: 'string',
    value: 'FILE',
    complete: 'file',
    what: 'Report on facts saved by --save-facts (- is standard input). Nothing is contacted.',
  },
  'cloud-facts': {
    choosesRedis: true,
    type: 'string',
    value: 'FILE',
    complete: 'file',
    many: true,
    what:
      'JSON that gcloud, aws or az print about your Redis instance, services, secrets and connectors (- is ' +
      'standard input). You can give it several times.',
  },
  cloud,
  'no-write': { type: 'boolean', what: 'Skip the write test.' },
  'fail-on': {
    type: 'string',
    value: 'SEVERITY',
    choices: ['critical', 'error', 'warning', 'never'],
    default: 'error',
    what: 'Exit with 1 for a problem of this severity or worse.',
  },
  ...fixOptions,
  verbose: { type: 'boolean', short: 'v', what: 'Also show codes, evidence, every fix, and what was not checked.' },
  quiet: { type: 'boolean', short: 'q', what: 'Print one line for each problem, and nothing if there is none.' },
} as const satisfies Options;

export type DiagnoseCall = Call<typeof options>;
