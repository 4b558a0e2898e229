import type { ComponentType } from 'preact';
import { AlertsPage } from './alerts/alerts-page.tsx';
import { BackupsPage } from './backups/backups-page.tsx';
import { GroupPage } from './groups/group-page.tsx';
import { IncidentPage } from './incidents/incident-page.tsx';
import { IncidentsPage } from './incidents/incidents-page.tsx';
import { LogsPage } from './logs/logs-page.tsx';
import { NowPage } from './now/now-page.tsx';
import { PlanPage } from './runbooks/plan-page.tsx';
import { RunPage } from './runbooks/run-page.tsx';
import { RunbooksPage } from './runbooks/runbooks-page.tsx';
import { ServerPage } from './servers/server-page.tsx';
import { ServersPage } from './servers/servers-page.tsx';
import { TrafficPage } from './traffic/traffic-page.tsx';

/** The page of each path. Its named parts become properties. */
export const pages: readonly (readonly [pattern: string, page: ComponentType<Record<string, string>>])[] = [
  ['/', NowPage],
  ['/alerts', AlertsPage],
  ['/runbooks', RunbooksPage],
  ['/runbooks/:name', PlanPage],
  ['/runs/:id', RunPage],
  ['/backups', BackupsPage],
  ['/groups/:group', GroupPage],
  ['/servers', ServersPage],
  ['/servers/:instance', ServerPage],
  ['/traffic', TrafficPage],
  ['/incidents', IncidentsPage],
  ['/incidents/:id', IncidentPage],
  ['/logs', LogsPage],
];
