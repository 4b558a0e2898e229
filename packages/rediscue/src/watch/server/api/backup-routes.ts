import type { Agent } from '../../agent/agent.ts';
import type { BackupDesk } from '../../backups/desk.ts';
import { backupsDocument } from '../../backups/document.ts';
import { json } from '../answer.ts';
import type { Route } from '../route.ts';

/** Routes that list the backups, and make a new one. */
export function backupRoutes(agent: Agent, desk: BackupDesk): Route[] {
  const answer = async () => json(backupsDocument(await desk.listing(), agent, Date.now()));
  return [
    { method: 'GET', path: '/api/v1/backups', answer },
    {
      method: 'POST',
      path: '/api/v1/backups',
      answer: () => {
        desk.start();
        return answer();
      },
    },
  ];
}
