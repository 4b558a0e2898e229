import { defineCommand } from '../../command.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'mcp',
  what: 'Let an AI assistant find out what is wrong, with proof (MCP).',
  details: [
    'An assistant starts this command, and calls its tools over stdin and stdout. ' +
      'They check the Redis of this project and no other, and change nothing.',
  ],
  arguments: [],
  options,
  examples: [
    { command: 'claude mcp add rediscue -- rediscue mcp', what: 'Add it to Claude Code.' },
    { command: 'rediscue mcp --project /srv/shop', what: 'For an assistant that starts it in another folder.' },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('./run.ts')).runMcp(call, world),
});
