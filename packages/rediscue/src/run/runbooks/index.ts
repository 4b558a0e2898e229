import type { Runbook } from '../plan/runbook.ts';
import { allowFailover } from './allow-failover.ts';
import { allowWrites } from './allow-writes.ts';
import { collectLogs } from './collect-logs.ts';
import { config } from './config.ts';
import { containBreach } from './contain-breach.ts';
import { continueProcess } from './continue-process.ts';
import { deleteKeys } from './delete-keys.ts';
import { denyCommand } from './deny-command.ts';
import { disableRedis } from './disable-redis.ts';
import { enablePersistence } from './enable-persistence.ts';
import { enableRedis } from './enable-redis.ts';
import { flushScripts } from './flush-scripts.ts';
import { forensicCopy } from './forensic-copy.ts';
import { freeDiskSpace } from './free-disk-space.ts';
import { killClients } from './kill-clients.ts';
import { killScript } from './kill-script.ts';
import { promoteReplica } from './promote-replica/index.ts';
import { publishPort } from './publish-port.ts';
import { raiseMemoryLimit } from './raise-memory-limit.ts';
import { recreateContainer } from './recreate-container.ts';
import { removeAppPassword } from './remove-app-password.ts';
import { removeDuplicateContainer } from './remove-duplicate-container.ts';
import { removeOldPasswords } from './remove-old-passwords.ts';
import { repairLog } from './repair-log.ts';
import { repairSnapshot } from './repair-snapshot.ts';
import { restartContainer } from './restart-container.ts';
import { restartRedis } from './restart-redis.ts';
import { restartService } from './restart-service.ts';
import { restoreBackup } from './restore-backup.ts';
import { rotatePasswords } from './rotate-passwords.ts';
import { setAppPassword } from './set-app-password.ts';
import { setReplicaPassword } from './set-replica-password.ts';
import { setVariable } from './set-variable.ts';
import { shortenExpiry } from './shorten-expiry.ts';
import { stopWrites } from './stop-writes.ts';
import { trimStream } from './trim-stream.ts';
import { updateRedis } from './update-redis.ts';

/** All runbooks that come with Rediscue, by name. */
export const runbooks: readonly Runbook[] = [
  allowFailover,
  allowWrites,
  collectLogs,
  config,
  containBreach,
  continueProcess,
  deleteKeys,
  denyCommand,
  disableRedis,
  enablePersistence,
  enableRedis,
  flushScripts,
  forensicCopy,
  freeDiskSpace,
  killClients,
  killScript,
  promoteReplica,
  publishPort,
  raiseMemoryLimit,
  recreateContainer,
  removeAppPassword,
  removeDuplicateContainer,
  removeOldPasswords,
  repairLog,
  repairSnapshot,
  restartContainer,
  restartRedis,
  restartService,
  restoreBackup,
  rotatePasswords,
  setAppPassword,
  setReplicaPassword,
  setVariable,
  shortenExpiry,
  stopWrites,
  trimStream,
  updateRedis,
];
