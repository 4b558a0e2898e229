# Written by `rediscue render`. Who is woken is set in rediscue.yaml: stack.deploy.alerts.

global:
  resolve_timeout: 1m
templates: [message.tmpl]
route:
  receiver: log
  group_by: [group, host]
  routes:
    - matchers:
        - wake="page"
      receiver: page
      group_wait: 5s
      group_interval: 30s
      repeat_interval: 1h
    - matchers:
        - wake="ticket"
      receiver: ticket
      group_wait: 30s
      group_interval: 5m
      repeat_interval: 1d
inhibit_rules:
  - source_matchers:
      - alertname="RedisHostDown"
    target_matchers:
      - alertname!="RedisHostDown"
    equal: [host]
  - source_matchers:
      - alertname="RedisUnavailable"
    target_matchers:
      - alertname!="RedisUnavailable"
    equal: [group]
  - source_matchers:
      - alertname="RedisBudgetBurnsFast"
    target_matchers:
      - alertname="RedisBudgetBurnsSlowly"
    equal: [group]
  - source_matchers:
      - alertname="RedisBudgetBurns"
    target_matchers:
      - alertname="RedisBudgetBurnsSlowly"
    equal: [group]
  - source_matchers:
      - alertname="RedisNoReplica"
    target_matchers:
      - alertname="RedisServerDown"
    equal: [group]
  - source_matchers:
      - alertname="RedisMemoryFull"
    target_matchers:
      - alertname="RedisMemoryNearLimit"
    equal: [group, host, instance]
  - source_matchers:
      - alertname="RedisWritesRefused"
    target_matchers:
      - alertname="RedisMemoryNearLimit"
    equal: [group, host, instance]
  - source_matchers:
      - alertname="RedisSlow"
    target_matchers:
      - alertname="RedisStalls"
    equal: [group, host, instance]
  - source_matchers:
      - severity="critical"
    target_matchers:
      - severity="warning"
    equal: [alertname, group, host, instance, mountpoint]
receivers:
  - name: page
    slack_configs:
      - api_url_file: /run/secrets/alerts-page
        send_resolved: true
        title: '{{ template "rediscue.title" . }}'
        text: '{{ template "rediscue.text" . }}'
  - name: ticket
    slack_configs:
      - api_url_file: /run/secrets/alerts-ticket
        send_resolved: true
        title: '{{ template "rediscue.title" . }}'
        text: '{{ template "rediscue.text" . }}'
  - name: log
