import { defineCommand } from '../../command.ts';
import { namesAlerts, pauseOptions } from './options.ts';

export default defineCommand({
  name: 'pause',
  what: 'Pause alerts, scheduled tasks and automatic runs while you work on Redis.',
  details: [
    '`rediscue watch` keeps watching. When the pause ends, it reports what is still wrong. Outages during a ' +
      "pause don't count against the error budget.",
    'With --rule, --cause, --group or --subject, it stops only the alerts that match.',
  ],
  arguments: [
    {
      name: 'TARGET',
      isFilter: true,
      what: 'Only pause this target: its name in `rediscue watch`, or its address. Default: everything.',
    },
  ],
  options: pauseOptions,
  examples: [
    { command: 'rediscue pause', what: 'Pause everything for an hour.' },
    { command: 'rediscue pause cache --for 20m --reason "upgrade to 8.2"', what: 'Pause one target.' },
    { command: 'rediscue pause --runs --for 4h', what: 'Let no runbook start by itself. Alerts are still sent.' },
    { command: 'rediscue pause --rule memory-near-limit --for 2d', what: 'Stop only the alerts of one rule.' },
  ],
  run: async (call, world) =>
    namesAlerts(call)
      ? (await import('../silence/run.ts')).runSilence(call, world)
      : (await import('./run.ts')).runPause(call, world),
});
