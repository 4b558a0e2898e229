import { errors } from '../../../common/errors.ts';
import { defineCommand } from '../../command.ts';
import { matchingOptions } from '../silence/options.ts';
import { endSilences, pauseOptions } from './options.ts';

export default defineCommand({
  name: 'pause',
  what: 'Pause alerts, scheduled tasks and automatic runs while you work on Redis.',
  details: [
    '`rediscue watch` keeps watching. When the pause ends, it reports what is still wrong. Outages during a ' +
      "pause don't count against the error budget.",
    'With --rule, --cause, --group or --subject, it stops only the alerts that match, as `rediscue silence` does.',
  ],
  arguments: [
    {
      name: 'TARGET',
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
  run: async (call, world) => {
    const [flag, value] =
      Object.entries(call.options).find(([name, given]) => name in matchingOptions && given !== undefined) ?? [];
    if (flag === undefined) return (await import('./run.ts')).runPause(call, world);
    // An unset variable in a script must not pause everything.
    if (value === '') throw errors.badValue({ option: `--${flag}`, value, right: 'Name the alerts to stop.' });
    if (call.options.runs)
      throw errors.conflictingOptions({ options: `--runs and --${flag}`, why: 'Use one command for each.' });
    if (call.arguments.length > 0)
      throw errors.conflictingOptions({ options: `TARGET and --${flag}`, why: 'Name the target with --group.' });
    const outcome = await (await import('../silence/run.ts')).runSilence(call, world);
    return call.options.json ? outcome : { ...outcome, stdout: `${outcome.stdout}${endSilences}` };
  },
});
