service:
  flush: 1
  log_level: warn
parsers:
  - name: docker-json
    format: json
    time_key: time
    time_format: "%Y-%m-%dT%H:%M:%S.%L"
    time_keep: "off"
pipeline:
  inputs:
    - name: tail
      path: /containers/*/*-json.log
      parser: docker-json
      db: /state/positions.db
      read_from_head: "on"
      refresh_interval: "5"
      skip_long_lines: "on"
  outputs:
    - name: loki
      match: "*"
      host: loki
      port: 3100
      labels: job=containers, container=$attrs['com.docker.compose.service']
      remove_keys: attrs,stream
      drop_single_key: raw
      retry_limit: no_limits
