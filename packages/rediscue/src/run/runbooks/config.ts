import { defineRunbook } from '../plan/runbook.ts';
import { planSettings, type SettingsPlan } from '../settings/plan.ts';

/** `rediscue config apply` does this with a plan that shows more. */
export const config = defineRunbook<SettingsPlan>({
  name: 'config',
  what: 'Change settings on all servers, also in their files',
  fits: [],
  minutes: 1,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-22',
  parameters: {
    settings: { what: 'Settings with their new values.', example: 'maxmemory=2gb appendonly=yes', isRequired: true },
    'accept-data-loss': {
      what: 'yes: also if Redis then deletes keys at once, or saves them no more.',
      example: 'yes',
    },
    'break-clients': { what: 'yes: also if that locks clients out.', example: 'yes' },
  },
  plan: (situation, { settings = '', 'accept-data-loss': accepted, 'break-clients': breaks }) =>
    planSettings(situation, settings, { mayDelete: accepted === 'yes', mayLockOut: breaks === 'yes' }),
});
