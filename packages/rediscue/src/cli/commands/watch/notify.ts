import { defineCommand } from '../../command.ts';
import { notifyOptions } from './options.ts';

export default defineCommand({
  name: 'watch notify',
  what: 'Add a channel for messages, such as Slack, and test it.',
  details: [
    'It sends a test message. If the service accepts it, the channel is added to `watch.notify` in rediscue.yaml. ' +
      'Its secret is saved in .rediscue/watch/secrets, which Git ignores. Exit status 1 means that the service ' +
      'refused the message, and nothing was saved.',
    'At PagerDuty and GoAlert, the test wakes whoever is on call. Its incident is resolved after 15 seconds.',
  ],
  arguments: [
    {
      name: 'URL',
      what:
        "The service's webhook, or a mail server. Leave it out to type or pipe it in: that keeps it out of your " +
        "shell's history.",
    },
  ],
  options: notifyOptions,
  examples: [
    { command: 'rediscue watch notify', what: 'Ask for the URL of a webhook.' },
    { command: 'rediscue watch notify https://ntfy.sh/my-topic', what: 'Get messages on your phone.' },
    { command: "rediscue watch notify 'smtp://localhost:25?to=ops@example.com'", what: 'Get e-mails.' },
  ],
  run: async (call, world) => (await import('./run-channels.ts')).runNotify(call, world),
});
