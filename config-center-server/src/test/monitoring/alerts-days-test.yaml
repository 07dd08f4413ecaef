# Scenarios that last for days. promtool evaluates every rule at every interval, so these use a longer one.
rule_files:
  - ../../../../distribution/monitoring/alerts.yaml
evaluation_interval: 10m
tests:
  - name: a server stays down for more than a day, and comes back
    interval: 1m
    input_series:
      - {series: 'up{job="latchkey", instance="a"}', values: "1x10 0x2000 1x60"}
      - {series: 'latchkey_serving{job="latchkey", instance="a"}', values: "1x10 _x2000 1x60"}
      - {series: 'up{job="other", instance="c"}', values: "1x10 0x2000"}
    alert_rule_test:
      - alertname: LatchkeyDown
        eval_time: 23h
        exp_alerts: &down
          - exp_labels: {severity: critical, job: latchkey, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydown"
              summary: "a is down"
              description: "Prometheus cannot scrape this server. Check that it is running, and check its log. The cluster stays available while it has a quorum."
      - {alertname: LatchkeyDown, eval_time: 25h, exp_alerts: *down}
      - {alertname: LatchkeyDown, eval_time: 33h, exp_alerts: *down}
      - {alertname: LatchkeyDown, eval_time: 2020m}

  - name: a has repaired its journal at its start, and b has set data aside and can't write its audit file
    interval: 1m
    input_series:
      - {series: 'latchkey_repaired_transactions_total{instance="a"}', values: "3x1600"}
      - {series: 'latchkey_repaired_transactions_total{instance="b"}', values: "0x1600"}
      - {series: 'process_uptime_seconds{instance="a"}', values: "0+60x1600"}
      - {series: 'process_uptime_seconds{instance="b"}', values: "0+60x1600"}
      - {series: 'latchkey_data_quarantined{instance="a"}', values: "0x1600"}
      - {series: 'latchkey_data_quarantined{instance="b"}', values: "1x1600"}
      - {series: 'latchkey_audit_file_failing{instance="b"}', values: "1x1600"}
      - {series: 'latchkey_audit_syslog_failing{instance="b"}', values: "1x1600"}
    alert_rule_test:
      - alertname: LatchkeyCorruptData
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeycorruptdata"
              summary: "a recovered lost or corrupt data from other servers"
              description: "No data was lost, but the disk may be failing. See the server log and /readyz?verbose."
          - &quarantined
            exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeycorruptdata"
              summary: "b recovered lost or corrupt data from other servers"
              description: "No data was lost, but the disk may be failing. See the server log and /readyz?verbose."
      - {alertname: LatchkeyCorruptData, eval_time: 25h, exp_alerts: [*quarantined]}
      - alertname: LatchkeyAuditFile
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyauditfile"
              summary: "b cannot write its audit log file"
              description: "Missing records are written later if the servers still retain them. See /readyz?verbose for the file and the error."
      - alertname: LatchkeyAuditSyslog
        eval_time: 1h
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyauditsyslog"
              summary: "b cannot send its audit log to syslog"
              description: "Missing records are sent later if the servers still retain them. See /readyz?verbose for the error."

  - name: the last backup is of the first hour, and every server knows it
    interval: 1m
    input_series:
      - {series: 'latchkey_last_backup_timestamp_seconds{job="latchkey", instance="a"}', values: "0x60 3600x3200"}
      - {series: 'latchkey_last_backup_timestamp_seconds{job="latchkey", instance="b"}', values: "0x60 3600x3200"}
      - {series: 'process_uptime_seconds{job="latchkey", instance="a"}', values: "0+60x3200"}
      - {series: 'process_uptime_seconds{job="latchkey", instance="b"}', values: "0+60x3200"}
      - {series: 'latchkey_serving{job="latchkey", instance="a"}', values: "1x3200"}
      - {series: 'latchkey_serving{job="latchkey", instance="b"}', values: "1x3200"}
    alert_rule_test:
      - {alertname: LatchkeyNoBackup, eval_time: 48h}
      - alertname: LatchkeyNoBackup
        eval_time: 51h
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynobackup"
              summary: "No backup has been taken for two days"
              description: "Check the job that runs 'latchkey backup'."

  - name: servers restart daily, the backups of a have stopped, b never had one, and c is a new cluster
    interval: 5m
    input_series:
      - {series: 'latchkey_last_backup_timestamp_seconds{job="a", instance="1"}', values: "3600x640"}
      - {series: 'latchkey_serving{job="a", instance="1"}', values: "1x640"}
      - {series: 'latchkey_last_backup_timestamp_seconds{job="b", instance="1"}', values: "0x640"}
      - {series: 'latchkey_serving{job="b", instance="1"}', values: "1x640"}
      - {series: 'latchkey_last_backup_timestamp_seconds{job="c", instance="1"}', values: "_x500 0x140"}
      - {series: 'latchkey_serving{job="c", instance="1"}', values: "_x500 1x140"}
      - {series: 'process_uptime_seconds{job="a", instance="1"}', values: "0+300x287 0+300x287 0+300x64"}
      - {series: 'process_uptime_seconds{job="b", instance="1"}', values: "0+300x287 0+300x287 0+300x64"}
    promql_expr_test:
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyNoBackup", alertstate="firing"})
        eval_time: 51h
        exp_samples: [{labels: '{job="a"}', value: 1}, {labels: '{job="b"}', value: 1}]
