import { defineCommand } from '../../command.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'audit',
  what: "Find mistakes in your project's files that break its connection to Redis.",
  details: [
    'Reads env files, compose files, Dockerfiles, Kubernetes manifests, Terraform, pipelines, systemd units, ' +
      'server configuration, and defaults in source code. Nothing is contacted.',
    "It exits with 3 if it can't read a file. To leave one out, list it in `audit.ignore` of rediscue.yaml.",
    'To accept a finding, write `rediscue-ignore CODE: REASON` in a comment on its line or the line above. The ' +
      'reason is required. --baseline accepts all findings that a file lists.',
  ],
  arguments: [
    {
      name: 'PATH',
      what: 'A folder to check, or files and folders in the current one. Default: the current folder.',
      many: true,
      complete: 'file',
    },
  ],
  options,
  examples: [
    { command: 'rediscue audit', what: 'Check the project in this folder.' },
    {
      command: 'rediscue audit --format sarif --output rediscue.sarif --fail-on warning',
      what: 'Write a report for code scanning, in a pipeline.',
    },
    { command: 'rediscue audit --write-baseline .rediscue-baseline.json', what: 'Accept all findings of today.' },
    { command: 'rediscue audit --baseline .rediscue-baseline.json', what: 'Show only new findings.' },
  ],
  run: async (call, world) => (await import('./run.ts')).runAudit(call, world),
});
