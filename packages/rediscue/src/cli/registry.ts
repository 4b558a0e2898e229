import type { Command } from './command.ts';
import { nameOf } from './other-names.ts';

/**
 * Every command, loaded only when it is called; the order is that of the help. A name of two words, `'backup create'`,
 * needs its first word beside it: a command of its own, or a group (`defineGroup`).
 */
const commands = {
  diagnose: async () => (await import('./commands/diagnose/index.ts')).default,
  top: async () => (await import('./commands/top/index.ts')).default,
  audit: async () => (await import('./commands/audit/index.ts')).default,
  up: async () => (await import('./commands/up.ts')).default,
  status: async () => (await import('./commands/status.ts')).default,
  exec: async () => (await import('./commands/exec.ts')).default,
  cli: async () => (await import('./commands/cli.ts')).default,
  logs: async () => (await import('./commands/logs/index.ts')).default,
  'logs search': async () => (await import('./commands/logs/search.ts')).default,
  connect: async () => (await import('./commands/connect.ts')).default,
  failover: async () => (await import('./commands/failover.ts')).default,
  down: async () => (await import('./commands/down.ts')).default,
  run: async () => (await import('./commands/run/index.ts')).default,
  'run confirm': async () => (await import('./commands/run/confirm.ts')).default,
  'run resume': async () => (await import('./commands/run/resume.ts')).default,
  'run stop': async () => (await import('./commands/run/stop.ts')).default,
  'run rehearse': async () => (await import('./commands/run/rehearse.ts')).default,
  'run lint': async () => (await import('./commands/run/lint.ts')).default,
  config: async () => (await import('./commands/config/index.ts')).default,
  'config plan': async () => (await import('./commands/config/plan.ts')).default,
  'config apply': async () => (await import('./commands/config/apply.ts')).default,
  'config drift': async () => (await import('./commands/config/drift.ts')).default,
  acl: async () => (await import('./commands/acl/index.ts')).default,
  'acl rotate': async () => (await import('./commands/acl/rotate.ts')).default,
  'acl plan': async () => (await import('./commands/acl/plan.ts')).default,
  'acl apply': async () => (await import('./commands/acl/apply.ts')).default,
  'acl propose': async () => (await import('./commands/acl/propose.ts')).default,
  'acl drift': async () => (await import('./commands/acl/drift.ts')).default,
  undo: async () => (await import('./commands/undo.ts')).default,
  history: async () => (await import('./commands/history.ts')).default,
  watch: async () => (await import('./commands/watch/index.ts')).default,
  'watch notify': async () => (await import('./commands/watch/notify.ts')).default,
  'watch open': async () => (await import('./commands/watch/open.ts')).default,
  'watch test-alert': async () => (await import('./commands/watch/test-alert.ts')).default,
  'watch unit': async () => (await import('./commands/watch/unit.ts')).default,
  alerts: async () => (await import('./commands/alerts/index.ts')).default,
  incidents: async () => (await import('./commands/incidents/index.ts')).default,
  'incidents ack': async () => (await import('./commands/incidents/ack.ts')).default,
  'incidents report': async () => (await import('./commands/incidents/report.ts')).default,
  'incidents procedure': async () => (await import('./commands/incidents/procedure.ts')).default,
  'incidents assign': async () => (await import('./commands/incidents/assign.ts')).default,
  'incidents progress': async () => (await import('./commands/incidents/progress.ts')).default,
  'incidents sign-off': async () => (await import('./commands/incidents/sign-off.ts')).default,
  'incidents note': async () => (await import('./commands/incidents/note.ts')).default,
  'incidents done': async () => (await import('./commands/incidents/done.ts')).default,
  'incidents export': async () => (await import('./commands/incidents/export.ts')).default,
  pause: async () => (await import('./commands/pause/index.ts')).default,
  'pause end': async () => (await import('./commands/pause/end.ts')).default,
  silence: async () => (await import('./commands/silence/index.ts')).default,
  'silence end': async () => (await import('./commands/silence/end.ts')).default,
  render: async () => (await import('./commands/render/index.ts')).default,
  init: async () => (await import('./commands/init/index.ts')).default,
  backup: async () => (await import('./commands/backup/index.ts')).default,
  'backup create': async () => (await import('./commands/backup/create.ts')).default,
  'backup list': async () => (await import('./commands/backup/list.ts')).default,
  'backup show': async () => (await import('./commands/backup/show.ts')).default,
  'backup verify': async () => (await import('./commands/backup/verify.ts')).default,
  'backup restore': async () => (await import('./commands/backup/restore/index.ts')).default,
  'backup timeline': async () => (await import('./commands/backup/timeline/index.ts')).default,
  'backup prune': async () => (await import('./commands/backup/prune.ts')).default,
  archive: async () => (await import('./commands/archive/index.ts')).default,
  drill: async () => (await import('./commands/drill/index.ts')).default,
  'drill failover': async () => (await import('./commands/drill/failover.ts')).default,
  'drill restore': async () => (await import('./commands/drill/restore.ts')).default,
  'drill rotation': async () => (await import('./commands/drill/rotation.ts')).default,
  'drill zone': async () => (await import('./commands/drill/zone.ts')).default,
  'drill history': async () => (await import('./commands/drill/history.ts')).default,
  verify: async () => (await import('./commands/verify/index.ts')).default,
  'verify smoke': async () => (await import('./commands/verify/smoke.ts')).default,
  keys: async () => (await import('./commands/keys/index.ts')).default,
  'keys delete': async () => (await import('./commands/keys/delete.ts')).default,
  'keys expire': async () => (await import('./commands/keys/expire.ts')).default,
  'keys load': async () => (await import('./commands/keys/load.ts')).default,
  ssh: async () => (await import('./commands/ssh.ts')).default,
  mcp: async () => (await import('./commands/mcp/index.ts')).default,
  'mcp approve': async () => (await import('./commands/mcp/approve.ts')).default,
  explain: async () => (await import('./commands/explain/index.ts')).default,
  completion: async () => (await import('./commands/completion/index.ts')).default,
  help: async () => (await import('./commands/help.ts')).default,
} satisfies Record<string, () => Promise<unknown>>;

export const commandNames = Object.keys(commands);

/** Null when there is no command of that name or alias. Only what is asked for is loaded. */
export async function loadCommand(word: string): Promise<Command | null> {
  const name = nameOf(word);
  if (!Object.hasOwn(commands, name)) return null;
  return (await commands[name as keyof typeof commands]()) as unknown as Command;
}

/** For help and completion. */
export const loadAll = (): Promise<Command[]> =>
  Promise.all(commandNames.map(async (name) => (await loadCommand(name)) as Command));
