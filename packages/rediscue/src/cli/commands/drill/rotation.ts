import { defineCommand } from '../../command.ts';
import { rotationOptions } from './options.ts';

export default defineCommand({
  name: 'drill rotation',
  what: 'Change a password while a client writes, and measure whether any client is refused.',
  details: [
    "It changes your app's password as `rediscue acl rotate` does, if a file of this project has the password, and " +
      '`app.restart` or --reconnect says how your app gets the new one. If a client still needs the old one, that ' +
      'stays valid, and the drill has failed.',
    "Otherwise your app's password stays as it is. The drill creates a user of its own on all servers, changes its " +
      'password in the same way, and deletes it.',
  ],
  arguments: [],
  options: rotationOptions,
  examples: [
    { command: 'rediscue drill rotation', what: 'Show what would be changed, and do it after you confirm.' },
    {
      command: 'rediscue drill rotation --target cache --refused-within 1s --yes --json',
      what: 'For a scheduled job.',
    },
  ],
  tidiesUp: true,
  run: async (call, world) => (await import('../../drills/index.ts')).runRotationDrill(call, world),
});
