import { defineCommand } from '../../command.ts';
import { formatNames } from './names.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'render',
  what: 'Write your stack as files for production: compose, Kubernetes, Terraform and more.',
  details: [
    'The files describe the same Redis that `rediscue up` runs here, from the `stack:` section of rediscue.yaml. ' +
      'Without that section, it uses the defaults.',
    'Run it again after a change. If you edited a file, you see the difference, and it is only overwritten after ' +
      'you confirm.',
  ],
  arguments: [
    {
      name: 'FORMAT',
      what: `What to render: ${formatNames.join(', ')}.`,
      many: true,
      required: true,
      choices: formatNames,
    },
  ],
  options,
  examples: [
    { command: 'rediscue render compose', what: 'Write the stack for Docker Compose.' },
    {
      command: 'rediscue render kubernetes github-actions',
      what: 'Write Kubernetes manifests, and a workflow that deploys them.',
    },
    { command: 'rediscue render env --out -', what: 'Print environment files for your application.' },
  ],
  printsData: true,
  run: async (call, world) => (await import('./run.ts')).runRender(call, world),
});
