import { z } from 'zod';
import { defineTool } from '../tool.ts';
import { data, evidence, ListedIncident, listed, more } from './parts.ts';

export default defineTool({
  name: 'incidents',
  what: 'List what went wrong in the last 90 days, newest first; with an ID, the report of one.',
  input: z.strictObject({ id: z.string().max(100).optional() }),
  output: z.object({ incidents: z.array(ListedIncident).optional(), data: data.optional(), evidence, more }),
  run: async ({ id }, { kept, context }) => {
    if (id === undefined) {
      const { listIncidents } = await import('../../../watch/commands/incidents.ts');
      const found = kept((await listIncidents({}, context)).document);
      return { incidents: listed(found.document.incidents, found.id), evidence: found.id };
    }
    const { incidentReport, latestIncident } = await import('../../../watch/commands/reports.ts');
    const report = kept(
      await incidentReport({ id: id === 'latest' ? await latestIncident({}, context) : id }, context),
    );
    const { title, sections, followUps } = report.document;
    return { data: { title, sections, followUps: followUps.map(({ what }) => what) }, evidence: report.id };
  },
});
