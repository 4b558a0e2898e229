import type { components } from './components.ts';

interface Parameter {
  name: string;
  what: string;
  schema?: object;
  isRequired?: true;
  /** `labels[instance]=…` */
  isObject?: true;
}

export interface Operation {
  method: 'get' | 'post';
  path: string;
  id: string;
  what: string;
  parameters?: readonly Parameter[];
  /** The content of the request. */
  takes?: keyof typeof components;
  answers: keyof typeof components;
  /** The status of the answer. Default: 200. */
  status?: number;
}

const timeFormat = 'A time with its zone (`2026-12-21T02:10:00Z`), or how long ago (`6h`).';
const from: Parameter = { name: 'from', what: `${timeFormat} Default: an hour ago.` };
const to: Parameter = { name: 'to', what: `${timeFormat} Default: now.` };
const whole = (most: number) => ({ type: 'integer', minimum: 1, maximum: most });

/** Every address of the API, for its description. */
export const operations: readonly Operation[] = [
  { method: 'get', path: '/api/v1/status', id: 'getStatus', what: 'How everything is now.', answers: 'Status' },
  {
    method: 'get',
    path: '/api/v1/overview',
    id: 'getOverview',
    answers: 'Overview',
    what: 'What the first page of the dashboard says: the problem, its reasons and the next step.',
  },
  {
    method: 'get',
    path: '/api/v1/live',
    id: 'listen',
    answers: 'Overview',
    what: 'The same as server-sent events: `overview` whenever it changes, and a `beat` each second.',
  },
  {
    method: 'get',
    path: '/api/v1/summary',
    id: 'getSummary',
    answers: 'Summary',
    what: 'Keys, memory, operations and the last 90 days of each group, and the top commands and queues of one.',
    parameters: [
      { name: 'group', what: 'Default: the one with the worst problem, or the first.' },
      { name: 'utcOffset', what: 'Days begin in the time zone that is so many minutes ahead of UTC. Default: 0.' },
    ],
  },
  {
    method: 'get',
    path: '/api/v1/diagnosis',
    id: 'getDiagnosis',
    answers: 'Report',
    what: 'The last diagnosis with its evidence, as `rediscue diagnose --json` prints it.',
  },
  {
    method: 'get',
    path: '/api/v1/incidents',
    id: 'listIncidents',
    answers: 'Incidents',
    what: 'What is or was wrong.',
    parameters: [
      { name: 'state', what: 'Default: all.', schema: { enum: ['open', 'all'] } },
      { name: 'since', what: `Leaves out what was resolved before. ${timeFormat} Default: 90 days ago.` },
    ],
  },
  { method: 'get', path: '/api/v1/incidents/{id}', id: 'getIncident', answers: 'Incident', what: 'One incident.' },
  {
    method: 'get',
    path: '/api/v1/incidents/{id}/story',
    id: 'getIncidentStory',
    answers: 'IncidentStory',
    what: 'The same as people read it: its timeline, and who was notified.',
  },
  {
    method: 'get',
    path: '/api/v1/history',
    id: 'getHistory',
    answers: 'IncidentHistory',
    what: 'What went wrong in the last 90 days, as people read it.',
    parameters: [
      { name: 'cause', what: 'Only incidents with this code.' },
      { name: 'group', what: 'Only of this group.' },
    ],
  },
  {
    method: 'post',
    path: '/api/v1/incidents/{id}/acknowledge',
    id: 'acknowledgeIncident',
    answers: 'Incident',
    what: 'Acknowledge it: it stays open, but sends no more reminders.',
    takes: 'AcknowledgeRequest',
  },
  {
    method: 'get',
    path: '/api/v1/incidents/{id}/procedure',
    id: 'getProcedure',
    answers: 'Procedure',
    what: 'Where the full procedure of an incident stands: `watch.procedure`.',
  },
  {
    method: 'post',
    path: '/api/v1/incidents/{id}/procedure',
    id: 'followProcedure',
    answers: 'Procedure',
    takes: 'ProcedureRequest',
    what: 'Report progress, say who owns it, or sign it off.',
  },
  {
    method: 'get',
    path: '/api/v1/incidents/{id}/report',
    id: 'getIncidentReport',
    answers: 'IncidentReport',
    what: 'What happened, why, what helped, and what is left to do: also as Markdown.',
  },
  {
    method: 'post',
    path: '/api/v1/incidents/{id}/follow-ups/{number}/done',
    id: 'tickFollowUp',
    what: 'A follow-up is done, as `rediscue incidents done` says it.',
    answers: 'IncidentReport',
  },
  {
    method: 'post',
    path: '/api/v1/incidents/{id}/follow-ups/{number}/reopen',
    id: 'reopenFollowUp',
    what: "It isn't done after all.",
    answers: 'IncidentReport',
  },
  {
    method: 'get',
    path: '/api/v1/clients',
    id: 'listClients',
    answers: 'Clients',
    what: 'Who is connected, by name, user and address.',
  },
  {
    method: 'get',
    path: '/api/v1/servers',
    id: 'listServers',
    answers: 'Servers',
    what: 'All servers by group: those with a problem first.',
  },
  {
    method: 'get',
    path: '/api/v1/servers/{instance}',
    id: 'getServer',
    answers: 'ServerDetails',
    what: 'One server: when it reaches which limit, who uses it, and what takes its time and memory.',
  },
  {
    method: 'get',
    path: '/api/v1/groups/{group}',
    id: 'getGroup',
    answers: 'Group',
    what: 'Who uses which server of a group as the primary, or who has which slots of a cluster.',
  },
  {
    method: 'get',
    path: '/api/v1/traffic',
    id: 'getTraffic',
    answers: 'ServerTraffic',
    what: 'Which commands and clients took the time of a server in one minute, and its queues.',
    parameters: [
      { name: 'instance', what: 'The server, as host:port. Default: the primary with a problem, or the first.' },
      { name: 'at', what: `${timeFormat} Default: the last minute that was recorded.` },
    ],
  },
  {
    method: 'get',
    path: '/api/v1/backups',
    id: 'listBackups',
    answers: 'Backups',
    what: 'The backups of the project, and how far back one can go.',
  },
  {
    method: 'post',
    path: '/api/v1/backups',
    id: 'createBackup',
    answers: 'Backups',
    what: 'Begin a backup of each server now, unless one is being made.',
  },
  {
    method: 'get',
    path: '/api/v1/events',
    id: 'listEvents',
    answers: 'Events',
    what: 'What happened: failovers, restarts, deployments.',
    parameters: [
      { ...from, what: `${timeFormat} Default: a day ago.` },
      to,
      { name: 'group', what: 'Only of this group.' },
      { name: 'limit', what: 'Default: 1000.', schema: whole(10_000) },
    ],
  },
  {
    method: 'post',
    path: '/api/v1/events',
    id: 'reportEvent',
    takes: 'EventRequest',
    answers: 'Events',
    status: 201,
    what: 'Report a deployment, migration, change or note. What was reported before stays one event.',
  },
  {
    method: 'get',
    path: '/api/v1/logs',
    id: 'searchLogs',
    answers: 'LogLines',
    what: 'Lines of the logs of servers and applications.',
    parameters: [
      { name: 'text', what: 'Words that all have to be in a line, or in the name of its log. Case is ignored.' },
      { name: 'cause', what: 'Only lines that name this code: `network/nothing-listening`.' },
      { name: 'group', what: 'Only of this group.' },
      { ...from, what: `${timeFormat} Default: 7 days ago.` },
      to,
      { name: 'limit', what: 'Default: 200.', schema: whole(2_000) },
    ],
  },
  {
    method: 'get',
    path: '/api/v1/series',
    id: 'getSeries',
    answers: 'SeriesList',
    what: 'What was measured, in as many points as a chart needs.',
    parameters: [
      { name: 'name', what: 'As in `/metrics`: `redis_memory_used_bytes`.', isRequired: true },
      { name: 'labels', what: 'Only series with these labels: `labels[instance]=127.0.0.1:6379`.', isObject: true },
      from,
      to,
      { name: 'maxPoints', what: 'Of each series. Default: 300.', schema: whole(5_000) },
    ],
  },
  {
    method: 'get',
    path: '/api/v1/charts',
    id: 'getCharts',
    answers: 'Charts',
    what: 'What was measured of a server, as charts with one time axis, and what happened meanwhile.',
    parameters: [
      { name: 'group', what: 'Its primary. Default: that of the first problem.' },
      { name: 'instance', what: 'One server: `127.0.0.1:6379`.' },
      { name: 'target', what: 'The Redis of a run, as its document names it.' },
      { name: 'rows', what: 'Rows by their id: `keys,memory`. Default: those that may explain a problem.' },
      { ...from, what: `${timeFormat} Default: half an hour ago.` },
      to,
    ],
  },
  {
    method: 'get',
    path: '/api/v1/alerts/rules',
    id: 'listAlertRules',
    answers: 'AlertRules',
    what: 'When the agent alerts, and whom.',
  },
  {
    method: 'get',
    path: '/api/v1/alerts',
    id: 'getAlerts',
    answers: 'Alerts',
    what: 'Who gets which alerts, and what holds them back.',
  },
  {
    method: 'post',
    path: '/api/v1/silences',
    id: 'silence',
    takes: 'SilenceRequest',
    answers: 'Alerts',
    what: 'Silence alerts that match everything given, as `rediscue pause --rule` does.',
  },
  {
    method: 'post',
    path: '/api/v1/silences/{id}/end',
    id: 'endSilence',
    takes: 'Nothing',
    answers: 'Alerts',
    what: 'End a silence early.',
  },
  {
    method: 'post',
    path: '/api/v1/pauses',
    id: 'pause',
    takes: 'PauseRequest',
    answers: 'Alerts',
    what: 'Pause alerts, scheduled tasks and automatic runs, as `rediscue pause` does.',
  },
  {
    method: 'post',
    path: '/api/v1/pauses/end',
    id: 'endPause',
    takes: 'EndPauseRequest',
    answers: 'Alerts',
    what: 'End a pause early.',
  },
  {
    method: 'post',
    path: '/api/v1/channels/test',
    id: 'testAlert',
    takes: 'TestRequest',
    answers: 'TestResult',
    what: 'Send a test message. Only a person can say whether it arrived.',
  },
  {
    method: 'get',
    path: '/api/v1/runbooks',
    id: 'listRunbooks',
    answers: 'Runbooks',
    what: 'The runbooks of the project, as `rediscue run` lists them: those for the present problems first.',
  },
  {
    method: 'post',
    path: '/api/v1/plans',
    id: 'makePlan',
    takes: 'PlanRequest',
    answers: 'Run',
    status: 201,
    what: 'What a runbook would do now. Nothing is changed. `plan` is for `POST /api/v1/runs`.',
  },
  {
    method: 'post',
    path: '/api/v1/runs',
    id: 'startRun',
    takes: 'RunRequest',
    answers: 'Run',
    status: 201,
    what: 'Do exactly this plan. It is refused, with the reason, if something has changed since.',
  },
  { method: 'get', path: '/api/v1/runs', id: 'listRuns', what: 'All runs, the newest first.', answers: 'Runs' },
  { method: 'get', path: '/api/v1/runs/{id}', id: 'getRun', what: 'A run, step by step.', answers: 'Run' },
  {
    method: 'post',
    path: '/api/v1/runs/{id}/stop',
    id: 'stopRun',
    answers: 'Run',
    what: 'Stop it after its present step.',
  },
  {
    method: 'post',
    path: '/api/v1/runs/{id}/undo',
    id: 'undoRun',
    answers: 'Run',
    what: 'Undo it. The answer comes when that has begun.',
  },
  {
    method: 'post',
    path: '/api/v1/runs/{id}/resume',
    id: 'resumeRun',
    answers: 'Run',
    what: 'Do the steps that are left. The answer comes when that has begun.',
  },
  {
    method: 'post',
    path: '/api/v1/login-links',
    id: 'createLoginLink',
    answers: 'LoginLink',
    status: 201,
    what: 'A link that opens the agent in a browser.',
  },
  { method: 'post', path: '/api/v1/logout', id: 'logout', what: 'Ends the session of a browser.', answers: 'Nothing' },
];
