# Alerts on Redis, written by `rediscue render`. `rediscue explain CAUSE` has a page for the cause of each.
# Scrape Redis every 5 s: with fewer samples, the alerts on refused writes never fire.

groups:
  - name: redis-probes
    interval: 5s
    rules:
      - record: rediscue:no_primary
        expr: |-
          1 - clamp_max(count by (group) (
            redis_instance_info{role=~"master|active-replica|"}
            unless on (group, instance) (redis_instance_info{role=""} and on (group, instance) redis_sentinel_tilt)
            unless on (group, instance) redis_cluster_state == 0
          ), 1)
          or clamp_max(count by (group) (redis_up), 1)
          unless on (group) (
            (redis_master_link_up == 1 or redis_master_sync_in_progress == 1) unless on (group) redis_up == 0
          )
          or 0 * count by (group) (redis_up)
      - record: rediscue:unavailable
        expr: |-
          rediscue:no_primary * on (group) group_left (host) (
            max by (group, host) (redis_up >= bool 0)
            and on (group) count by (group) (max by (group, host) (redis_up)) == 1
          )
          or on (group) rediscue:no_primary
  - name: redis-availability
    interval: 5s
    rules:
      - alert: RedisHostDown
        expr: |-
          sum by (host) (redis_up) < 1
          and on (host) (sum by (host) (up{job="host"}) < 1)
        for: 10s
        keep_firing_for: 1m
        labels:
          severity: critical
          wake: page
        annotations:
          summary: No Redis server on {{ $labels.host }} answers.
          cause: network/unreachable
          next: rediscue diagnose, or rediscue explain network/unreachable
      - alert: RedisUnavailable
        expr: rediscue:unavailable > 0
        for: 10s
        labels:
          severity: critical
          wake: page
        annotations:
          summary: Applications can't write to {{ $labels.group }}.
          cause: sentinel/primary-down
          next: rediscue diagnose, or rediscue explain sentinel/primary-down
      - alert: RedisBudgetBurnsFast
        expr: |-
          sum_over_time(rediscue:unavailable[1h]) / 720 > 0.0144
          and on (group) (sum_over_time(rediscue:unavailable[5m]) / 60 > 0.0144)
        labels:
          severity: critical
          wake: page
        annotations:
          summary: Applications couldn't write to {{ $labels.group }} for {{ $value | humanizePercentage }} of the last hour. The goal is 0.1 % at most.
          limit: above 1.44 %
          cause: app/endpoint-failing
          next: rediscue diagnose, or rediscue explain app/endpoint-failing
      - alert: RedisBudgetBurns
        expr: |-
          sum_over_time(rediscue:unavailable[6h]) / 4320 > 0.006
          and on (group) (sum_over_time(rediscue:unavailable[30m]) / 360 > 0.006)
        labels:
          severity: critical
          wake: page
        annotations:
          summary: Applications couldn't write to {{ $labels.group }} for {{ $value | humanizePercentage }} of the last 6 hours. The goal is 0.1 % at most.
          limit: above 0.6 %
          cause: app/endpoint-failing
          next: rediscue diagnose, or rediscue explain app/endpoint-failing
      - alert: RedisBudgetBurnsSlowly
        expr: |-
          sum_over_time(rediscue:unavailable[3d]) / 51840 > 0.001
          and on (group) (sum_over_time(rediscue:unavailable[6h]) / 4320 > 0.001)
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: Applications couldn't write to {{ $labels.group }} for {{ $value | humanizePercentage }} of the last 3 days. The goal is 0.1 % at most.
          limit: above 0.1 %
          cause: app/endpoint-failing
          next: rediscue diagnose, or rediscue explain app/endpoint-failing
      - alert: RedisServerDown
        expr: redis_up < 1
        for: 30s
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: No answer from {{ $labels.instance }}.
          cause: process/not-running
          next: rediscue diagnose, or rediscue explain process/not-running
      - alert: RedisServerRestarts
        expr: sum_over_time((redis_start_time_seconds - max_over_time(redis_start_time_seconds[10m] offset 5s) > bool 3)[10m:5s]) > 2
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} restarted {{ $value | humanize }} times in ten minutes."
          limit: above 2
          cause: process/crashed
          next: rediscue diagnose, or rediscue explain process/crashed
      - alert: RedisNoData
        expr: up{job=~".*(redis|valkey).*|sentinel|host|certificate|application|monitoring"} < 1
        for: 1m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "No data from {{ $labels.instance }}: if something breaks there, no alert says so."
          next: rediscue diagnose
      - alert: RedisAlertsNotDelivered
        expr: sum by (job, group, host, instance, integration) (increase(alertmanager_notifications_failed_total[10m])) > 0
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} couldn't deliver {{ $value | humanize }} alerts by {{ $labels.integration }} in ten minutes."
          limit: above 0
          next: rediscue diagnose
  - name: redis-persistence
    interval: 5s
    rules:
      - alert: RedisLogNotWritten
        expr: redis_aof_last_write_status < 1
        for: 30s
        labels:
          severity: critical
          wake: page
        annotations:
          summary: "{{ $labels.instance }} can't write to the append-only file: writes fail, and a crash loses data."
          cause: persistence/writes-blocked
          next: rediscue diagnose, or rediscue explain persistence/writes-blocked
      - alert: RedisSnapshotFailed
        expr: redis_rdb_last_bgsave_status < 1
        for: 1m
        labels:
          severity: critical
          wake: page
        annotations:
          summary: "{{ $labels.instance }} can't save a snapshot. By default, writes fail until that works."
          cause: persistence/writes-blocked
          next: rediscue diagnose, or rediscue explain persistence/writes-blocked
      - alert: RedisLogNotRewritten
        expr: redis_aof_last_bgrewrite_status < 1
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} can't rewrite the append-only file, which grows until the disk is full."
          cause: persistence/fork-failed
          next: rediscue diagnose, or rediscue explain persistence/fork-failed
      - alert: RedisLoading
        expr: redis_loading_dump_file > 0
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} needed more than five minutes to load the data, and is not done yet."
          cause: process/loading
          next: rediscue diagnose, or rediscue explain process/loading
  - name: redis-replication
    interval: 5s
    rules:
      - alert: RedisReplicaLinkDown
        expr: |-
          sum by (group, host, instance) (redis_master_link_up) < 1
          and on (group, host, instance) (sum by (group, host, instance) (redis_master_sync_in_progress) < 1 or on (group, host, instance) ALERTS{alertname="RedisReplicaLinkDown", alertstate="firing"})
        for: 1m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "Replication to {{ $labels.instance }} is interrupted: after a failover, recent writes would be missing."
          cause: replication/link-down
          next: rediscue diagnose, or rediscue explain replication/link-down
      - alert: RedisReplicaLate
        expr: sum by (group, host, instance, slave_ip, slave_port) (redis_connected_slave_lag_seconds) > 10
        for: 30s
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: The replica {{ $labels.slave_ip }}:{{ $labels.slave_port }} of {{ $labels.instance }} is {{ $value | humanizeDuration }} behind.
          limit: above 10 s
          cause: replication/lagging
          next: rediscue diagnose, or rediscue explain replication/lagging
      - alert: RedisNoReplica
        expr: |-
          sum by (group) (redis_connected_slaves) < 1
          and on (group) ((count by (group) (redis_up) - sum by (group) (redis_cluster_enabled)) > 1)
        for: 1m
        labels:
          severity: critical
          wake: page
        annotations:
          summary: No replica is connected to {{ $labels.group }}. If the primary dies, writes are lost.
          cause: replication/not-enough-replicas
          next: rediscue diagnose, or rediscue explain replication/not-enough-replicas
      - alert: RedisWritesNeedReplicas
        expr: |-
          sum by (group, host, instance) (increase(redis_errors_total{err="NOREPLICAS"}[1m])) > 2
          and on (group, host, instance) (sum by (group, host, instance) (increase(redis_errors_total{err="NOREPLICAS"}[15s])) > 0)
        for: 20s
        labels:
          severity: critical
          wake: page
        annotations:
          summary: "{{ $labels.instance }} refused {{ $value | humanize }} writes in a minute: too few replicas are connected."
          limit: above 2
          cause: replication/not-enough-replicas
          next: rediscue diagnose, or rediscue explain replication/not-enough-replicas
      - alert: RedisCopiesRepeat
        expr: increase(redis_replica_resyncs_full[20m]) > 4
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: Replicas copied everything from {{ $labels.instance }} {{ $value | humanize }} times in 20 minutes.
          limit: above 4
          cause: replication/resync-loop
          next: rediscue diagnose, or rediscue explain replication/resync-loop
      - alert: RedisClusterBroken
        expr: redis_cluster_state < 1
        for: 30s
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: Some keys of the cluster have no server, according to {{ $labels.instance }}.
          cause: cluster/slots-uncovered
          next: rediscue diagnose, or rediscue explain cluster/slots-uncovered
      - alert: RedisShardWithoutReplica
        expr: |-
          redis_connected_slaves < 1
          and on (group, host, instance) (redis_instance_info{role="master"} > 0)
          and on (group, host, instance) (redis_cluster_enabled > 0)
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: No replica is connected to {{ $labels.instance }}. If that server stops, its keys can't be used.
          cause: cluster/no-replica
          next: rediscue diagnose, or rediscue explain cluster/no-replica
  - name: redis-sentinel
    interval: 5s
    rules:
      - alert: RedisSentinelSeesPrimaryDown
        expr: sum by (group, host, instance, master_name) (redis_sentinel_master_status) < 1
        for: 1m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: The primary has been down for a minute, and no replica has taken over, according to {{ $labels.instance }}.
          cause: sentinel/primary-down
          next: rediscue diagnose, or rediscue explain sentinel/primary-down
      - alert: RedisSentinelNoQuorum
        expr: sum by (group, host, instance, master_name) (redis_sentinel_master_ckquorum_status) < 1
        for: 1m
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} can't reach enough Sentinels: if the primary dies now, nothing replaces it."
          cause: sentinel/quorum-unreachable
          next: rediscue diagnose, or rediscue explain sentinel/quorum-unreachable
      - alert: RedisSentinelNoCandidate
        expr: sum by (group, host, instance, master_name) (redis_sentinel_master_ok_slaves) < 1
        for: 1m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: No replica could take over, according to {{ $labels.instance }}.
          cause: sentinel/no-replica-to-promote
          next: rediscue diagnose, or rediscue explain sentinel/no-replica-to-promote
      - alert: RedisSentinelTilt
        expr: redis_sentinel_tilt > 0
        for: 1m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} paused failovers (TILT): the clock jumped, or the machine stood still."
          cause: sentinel/tilt
          next: rediscue diagnose, or rediscue explain sentinel/tilt
  - name: redis-memory
    interval: 5s
    rules:
      - alert: RedisMemoryNearLimit
        expr: |-
          ((redis_memory_used_bytes - redis_mem_not_counted_for_eviction_bytes) or redis_memory_used_bytes) / (redis_memory_max_bytes > 0) > 0.8
          unless on (group, host, instance) redis_instance_info{maxmemory_policy=~"(allkeys|volatile)-.+"} > 0
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: The memory of {{ $labels.instance }} is {{ $value | humanizePercentage }} full. At 100 %, writes fail.
          limit: above 80 %
          cause: memory/near-limit
          next: rediscue diagnose, or rediscue explain memory/near-limit
      - alert: RedisMemoryNearLimit
        expr: |-
          ((redis_memory_used_bytes - redis_mem_not_counted_for_eviction_bytes) or redis_memory_used_bytes) / (redis_memory_max_bytes > 0) > 0.85
          unless on (group, host, instance) redis_instance_info{maxmemory_policy=~"(allkeys|volatile)-.+"} > 0
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: The memory of {{ $labels.instance }} is {{ $value | humanizePercentage }} full. At 100 %, writes fail.
          limit: above 85 %
          cause: memory/near-limit
          next: rediscue diagnose, or rediscue explain memory/near-limit
      - alert: RedisMemoryFull
        expr: |-
          (redis_memory_used_bytes - redis_mem_not_counted_for_eviction_bytes) / (redis_memory_max_bytes > 0) > 1
          and on (group, host, instance) (redis_instance_info{role="master", maxmemory_policy="noeviction"} > 0)
        for: 10s
        labels:
          severity: critical
          wake: page
        annotations:
          summary: "The memory of {{ $labels.instance }} is full: writes fail."
          limit: above 100 %
          cause: memory/full-noeviction
          next: rediscue diagnose, or rediscue explain memory/full-noeviction
      - alert: RedisWritesRefused
        expr: |-
          sum by (group, host, instance) (increase(redis_errors_total{err="OOM"}[1m])) > 2
          and on (group, host, instance) (sum by (group, host, instance) (increase(redis_errors_total{err="OOM"}[15s])) > 0)
        for: 20s
        labels:
          severity: critical
          wake: page
        annotations:
          summary: "{{ $labels.instance }} refused {{ $value | humanize }} writes in a minute: the memory is full."
          limit: above 2
          cause: memory/full-noeviction
          next: rediscue diagnose, or rediscue explain memory/full-noeviction
      - alert: RedisMemoryFullSoon
        expr: |-
          ((redis_memory_max_bytes > 0) - redis_memory_used_bytes) / (deriv(redis_memory_used_bytes[6h]) > 0) < 259200
          and on (group, host, instance) (((redis_memory_used_bytes - redis_mem_not_counted_for_eviction_bytes) or redis_memory_used_bytes) / (redis_memory_max_bytes > 0) > 0.5)
          unless on (group, host, instance) redis_instance_info{maxmemory_policy=~"(allkeys|volatile)-.+"} > 0
        for: 1h
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: The memory of {{ $labels.instance }} will be full in {{ $value | humanizeDuration }}.
          limit: below 3 d
          cause: memory/near-limit
          next: rediscue diagnose, or rediscue explain memory/near-limit
      - alert: RedisEvictions
        expr: |-
          rate(redis_evicted_keys_total[5m]) > 100
          and on (group, host, instance) (rate(redis_keyspace_misses_total[5m]) / ((rate(redis_keyspace_hits_total[5m]) + rate(redis_keyspace_misses_total[5m])) > 0) > 0.1)
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "The data of {{ $labels.instance }} doesn't fit: {{ $value | humanize }} keys a second are evicted, and many are read again."
          limit: above 100
          cause: memory/eviction-churn
          next: rediscue diagnose, or rediscue explain memory/eviction-churn
      - alert: RedisHitRateLow
        expr: |-
          rate(redis_keyspace_hits_total[5m]) / ((rate(redis_keyspace_hits_total[5m]) + rate(redis_keyspace_misses_total[5m])) > 0) < 0.9
          and on (group, host, instance) ((rate(redis_keyspace_hits_total[5m]) + rate(redis_keyspace_misses_total[5m])) > 10)
        for: 15m
        labels:
          severity: warning
          wake: log
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the reads from {{ $labels.instance }} find their key.
          limit: below 90 %
          cause: memory/eviction-churn
          next: rediscue diagnose, or rediscue explain memory/eviction-churn
      - alert: RedisHitRateLow
        expr: |-
          rate(redis_keyspace_hits_total[5m]) / ((rate(redis_keyspace_hits_total[5m]) + rate(redis_keyspace_misses_total[5m])) > 0) < 0.8
          and on (group, host, instance) ((rate(redis_keyspace_hits_total[5m]) + rate(redis_keyspace_misses_total[5m])) > 10)
        for: 15m
        labels:
          severity: critical
          wake: log
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the reads from {{ $labels.instance }} find their key.
          limit: below 80 %
          cause: memory/eviction-churn
          next: rediscue diagnose, or rediscue explain memory/eviction-churn
      - alert: RedisMemoryFragmented
        expr: |-
          redis_memory_used_rss_bytes / (redis_memory_used_bytes > 0) > 1.5
          and on (group, host, instance) ((redis_memory_used_rss_bytes - redis_memory_used_bytes) > 104857600)
        for: 1h
        labels:
          severity: warning
          wake: log
        annotations:
          summary: "The memory of {{ $labels.instance }} is fragmented: it takes {{ $value | humanize }} times what the data needs."
          limit: above 1.5
          cause: memory/fragmentation
          next: rediscue diagnose, or rediscue explain memory/fragmentation
  - name: redis-clients
    interval: 5s
    rules:
      - alert: RedisClientsNearLimit
        expr: redis_connected_clients / (redis_max_clients > 0) > 0.8
        for: 5m
        keep_firing_for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $value | humanizePercentage }} of the connections that {{ $labels.instance }} allows are in use. At 100 %, new ones are refused."
          limit: above 80 %
          cause: network/connection-limit
          next: rediscue diagnose, or rediscue explain network/connection-limit
      - alert: RedisClientsNearLimit
        expr: redis_connected_clients / (redis_max_clients > 0) > 0.9
        for: 2m
        keep_firing_for: 5m
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: "{{ $value | humanizePercentage }} of the connections that {{ $labels.instance }} allows are in use. At 100 %, new ones are refused."
          limit: above 90 %
          cause: network/connection-limit
          next: rediscue diagnose, or rediscue explain network/connection-limit
      - alert: RedisConnectionsRefused
        expr: increase(redis_rejected_connections_total[5m]) > 0
        for: 10s
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} refuses new connections, {{ $value | humanize }} in five minutes: the limit of clients is reached, or protected mode is on."
          limit: above 0
          cause: network/connection-limit
          next: rediscue diagnose, or rediscue explain network/connection-limit
      - alert: RedisErrors
        expr: |-
          rate(redis_total_error_replies[5m]) / ((rate(redis_total_error_replies[5m]) + rate(redis_commands_processed_total[5m])) > 0) > 0.001
          and on (group, host, instance) (rate(redis_commands_processed_total[5m]) > 10)
          and on (group, host, instance) (redis_instance_info{role=~"master|slave"} > 0)
          and on (group, host, instance) (rate(redis_total_error_replies[1m]) / ((rate(redis_total_error_replies[1m]) + rate(redis_commands_processed_total[1m])) > 0) > 0.001)
        for: 5m
        labels:
          severity: warning
          wake: log
        annotations:
          summary: At least {{ $value | humanizePercentage }} of the commands to {{ $labels.instance }} fail.
          limit: above 0.1 %
          cause: app/endpoint-failing
          next: rediscue diagnose, or rediscue explain app/endpoint-failing
      - alert: RedisErrors
        expr: |-
          rate(redis_total_error_replies[5m]) / ((rate(redis_total_error_replies[5m]) + rate(redis_commands_processed_total[5m])) > 0) > 0.01
          and on (group, host, instance) (rate(redis_commands_processed_total[5m]) > 10)
          and on (group, host, instance) (redis_instance_info{role=~"master|slave"} > 0)
          and on (group, host, instance) (rate(redis_total_error_replies[1m]) / ((rate(redis_total_error_replies[1m]) + rate(redis_commands_processed_total[1m])) > 0) > 0.001)
        for: 5m
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: At least {{ $value | humanizePercentage }} of the commands to {{ $labels.instance }} fail.
          limit: above 1 %
          cause: app/endpoint-failing
          next: rediscue diagnose, or rediscue explain app/endpoint-failing
      - alert: RedisLoginsRefused
        expr: sum by (group, host, instance) (increase(redis_errors_total{err="WRONGPASS"}[10m])) > 4
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} refused {{ $value | humanize }} logins in ten minutes."
          limit: above 4
          cause: security/denied-attempts
          next: rediscue diagnose, or rediscue explain security/denied-attempts
      - alert: RedisCommandsRefused
        expr: sum by (group, host, instance) (increase(redis_errors_total{err="NOPERM"}[10m])) > 4
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "{{ $labels.instance }} refused {{ $value | humanize }} commands that a user may not run in ten minutes."
          limit: above 4
          cause: security/denied-attempts
          next: rediscue diagnose, or rediscue explain security/denied-attempts
  - name: redis-latency
    interval: 5s
    rules:
      - alert: RedisSlow
        expr: |-
          avg_over_time(redis_exporter_last_scrape_ping_time_seconds[5m]) > 0.01
          and on (group, host, instance) (avg_over_time(redis_exporter_last_scrape_ping_time_seconds[1m]) > 0.005)
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: A PING to {{ $labels.instance }} takes {{ $value | humanizeDuration }} on average.
          limit: above 10 ms
          cause: latency/slow-command
          next: rediscue diagnose, or rediscue explain latency/slow-command
      - alert: RedisSlow
        expr: |-
          avg_over_time(redis_exporter_last_scrape_ping_time_seconds[5m]) > 0.05
          and on (group, host, instance) (avg_over_time(redis_exporter_last_scrape_ping_time_seconds[1m]) > 0.005)
        for: 2m
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: A PING to {{ $labels.instance }} takes {{ $value | humanizeDuration }} on average.
          limit: above 50 ms
          cause: latency/slow-command
          next: rediscue diagnose, or rediscue explain latency/slow-command
      - alert: RedisSlowNowAndThen
        expr: quantile_over_time(0.99, redis_exporter_last_scrape_ping_time_seconds[30m]) > 0.005
        for: 10m
        labels:
          severity: warning
          wake: log
        annotations:
          summary: 1 in 100 PINGs to {{ $labels.instance }} takes {{ $value | humanizeDuration }} or longer.
          limit: above 5 ms
          cause: latency/slow-command
          next: rediscue diagnose, or rediscue explain latency/slow-command
      - alert: RedisProcessorFull
        expr: (rate(redis_cpu_user_main_thread_seconds_total[5m]) + rate(redis_cpu_sys_main_thread_seconds_total[5m])) > 0.85
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: "The thread that runs the commands of {{ $labels.instance }} is busy {{ $value | humanizePercentage }} of the time: clients wait."
          limit: above 85 %
          cause: latency/cpu-saturated
          next: rediscue diagnose, or rediscue explain latency/cpu-saturated
      - alert: RedisForkSlow
        expr: redis_latest_fork_seconds > 0.1
        labels:
          severity: warning
          wake: log
        annotations:
          summary: "{{ $labels.instance }} stood still for {{ $value | humanizeDuration }} at the start of the last save."
          limit: above 100 ms
          cause: latency/fork
          next: rediscue diagnose, or rediscue explain latency/fork
      - alert: RedisDiskSlow
        expr: increase(redis_aof_delayed_fsync[5m]) > 2
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: Writes to {{ $labels.instance }} waited {{ $value | humanize }} times for the disk in five minutes.
          limit: above 2
          cause: latency/disk-sync
          next: rediscue diagnose, or rediscue explain latency/disk-sync
  - name: redis-host
    interval: 15s
    rules:
      - alert: RedisHostMemoryLow
        expr: node_memory_MemAvailable_bytes / (node_memory_MemTotal_bytes > 0) < 0.1
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the memory of {{ $labels.host }} is free. The kernel kills a process when none is left.
          limit: below 10 %
          cause: memory/no-fork-headroom
          next: rediscue diagnose, or rediscue explain memory/no-fork-headroom
      - alert: RedisHostMemoryLow
        expr: node_memory_MemAvailable_bytes / (node_memory_MemTotal_bytes > 0) < 0.05
        for: 1m
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the memory of {{ $labels.host }} is free. The kernel kills a process when none is left.
          limit: below 5 %
          cause: memory/no-fork-headroom
          next: rediscue diagnose, or rediscue explain memory/no-fork-headroom
      - alert: RedisHostKilledProcess
        expr: increase(node_vmstat_oom_kill[10m]) > 0
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: The kernel of {{ $labels.host }} killed a process because memory ran out.
          limit: above 0
          cause: container/oom-killed
          next: rediscue diagnose, or rediscue explain container/oom-killed
      - alert: RedisDiskNearlyFull
        expr: sum by (host, mountpoint) (node_filesystem_avail_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"}) / (sum by (host, mountpoint) (node_filesystem_size_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"}) > 0) < 0.15
        for: 5m
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the disk with {{ $labels.mountpoint }} on {{ $labels.host }} is free. When it is full, Redis refuses writes.
          limit: below 15 %
          cause: persistence/disk-full
          next: rediscue diagnose, or rediscue explain persistence/disk-full
      - alert: RedisDiskNearlyFull
        expr: sum by (host, mountpoint) (node_filesystem_avail_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"}) / (sum by (host, mountpoint) (node_filesystem_size_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"}) > 0) < 0.05
        for: 1m
        labels:
          severity: critical
          wake: ticket
        annotations:
          summary: Only {{ $value | humanizePercentage }} of the disk with {{ $labels.mountpoint }} on {{ $labels.host }} is free. When it is full, Redis refuses writes.
          limit: below 5 %
          cause: persistence/disk-full
          next: rediscue diagnose, or rediscue explain persistence/disk-full
      - alert: RedisDiskFullSoon
        expr: |-
          sum by (host, mountpoint) (node_filesystem_avail_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"} / -(deriv(node_filesystem_avail_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"}[6h]) < 0)) < 86400
          and on (host, mountpoint) (sum by (host, mountpoint) (node_filesystem_avail_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"}) / (sum by (host, mountpoint) (node_filesystem_size_bytes{fstype=~"btrfs|ext[234]|f2fs|xfs|zfs|"}) > 0) < 0.5)
        for: 1h
        labels:
          severity: warning
          wake: ticket
        annotations:
          summary: The disk with {{ $labels.mountpoint }} on {{ $labels.host }} will be full in {{ $value | humanizeDuration }}.
          limit: below 1 d
          cause: persistence/disk-full
          next: rediscue diagnose, or rediscue explain persistence/disk-full
