import { defineCommand } from '../../command.ts';

export default defineCommand({
  name: 'completion',
  what: 'Print a completion script for a shell.',
  details: [
    'To keep it, save the script as ~/.local/share/bash-completion/completions/rediscue (bash), as _rediscue in ' +
      'a folder of $fpath (zsh), or as ~/.config/fish/completions/rediscue.fish (fish).',
  ],
  arguments: [{ name: 'SHELL', what: 'bash, zsh or fish.', required: true, choices: ['bash', 'zsh', 'fish'] }],
  options: {},
  examples: [{ command: 'source <(rediscue completion bash)', what: 'Turn on completion in this shell.' }],
  hasNoProject: true,
  printsData: true,
  run: async ({ arguments: [shell = ''] }, world) => ({
    status: 0,
    stdout: await (await import('./script.ts')).completionScript(shell, await world.commands()),
  }),
});
