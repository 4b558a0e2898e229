import { z } from 'zod';
import { defineTool } from '../tool.ts';
import { data, evidence, ListedIncident, listed, more } from './parts.ts';

export default defineTool({
  name: 'incidents',
  what: 'List the incidents of 90 days, and what the servers refused or lost; with an ID, the report of one.',
  input: z.strictObject({ id: z.string().max(100).optional() }),
  output: z.object({ incidents: z.array(ListedIncident).optional(), data: data.optional(), evidence, more }),
  run: async ({ id }, { kept, context }) => {
    if (id === undefined) {
      const { whatHappened } = await import('../../../watch/commands/what-happened.ts');
      const found = kept((await whatHappened({}, context)).document);
      const { incidents, harm, notChecked } = found.document;
      const remembered = { harm: harm?.map(({ summary, next }) => ({ summary, next })), notChecked };
      return {
        incidents: listed(incidents, found.id),
        ...((harm ?? notChecked) && { data: remembered }),
        evidence: found.id,
      };
    }
    const { incidentReport, latestIncident } = await import('../../../watch/commands/reports.ts');
    const report = kept(
      await incidentReport({ id: id === 'latest' ? await latestIncident({}, context) : id }, context),
    );
    const { title, sections, followUps } = report.document;
    return { data: { title, sections, followUps: followUps.map(({ what }) => what) }, evidence: report.id };
  },
});
