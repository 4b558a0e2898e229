// Generated from the folders beside this one by `node scripts/docs.ts`; not to be edited.
import type { Examples } from '../example.ts';
import { examples as appChannelPrefixed } from '../app/channel-prefixed.examples.ts';
import { examples as appClientClosed } from '../app/client-closed.examples.ts';
import { examples as appClientLeak } from '../app/client-leak.examples.ts';
import { examples as appEndpointFailing } from '../app/endpoint-failing.examples.ts';
import { examples as appFlushDeletesJobs } from '../app/flush-deletes-jobs.examples.ts';
import { examples as appLeftWithoutRedis } from '../app/left-without-redis.examples.ts';
import { examples as appLoggedError } from '../app/logged-error.examples.ts';
import { examples as appMetricsMissing } from '../app/metrics-missing.examples.ts';
import { examples as appNeverConnected } from '../app/never-connected.examples.ts';
import { examples as appNotConnected } from '../app/not-connected.examples.ts';
import { examples as appOtherAddress } from '../app/other-address.examples.ts';
import { examples as appPoolExhausted } from '../app/pool-exhausted.examples.ts';
import { examples as appReadinessBlind } from '../app/readiness-blind.examples.ts';
import { examples as appReadinessTimeout } from '../app/readiness-timeout.examples.ts';
import { examples as appRedisError } from '../app/redis-error.examples.ts';
import { examples as appRunningWithOtherSettings } from '../app/running-with-other-settings.examples.ts';
import { examples as appServiceFailed } from '../app/service-failed.examples.ts';
import { examples as appStartedBeforeRedis } from '../app/started-before-redis.examples.ts';
import { examples as appWrongVariable } from '../app/wrong-variable.examples.ts';
import { examples as authChannelDenied } from '../auth/channel-denied.examples.ts';
import { examples as authCommandDenied } from '../auth/command-denied.examples.ts';
import { examples as authConnectionsOutliveChange } from '../auth/connections-outlive-change.examples.ts';
import { examples as authHealthCheckBlind } from '../auth/health-check-blind.examples.ts';
import { examples as authKeyDenied } from '../auth/key-denied.examples.ts';
import { examples as authPasswordMissing } from '../auth/password-missing.examples.ts';
import { examples as authPasswordWrong } from '../auth/password-wrong.examples.ts';
import { examples as authReplicaCredentialsMissing } from '../auth/replica-credentials-missing.examples.ts';
import { examples as authSentinelCredentialsMissing } from '../auth/sentinel-credentials-missing.examples.ts';
import { examples as authServerHasNoPassword } from '../auth/server-has-no-password.examples.ts';
import { examples as authUserDisabled } from '../auth/user-disabled.examples.ts';
import { examples as authUserUnknown } from '../auth/user-unknown.examples.ts';
import { examples as backupArchiveLate } from '../backup/archive-late.examples.ts';
import { examples as backupDamaged } from '../backup/damaged.examples.ts';
import { examples as backupEmptied } from '../backup/emptied.examples.ts';
import { examples as backupFailed } from '../backup/failed.examples.ts';
import { examples as backupNone } from '../backup/none.examples.ts';
import { examples as backupStale } from '../backup/stale.examples.ts';
import { examples as backupUnverified } from '../backup/unverified.examples.ts';
import { examples as cloudChangeNotDeployed } from '../cloud/change-not-deployed.examples.ts';
import { examples as cloudCommandRefused } from '../cloud/command-refused.examples.ts';
import { examples as cloudDataNotKept } from '../cloud/data-not-kept.examples.ts';
import { examples as cloudEgressNotRouted } from '../cloud/egress-not-routed.examples.ts';
import { examples as cloudFirewallClosed } from '../cloud/firewall-closed.examples.ts';
import { examples as cloudInstanceMissing } from '../cloud/instance-missing.examples.ts';
import { examples as cloudInstanceNotReady } from '../cloud/instance-not-ready.examples.ts';
import { examples as cloudIpv6Only } from '../cloud/ipv6-only.examples.ts';
import { examples as cloudKeysDisabled } from '../cloud/keys-disabled.examples.ts';
import { examples as cloudLimitReached } from '../cloud/limit-reached.examples.ts';
import { examples as cloudNoVpcAccess } from '../cloud/no-vpc-access.examples.ts';
import { examples as cloudPermissionDenied } from '../cloud/permission-denied.examples.ts';
import { examples as cloudRegionMismatch } from '../cloud/region-mismatch.examples.ts';
import { examples as cloudSecretInvalid } from '../cloud/secret-invalid.examples.ts';
import { examples as cloudSecretMissing } from '../cloud/secret-missing.examples.ts';
import { examples as cloudWrongVariable } from '../cloud/wrong-variable.examples.ts';
import { examples as clusterAddressChanged } from '../cluster/address-changed.examples.ts';
import { examples as clusterBusUnreachable } from '../cluster/bus-unreachable.examples.ts';
import { examples as clusterClientNotClusterAware } from '../cluster/client-not-cluster-aware.examples.ts';
import { examples as clusterCrossSlot } from '../cluster/cross-slot.examples.ts';
import { examples as clusterFailoverDisabled } from '../cluster/failover-disabled.examples.ts';
import { examples as clusterNoReplica } from '../cluster/no-replica.examples.ts';
import { examples as clusterNodeFailed } from '../cluster/node-failed.examples.ts';
import { examples as clusterShardOnOneMachine } from '../cluster/shard-on-one-machine.examples.ts';
import { examples as clusterSlotOpen } from '../cluster/slot-open.examples.ts';
import { examples as clusterSlotsDisputed } from '../cluster/slots-disputed.examples.ts';
import { examples as clusterSlotsUncovered } from '../cluster/slots-uncovered.examples.ts';
import { examples as clusterTooFewVoters } from '../cluster/too-few-voters.examples.ts';
import { examples as clusterUnevenShards } from '../cluster/uneven-shards.examples.ts';
import { examples as clusterUnreachableAnnouncement } from '../cluster/unreachable-announcement.examples.ts';
import { examples as configCannotListen } from '../config/cannot-listen.examples.ts';
import { examples as configChangeNotApplied } from '../config/change-not-applied.examples.ts';
import { examples as configConflictingSources } from '../config/conflicting-sources.examples.ts';
import { examples as configDatabaseOutOfRange } from '../config/database-out-of-range.examples.ts';
import { examples as configDrift } from '../config/drift.examples.ts';
import { examples as configFatalDirective } from '../config/fatal-directive.examples.ts';
import { examples as configHostSettingsUnchecked } from '../config/host-settings-unchecked.examples.ts';
import { examples as configInterpolationNotExpanded } from '../config/interpolation-not-expanded.examples.ts';
import { examples as configInvalidUrl } from '../config/invalid-url.examples.ts';
import { examples as configLocalhostInContainer } from '../config/localhost-in-container.examples.ts';
import { examples as configPlaceholderValue } from '../config/placeholder-value.examples.ts';
import { examples as configRedisDisabled } from '../config/redis-disabled.examples.ts';
import { examples as configRewriteImpossible } from '../config/rewrite-impossible.examples.ts';
import { examples as configServiceNameOutsideNetwork } from '../config/service-name-outside-network.examples.ts';
import { examples as configTlsSettingConflict } from '../config/tls-setting-conflict.examples.ts';
import { examples as configUndoneByStart } from '../config/undone-by-start.examples.ts';
import { examples as configUnparsableFile } from '../config/unparsable-file.examples.ts';
import { examples as configUnsetVariable } from '../config/unset-variable.examples.ts';
import { examples as configWrongPort } from '../config/wrong-port.examples.ts';
import { examples as containerDataNotPersisted } from '../container/data-not-persisted.examples.ts';
import { examples as containerDuplicate } from '../container/duplicate.examples.ts';
import { examples as containerExited } from '../container/exited.examples.ts';
import { examples as containerImageMissing } from '../container/image-missing.examples.ts';
import { examples as containerImageWithdrawn } from '../container/image-withdrawn.examples.ts';
import { examples as containerMemoryLimitBelowMaxmemory } from '../container/memory-limit-below-maxmemory.examples.ts';
import { examples as containerMountSourceMissing } from '../container/mount-source-missing.examples.ts';
import { examples as containerMutableImage } from '../container/mutable-image.examples.ts';
import { examples as containerNeverCreated } from '../container/never-created.examples.ts';
import { examples as containerNoHealthCheck } from '../container/no-health-check.examples.ts';
import { examples as containerNoRestartPolicy } from '../container/no-restart-policy.examples.ts';
import { examples as containerOomKilled } from '../container/oom-killed.examples.ts';
import { examples as containerPaused } from '../container/paused.examples.ts';
import { examples as containerReferenceUndeclared } from '../container/reference-undeclared.examples.ts';
import { examples as containerRestartLoop } from '../container/restart-loop.examples.ts';
import { examples as containerRunsAsRoot } from '../container/runs-as-root.examples.ts';
import { examples as containerSelinuxLabel } from '../container/selinux-label.examples.ts';
import { examples as containerStopSignalLost } from '../container/stop-signal-lost.examples.ts';
import { examples as containerUnhealthy } from '../container/unhealthy.examples.ts';
import { examples as harmOngoing } from '../harm/ongoing.examples.ts';
import { examples as hostKernelSetting } from '../host/kernel-setting.examples.ts';
import { examples as latencyBigKeyExpires } from '../latency/big-key-expires.examples.ts';
import { examples as latencyBlockedConnection } from '../latency/blocked-connection.examples.ts';
import { examples as latencyBusyCommand } from '../latency/busy-command.examples.ts';
import { examples as latencyCpuSaturated } from '../latency/cpu-saturated.examples.ts';
import { examples as latencyDiskSync } from '../latency/disk-sync.examples.ts';
import { examples as latencyExpiryBurst } from '../latency/expiry-burst.examples.ts';
import { examples as latencyFork } from '../latency/fork.examples.ts';
import { examples as latencyHugePages } from '../latency/huge-pages.examples.ts';
import { examples as latencyLargeReplies } from '../latency/large-replies.examples.ts';
import { examples as latencySlowCommand } from '../latency/slow-command.examples.ts';
import { examples as latencyStall } from '../latency/stall.examples.ts';
import { examples as memoryBigKey } from '../memory/big-key.examples.ts';
import { examples as memoryClientBuffers } from '../memory/client-buffers.examples.ts';
import { examples as memoryEvictionBurst } from '../memory/eviction-burst.examples.ts';
import { examples as memoryEvictionChurn } from '../memory/eviction-churn.examples.ts';
import { examples as memoryFragmentation } from '../memory/fragmentation.examples.ts';
import { examples as memoryFullNoeviction } from '../memory/full-noeviction.examples.ts';
import { examples as memoryKeysWithoutExpiry } from '../memory/keys-without-expiry.examples.ts';
import { examples as memoryNearLimit } from '../memory/near-limit.examples.ts';
import { examples as memoryNoForkHeadroom } from '../memory/no-fork-headroom.examples.ts';
import { examples as memoryNoLimit } from '../memory/no-limit.examples.ts';
import { examples as memoryPolicyMisfit } from '../memory/policy-misfit.examples.ts';
import { examples as memoryRepeatedFlush } from '../memory/repeated-flush.examples.ts';
import { examples as memoryScriptCache } from '../memory/script-cache.examples.ts';
import { examples as memorySwapped } from '../memory/swapped.examples.ts';
import { examples as memoryUnreadCache } from '../memory/unread-cache.examples.ts';
import { examples as networkBoundToLoopback } from '../network/bound-to-loopback.examples.ts';
import { examples as networkConnectionChurn } from '../network/connection-churn.examples.ts';
import { examples as networkConnectionLeak } from '../network/connection-leak.examples.ts';
import { examples as networkConnectionLimit } from '../network/connection-limit.examples.ts';
import { examples as networkDeadForwarder } from '../network/dead-forwarder.examples.ts';
import { examples as networkFiltered } from '../network/filtered.examples.ts';
import { examples as networkIdleDisconnect } from '../network/idle-disconnect.examples.ts';
import { examples as networkNameNotFound } from '../network/name-not-found.examples.ts';
import { examples as networkNearConnectionLimit } from '../network/near-connection-limit.examples.ts';
import { examples as networkNotRedis } from '../network/not-redis.examples.ts';
import { examples as networkNotSameNetwork } from '../network/not-same-network.examples.ts';
import { examples as networkNothingListening } from '../network/nothing-listening.examples.ts';
import { examples as networkPortNotPublished } from '../network/port-not-published.examples.ts';
import { examples as networkPortTaken } from '../network/port-taken.examples.ts';
import { examples as networkProtectedMode } from '../network/protected-mode.examples.ts';
import { examples as networkProxyDown } from '../network/proxy-down.examples.ts';
import { examples as networkResolverUnreachable } from '../network/resolver-unreachable.examples.ts';
import { examples as networkSlowPath } from '../network/slow-path.examples.ts';
import { examples as networkSubscriberDropped } from '../network/subscriber-dropped.examples.ts';
import { examples as networkTwoServers } from '../network/two-servers.examples.ts';
import { examples as networkUnreachable } from '../network/unreachable.examples.ts';
import { examples as persistenceDataMissing } from '../persistence/data-missing.examples.ts';
import { examples as persistenceDirectoryChanged } from '../persistence/directory-changed.examples.ts';
import { examples as persistenceDirectoryMissing } from '../persistence/directory-missing.examples.ts';
import { examples as persistenceDiskFull } from '../persistence/disk-full.examples.ts';
import { examples as persistenceFilesMissing } from '../persistence/files-missing.examples.ts';
import { examples as persistenceFlushed } from '../persistence/flushed.examples.ts';
import { examples as persistenceForkFailed } from '../persistence/fork-failed.examples.ts';
import { examples as persistenceFormatTooNew } from '../persistence/format-too-new.examples.ts';
import { examples as persistenceLogCorrupt } from '../persistence/log-corrupt.examples.ts';
import { examples as persistenceLogNotLoaded } from '../persistence/log-not-loaded.examples.ts';
import { examples as persistenceLogTruncated } from '../persistence/log-truncated.examples.ts';
import { examples as persistenceNoRoomToSave } from '../persistence/no-room-to-save.examples.ts';
import { examples as persistenceOff } from '../persistence/off.examples.ts';
import { examples as persistencePermissionDenied } from '../persistence/permission-denied.examples.ts';
import { examples as persistenceReplayDenied } from '../persistence/replay-denied.examples.ts';
import { examples as persistenceRestartLosesData } from '../persistence/restart-loses-data.examples.ts';
import { examples as persistenceRestoreShadowed } from '../persistence/restore-shadowed.examples.ts';
import { examples as persistenceSnapshotCorrupt } from '../persistence/snapshot-corrupt.examples.ts';
import { examples as persistenceStale } from '../persistence/stale.examples.ts';
import { examples as persistenceUnknownCommand } from '../persistence/unknown-command.examples.ts';
import { examples as persistenceWritesBlocked } from '../persistence/writes-blocked.examples.ts';
import { examples as processBusyScript } from '../process/busy-script.examples.ts';
import { examples as processCpuThrottled } from '../process/cpu-throttled.examples.ts';
import { examples as processCrashed } from '../process/crashed.examples.ts';
import { examples as processFileUnusable } from '../process/file-unusable.examples.ts';
import { examples as processLoading } from '../process/loading.examples.ts';
import { examples as processNotRunning } from '../process/not-running.examples.ts';
import { examples as processOomKilled } from '../process/oom-killed.examples.ts';
import { examples as processOpenFilesLimit } from '../process/open-files-limit.examples.ts';
import { examples as processOutsideUnit } from '../process/outside-unit.examples.ts';
import { examples as processRestartLoop } from '../process/restart-loop.examples.ts';
import { examples as processStartTimeout } from '../process/start-timeout.examples.ts';
import { examples as processUnfinishedRun } from '../process/unfinished-run.examples.ts';
import { examples as processUnitDisabled } from '../process/unit-disabled.examples.ts';
import { examples as processUnitMisconfigured } from '../process/unit-misconfigured.examples.ts';
import { examples as processUnresponsive } from '../process/unresponsive.examples.ts';
import { examples as queueBacklog } from '../queue/backlog.examples.ts';
import { examples as queueJobsPileUp } from '../queue/jobs-pile-up.examples.ts';
import { examples as queueNoWorker } from '../queue/no-worker.examples.ts';
import { examples as queueStalled } from '../queue/stalled.examples.ts';
import { examples as queueUnacknowledged } from '../queue/unacknowledged.examples.ts';
import { examples as replicationCascadeLoop } from '../replication/cascade-loop.examples.ts';
import { examples as replicationEmptyPrimaryRisk } from '../replication/empty-primary-risk.examples.ts';
import { examples as replicationFailoverStuck } from '../replication/failover-stuck.examples.ts';
import { examples as replicationLagging } from '../replication/lagging.examples.ts';
import { examples as replicationLinkDown } from '../replication/link-down.examples.ts';
import { examples as replicationNeverConfigured } from '../replication/never-configured.examples.ts';
import { examples as replicationNoFailover } from '../replication/no-failover.examples.ts';
import { examples as replicationNotEnoughReplicas } from '../replication/not-enough-replicas.examples.ts';
import { examples as replicationPinnedByFlag } from '../replication/pinned-by-flag.examples.ts';
import { examples as replicationReplicaEvicts } from '../replication/replica-evicts.examples.ts';
import { examples as replicationReplicaRefusesApp } from '../replication/replica-refuses-app.examples.ts';
import { examples as replicationResyncLoop } from '../replication/resync-loop.examples.ts';
import { examples as replicationSplitBrain } from '../replication/split-brain.examples.ts';
import { examples as replicationStaleRefused } from '../replication/stale-refused.examples.ts';
import { examples as replicationSyncInProgress } from '../replication/sync-in-progress.examples.ts';
import { examples as replicationUnprotectedWrites } from '../replication/unprotected-writes.examples.ts';
import { examples as replicationWriteToReplica } from '../replication/write-to-replica.examples.ts';
import { examples as securityCompromiseSigns } from '../security/compromise-signs.examples.ts';
import { examples as securityDefaultCredentials } from '../security/default-credentials.examples.ts';
import { examples as securityDefaultUserAllPowerful } from '../security/default-user-all-powerful.examples.ts';
import { examples as securityDeniedAttempts } from '../security/denied-attempts.examples.ts';
import { examples as securityEndOfLife } from '../security/end-of-life.examples.ts';
import { examples as securityOpenToTheWorld } from '../security/open-to-the-world.examples.ts';
import { examples as securityPlaintextAcrossHosts } from '../security/plaintext-across-hosts.examples.ts';
import { examples as securityPublishedOnAllInterfaces } from '../security/published-on-all-interfaces.examples.ts';
import { examples as securitySecretInImage } from '../security/secret-in-image.examples.ts';
import { examples as securitySecretInLog } from '../security/secret-in-log.examples.ts';
import { examples as securitySecretInPlainSight } from '../security/secret-in-plain-sight.examples.ts';
import { examples as securityUpdateWaiting } from '../security/update-waiting.examples.ts';
import { examples as securityUserWithoutPassword } from '../security/user-without-password.examples.ts';
import { examples as securityWeakPassword } from '../security/weak-password.examples.ts';
import { examples as sentinelAskedAsRedis } from '../sentinel/asked-as-redis.examples.ts';
import { examples as sentinelConfigNotWritable } from '../sentinel/config-not-writable.examples.ts';
import { examples as sentinelDisagreement } from '../sentinel/disagreement.examples.ts';
import { examples as sentinelHastyDetection } from '../sentinel/hasty-detection.examples.ts';
import { examples as sentinelHostnamesNotEnabled } from '../sentinel/hostnames-not-enabled.examples.ts';
import { examples as sentinelNoReplicaToPromote } from '../sentinel/no-replica-to-promote.examples.ts';
import { examples as sentinelPrimaryByDefault } from '../sentinel/primary-by-default.examples.ts';
import { examples as sentinelPrimaryDown } from '../sentinel/primary-down.examples.ts';
import { examples as sentinelQuorumUnreachable } from '../sentinel/quorum-unreachable.examples.ts';
import { examples as sentinelRepeatedFailovers } from '../sentinel/repeated-failovers.examples.ts';
import { examples as sentinelRightsMissing } from '../sentinel/rights-missing.examples.ts';
import { examples as sentinelSlowDetection } from '../sentinel/slow-detection.examples.ts';
import { examples as sentinelStaleTopology } from '../sentinel/stale-topology.examples.ts';
import { examples as sentinelTilt } from '../sentinel/tilt.examples.ts';
import { examples as sentinelTooFew } from '../sentinel/too-few.examples.ts';
import { examples as sentinelUnknownPrimaryName } from '../sentinel/unknown-primary-name.examples.ts';
import { examples as sentinelUnreachableAnnouncement } from '../sentinel/unreachable-announcement.examples.ts';
import { examples as timeoutApp } from '../timeout/app.examples.ts';
import { examples as timeoutPath } from '../timeout/path.examples.ts';
import { examples as timeoutServer } from '../timeout/server.examples.ts';
import { examples as tlsClientCertificateRequired } from '../tls/client-certificate-required.examples.ts';
import { examples as tlsExpired } from '../tls/expired.examples.ts';
import { examples as tlsExpiresSoon } from '../tls/expires-soon.examples.ts';
import { examples as tlsKeyUnusable } from '../tls/key-unusable.examples.ts';
import { examples as tlsNameMismatch } from '../tls/name-mismatch.examples.ts';
import { examples as tlsNoCommonProtocol } from '../tls/no-common-protocol.examples.ts';
import { examples as tlsNotYetValid } from '../tls/not-yet-valid.examples.ts';
import { examples as tlsServerExpectsTls } from '../tls/server-expects-tls.examples.ts';
import { examples as tlsServerIsPlaintext } from '../tls/server-is-plaintext.examples.ts';
import { examples as tlsUntrustedIssuer } from '../tls/untrusted-issuer.examples.ts';

const byCode: Readonly<Record<string, Examples>> = {
  'config/placeholder-value': configPlaceholderValue,
  'config/unset-variable': configUnsetVariable,
  'config/interpolation-not-expanded': configInterpolationNotExpanded,
  'config/invalid-url': configInvalidUrl,
  'config/conflicting-sources': configConflictingSources,
  'config/localhost-in-container': configLocalhostInContainer,
  'config/service-name-outside-network': configServiceNameOutsideNetwork,
  'config/wrong-port': configWrongPort,
  'config/database-out-of-range': configDatabaseOutOfRange,
  'config/host-settings-unchecked': configHostSettingsUnchecked,
  'config/redis-disabled': configRedisDisabled,
  'config/cannot-listen': configCannotListen,
  'config/fatal-directive': configFatalDirective,
  'config/unparsable-file': configUnparsableFile,
  'config/drift': configDrift,
  'config/undone-by-start': configUndoneByStart,
  'config/change-not-applied': configChangeNotApplied,
  'config/tls-setting-conflict': configTlsSettingConflict,
  'config/rewrite-impossible': configRewriteImpossible,
  'network/name-not-found': networkNameNotFound,
  'network/resolver-unreachable': networkResolverUnreachable,
  'network/nothing-listening': networkNothingListening,
  'network/filtered': networkFiltered,
  'network/unreachable': networkUnreachable,
  'network/port-not-published': networkPortNotPublished,
  'network/not-same-network': networkNotSameNetwork,
  'network/bound-to-loopback': networkBoundToLoopback,
  'network/protected-mode': networkProtectedMode,
  'network/not-redis': networkNotRedis,
  'network/dead-forwarder': networkDeadForwarder,
  'network/proxy-down': networkProxyDown,
  'network/port-taken': networkPortTaken,
  'network/two-servers': networkTwoServers,
  'network/connection-limit': networkConnectionLimit,
  'network/connection-leak': networkConnectionLeak,
  'network/near-connection-limit': networkNearConnectionLimit,
  'network/connection-churn': networkConnectionChurn,
  'network/subscriber-dropped': networkSubscriberDropped,
  'network/idle-disconnect': networkIdleDisconnect,
  'network/slow-path': networkSlowPath,
  'tls/server-expects-tls': tlsServerExpectsTls,
  'tls/server-is-plaintext': tlsServerIsPlaintext,
  'tls/untrusted-issuer': tlsUntrustedIssuer,
  'tls/expired': tlsExpired,
  'tls/not-yet-valid': tlsNotYetValid,
  'tls/name-mismatch': tlsNameMismatch,
  'tls/client-certificate-required': tlsClientCertificateRequired,
  'tls/key-unusable': tlsKeyUnusable,
  'tls/no-common-protocol': tlsNoCommonProtocol,
  'tls/expires-soon': tlsExpiresSoon,
  'auth/password-missing': authPasswordMissing,
  'auth/password-wrong': authPasswordWrong,
  'auth/server-has-no-password': authServerHasNoPassword,
  'auth/user-unknown': authUserUnknown,
  'auth/user-disabled': authUserDisabled,
  'auth/command-denied': authCommandDenied,
  'auth/key-denied': authKeyDenied,
  'auth/channel-denied': authChannelDenied,
  'auth/replica-credentials-missing': authReplicaCredentialsMissing,
  'auth/sentinel-credentials-missing': authSentinelCredentialsMissing,
  'auth/health-check-blind': authHealthCheckBlind,
  'auth/connections-outlive-change': authConnectionsOutliveChange,
  'process/not-running': processNotRunning,
  'process/unresponsive': processUnresponsive,
  'process/loading': processLoading,
  'process/busy-script': processBusyScript,
  'process/crashed': processCrashed,
  'process/unit-misconfigured': processUnitMisconfigured,
  'process/file-unusable': processFileUnusable,
  'process/start-timeout': processStartTimeout,
  'process/oom-killed': processOomKilled,
  'process/restart-loop': processRestartLoop,
  'process/outside-unit': processOutsideUnit,
  'process/unfinished-run': processUnfinishedRun,
  'process/unit-disabled': processUnitDisabled,
  'process/cpu-throttled': processCpuThrottled,
  'process/open-files-limit': processOpenFilesLimit,
  'container/exited': containerExited,
  'container/oom-killed': containerOomKilled,
  'container/restart-loop': containerRestartLoop,
  'container/paused': containerPaused,
  'container/never-created': containerNeverCreated,
  'container/image-missing': containerImageMissing,
  'container/unhealthy': containerUnhealthy,
  'container/no-restart-policy': containerNoRestartPolicy,
  'container/stop-signal-lost': containerStopSignalLost,
  'container/duplicate': containerDuplicate,
  'container/data-not-persisted': containerDataNotPersisted,
  'container/memory-limit-below-maxmemory': containerMemoryLimitBelowMaxmemory,
  'container/mount-source-missing': containerMountSourceMissing,
  'container/selinux-label': containerSelinuxLabel,
  'container/reference-undeclared': containerReferenceUndeclared,
  'container/no-health-check': containerNoHealthCheck,
  'container/mutable-image': containerMutableImage,
  'container/image-withdrawn': containerImageWithdrawn,
  'container/runs-as-root': containerRunsAsRoot,
  'persistence/data-missing': persistenceDataMissing,
  'persistence/files-missing': persistenceFilesMissing,
  'persistence/replay-denied': persistenceReplayDenied,
  'persistence/restart-loses-data': persistenceRestartLosesData,
  'persistence/flushed': persistenceFlushed,
  'persistence/log-not-loaded': persistenceLogNotLoaded,
  'persistence/directory-changed': persistenceDirectoryChanged,
  'persistence/snapshot-corrupt': persistenceSnapshotCorrupt,
  'persistence/log-corrupt': persistenceLogCorrupt,
  'persistence/log-truncated': persistenceLogTruncated,
  'persistence/unknown-command': persistenceUnknownCommand,
  'persistence/disk-full': persistenceDiskFull,
  'persistence/no-room-to-save': persistenceNoRoomToSave,
  'persistence/permission-denied': persistencePermissionDenied,
  'persistence/directory-missing': persistenceDirectoryMissing,
  'persistence/writes-blocked': persistenceWritesBlocked,
  'persistence/fork-failed': persistenceForkFailed,
  'persistence/off': persistenceOff,
  'persistence/restore-shadowed': persistenceRestoreShadowed,
  'persistence/stale': persistenceStale,
  'persistence/format-too-new': persistenceFormatTooNew,
  'memory/full-noeviction': memoryFullNoeviction,
  'memory/near-limit': memoryNearLimit,
  'memory/no-limit': memoryNoLimit,
  'memory/eviction-churn': memoryEvictionChurn,
  'memory/fragmentation': memoryFragmentation,
  'memory/swapped': memorySwapped,
  'memory/client-buffers': memoryClientBuffers,
  'memory/script-cache': memoryScriptCache,
  'memory/eviction-burst': memoryEvictionBurst,
  'memory/repeated-flush': memoryRepeatedFlush,
  'memory/unread-cache': memoryUnreadCache,
  'memory/big-key': memoryBigKey,
  'memory/keys-without-expiry': memoryKeysWithoutExpiry,
  'memory/policy-misfit': memoryPolicyMisfit,
  'memory/no-fork-headroom': memoryNoForkHeadroom,
  'timeout/app': timeoutApp,
  'timeout/path': timeoutPath,
  'timeout/server': timeoutServer,
  'queue/no-worker': queueNoWorker,
  'queue/stalled': queueStalled,
  'queue/backlog': queueBacklog,
  'queue/unacknowledged': queueUnacknowledged,
  'queue/jobs-pile-up': queueJobsPileUp,
  'latency/slow-command': latencySlowCommand,
  'latency/cpu-saturated': latencyCpuSaturated,
  'latency/busy-command': latencyBusyCommand,
  'latency/large-replies': latencyLargeReplies,
  'latency/blocked-connection': latencyBlockedConnection,
  'latency/big-key-expires': latencyBigKeyExpires,
  'latency/stall': latencyStall,
  'latency/fork': latencyFork,
  'latency/disk-sync': latencyDiskSync,
  'latency/expiry-burst': latencyExpiryBurst,
  'latency/huge-pages': latencyHugePages,
  'replication/write-to-replica': replicationWriteToReplica,
  'replication/link-down': replicationLinkDown,
  'replication/stale-refused': replicationStaleRefused,
  'replication/not-enough-replicas': replicationNotEnoughReplicas,
  'replication/lagging': replicationLagging,
  'replication/resync-loop': replicationResyncLoop,
  'replication/split-brain': replicationSplitBrain,
  'replication/cascade-loop': replicationCascadeLoop,
  'replication/failover-stuck': replicationFailoverStuck,
  'replication/sync-in-progress': replicationSyncInProgress,
  'replication/never-configured': replicationNeverConfigured,
  'replication/pinned-by-flag': replicationPinnedByFlag,
  'replication/unprotected-writes': replicationUnprotectedWrites,
  'replication/no-failover': replicationNoFailover,
  'replication/empty-primary-risk': replicationEmptyPrimaryRisk,
  'replication/replica-refuses-app': replicationReplicaRefusesApp,
  'replication/replica-evicts': replicationReplicaEvicts,
  'sentinel/primary-down': sentinelPrimaryDown,
  'sentinel/unknown-primary-name': sentinelUnknownPrimaryName,
  'sentinel/asked-as-redis': sentinelAskedAsRedis,
  'sentinel/quorum-unreachable': sentinelQuorumUnreachable,
  'sentinel/too-few': sentinelTooFew,
  'sentinel/primary-by-default': sentinelPrimaryByDefault,
  'sentinel/unreachable-announcement': sentinelUnreachableAnnouncement,
  'sentinel/config-not-writable': sentinelConfigNotWritable,
  'sentinel/rights-missing': sentinelRightsMissing,
  'sentinel/no-replica-to-promote': sentinelNoReplicaToPromote,
  'sentinel/stale-topology': sentinelStaleTopology,
  'sentinel/hostnames-not-enabled': sentinelHostnamesNotEnabled,
  'sentinel/slow-detection': sentinelSlowDetection,
  'sentinel/hasty-detection': sentinelHastyDetection,
  'sentinel/repeated-failovers': sentinelRepeatedFailovers,
  'sentinel/disagreement': sentinelDisagreement,
  'sentinel/tilt': sentinelTilt,
  'cluster/slots-uncovered': clusterSlotsUncovered,
  'cluster/address-changed': clusterAddressChanged,
  'cluster/bus-unreachable': clusterBusUnreachable,
  'cluster/slots-disputed': clusterSlotsDisputed,
  'cluster/client-not-cluster-aware': clusterClientNotClusterAware,
  'cluster/cross-slot': clusterCrossSlot,
  'cluster/slot-open': clusterSlotOpen,
  'cluster/node-failed': clusterNodeFailed,
  'cluster/uneven-shards': clusterUnevenShards,
  'cluster/no-replica': clusterNoReplica,
  'cluster/failover-disabled': clusterFailoverDisabled,
  'cluster/shard-on-one-machine': clusterShardOnOneMachine,
  'cluster/too-few-voters': clusterTooFewVoters,
  'cluster/unreachable-announcement': clusterUnreachableAnnouncement,
  'security/open-to-the-world': securityOpenToTheWorld,
  'security/weak-password': securityWeakPassword,
  'security/secret-in-plain-sight': securitySecretInPlainSight,
  'security/secret-in-image': securitySecretInImage,
  'security/secret-in-log': securitySecretInLog,
  'security/plaintext-across-hosts': securityPlaintextAcrossHosts,
  'security/compromise-signs': securityCompromiseSigns,
  'security/denied-attempts': securityDeniedAttempts,
  'security/user-without-password': securityUserWithoutPassword,
  'security/default-user-all-powerful': securityDefaultUserAllPowerful,
  'security/published-on-all-interfaces': securityPublishedOnAllInterfaces,
  'security/default-credentials': securityDefaultCredentials,
  'security/end-of-life': securityEndOfLife,
  'security/update-waiting': securityUpdateWaiting,
  'app/endpoint-failing': appEndpointFailing,
  'app/logged-error': appLoggedError,
  'app/other-address': appOtherAddress,
  'app/redis-error': appRedisError,
  'app/client-closed': appClientClosed,
  'app/flush-deletes-jobs': appFlushDeletesJobs,
  'app/channel-prefixed': appChannelPrefixed,
  'app/client-leak': appClientLeak,
  'app/readiness-timeout': appReadinessTimeout,
  'app/metrics-missing': appMetricsMissing,
  'app/readiness-blind': appReadinessBlind,
  'app/pool-exhausted': appPoolExhausted,
  'app/wrong-variable': appWrongVariable,
  'app/never-connected': appNeverConnected,
  'app/running-with-other-settings': appRunningWithOtherSettings,
  'app/started-before-redis': appStartedBeforeRedis,
  'app/service-failed': appServiceFailed,
  'app/not-connected': appNotConnected,
  'app/left-without-redis': appLeftWithoutRedis,
  'cloud/instance-missing': cloudInstanceMissing,
  'cloud/instance-not-ready': cloudInstanceNotReady,
  'cloud/limit-reached': cloudLimitReached,
  'cloud/firewall-closed': cloudFirewallClosed,
  'cloud/keys-disabled': cloudKeysDisabled,
  'cloud/no-vpc-access': cloudNoVpcAccess,
  'cloud/egress-not-routed': cloudEgressNotRouted,
  'cloud/region-mismatch': cloudRegionMismatch,
  'cloud/secret-missing': cloudSecretMissing,
  'cloud/secret-invalid': cloudSecretInvalid,
  'cloud/wrong-variable': cloudWrongVariable,
  'cloud/ipv6-only': cloudIpv6Only,
  'cloud/permission-denied': cloudPermissionDenied,
  'cloud/command-refused': cloudCommandRefused,
  'cloud/change-not-deployed': cloudChangeNotDeployed,
  'cloud/data-not-kept': cloudDataNotKept,
  'harm/ongoing': harmOngoing,
  'host/kernel-setting': hostKernelSetting,
  'backup/none': backupNone,
  'backup/failed': backupFailed,
  'backup/emptied': backupEmptied,
  'backup/stale': backupStale,
  'backup/unverified': backupUnverified,
  'backup/archive-late': backupArchiveLate,
  'backup/damaged': backupDamaged,
};

/** The built program has only what `explain` shows of them: see scripts/build/examples.mjs. */
export const examplesOf = ({ code }: { code: string }): Examples => byCode[code] ?? { bad: [], good: [] };
