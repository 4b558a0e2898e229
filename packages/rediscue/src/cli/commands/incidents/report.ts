import { defineCommand } from '../../command.ts';
import { options } from './options.ts';

export default defineCommand({
  name: 'incidents report',
  what: 'Print the report of an incident as Markdown: what happened, why, what helped, and what is left to do.',
  details: ['It is ready seconds after the end of the incident. Times are in UTC.'],
  arguments: [{ name: 'ID', what: 'The ID that `rediscue incidents` shows, or `latest`.', required: true }],
  options,
  examples: [{ command: 'rediscue incidents report 3f9a01c2', what: 'Print the report of this incident.' }],
  run: async (call, world) => (await import('./run-report.ts')).runReport(call, world),
});
