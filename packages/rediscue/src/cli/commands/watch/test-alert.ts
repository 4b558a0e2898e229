import { defineCommand } from '../../command.ts';
import { testAlertOptions } from './options.ts';

export default defineCommand({
  name: 'watch test-alert',
  what: 'Send a test alert to every channel in `watch.notify`.',
  details: [
    'Check that the messages arrive: some services accept messages that they never show. Exit status 1 means ' +
      'that a channel refused one.',
    'At PagerDuty and GoAlert, the test wakes whoever is on call. Its incident is resolved after 15 seconds.',
  ],
  arguments: [],
  options: testAlertOptions,
  examples: [{ command: 'rediscue watch test-alert', what: 'Test every channel.' }],
  run: async (call, world) => (await import('./run-channels.ts')).runTestAlert(call, world),
});
