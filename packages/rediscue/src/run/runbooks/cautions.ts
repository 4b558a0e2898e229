/**
 * What a runbook can't undo, or what may be lost. Its plan says it exactly; this is what is known before there is one.
 * Every other runbook can be undone as a whole.
 */
export const cautions: Readonly<Record<string, string>> = {
  'contain-breach': "Closed connections can't be brought back: clients connect again. Nor can an intruder's folder.",
  'flush-scripts': "This can't be undone: clients have to load their scripts again.",
  'free-disk-space': "It moves temporary files away, or deletes them. Deleted files can't be brought back.",
  'kill-clients': "Closed connections can't be brought back: clients connect again.",
  'kill-script': "This can't be undone: a stopped script has to run again.",
  'promote-replica': 'Writes that the replica has not received yet may be lost.',
  'repair-log': 'Writes after the damage are lost. The damaged file is kept.',
  'repair-snapshot': "Data that can't be read is lost. The damaged file is kept.",
  'restart-container': "A restart can't be undone: all clients lose their connections for a moment.",
  'restart-redis': "A restart can't be undone: all clients lose their connections for a moment.",
  'restart-service': "A restart can't be undone: all clients lose their connections for a moment.",
  'restore-backup': 'Data that is newer than the backup is replaced.',
  'set-replica-password':
    "The replica's data is replaced by that of its primary. If it has other keys, they are saved first.",
  'shorten-expiry': "Keys that have expired can't be brought back.",
  'update-redis': 'An updated package stays installed, and all clients lose their connections for a moment.',
};
