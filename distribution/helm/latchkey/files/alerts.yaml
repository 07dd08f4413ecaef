# Prometheus alerting rules. List this file under rule_files. Every server reports all locks, so lock rules use max().
# bin/release points each runbook_url at the project URL and version. In a clone, read docs/run/runbook.md.
groups:
  - name: latchkey
    rules:
      - alert: LatchkeyDown
        # A target that is down is recognized as Latchkey by its last metrics, and later by this alert itself.
        expr: |
          up == 0 and on (job, instance)
            (last_over_time(latchkey_serving[1d]) or last_over_time(ALERTS{alertname="LatchkeyDown"}[1d]))
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydown
          summary: "{{ $labels.instance }} is down"
          description: >-
            Prometheus cannot scrape this server. Check that it is running, and check its log. The cluster stays
            available while it has a quorum.
      - alert: LatchkeyMemberMissing
        # A Pending pod is not a target, so only the other servers can report it. The average also detects a crash loop.
        expr: |
          min by (job, member) (
            avg_over_time(latchkey_member_connected[3m]) and on (job, instance) latchkey_serving == 1
          ) < 0.5
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeymembermissing
          summary: Server {{ $labels.member }} is disconnected from other servers
          description: >-
            Fault tolerance is reduced. Check that its process or pod is running, and that its peer port is reachable.
      - alert: LatchkeyMetricsAbsent
        # Fires for a day for a job that has disappeared, and indefinitely if no job has these metrics.
        expr: |
          (group by (job) (last_over_time(latchkey_serving[1d])) unless on (job) latchkey_serving)
            or on () absent(latchkey_serving)
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeymetricsabsent
          summary: No server of the cluster reports metrics
          description: >-
            All servers are down, or Prometheus cannot discover or scrape them. Check the servers, and then
            Prometheus's targets and access token.
      - alert: LatchkeyNoLeader
        expr: latchkey_server_has_leader == 0 unless on (job, instance) latchkey_disk_hangs == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynoleader
          summary: "{{ $labels.instance }} has no leader"
          description: >-
            Writes and lock requests are blocked until a quorum of servers is connected. Check which servers are down.
      - alert: LatchkeyQuorumLost
        expr: max by (job) (latchkey_quorum_lost) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyquorumlost
          summary: Too many servers have lost their data to elect a leader
          description: >-
            The cluster does not recover automatically. Do not delete any volume. The server logs show which server
            still has the data.
      - alert: LatchkeyDataConflict
        expr: latchkey_data_conflict == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydataconflict
          summary: "The data of {{ $labels.instance }} conflicts with that of another server"
          description: A data directory was restored, replaced or rolled back. Do not delete any volume before you have read /readyz?verbose.
      - alert: LatchkeyNotServing
        expr: latchkey_serving == 0 unless on (job, instance) latchkey_disk_hangs == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynotserving
          summary: "{{ $labels.instance }} is not serving clients"
          description: See /readyz?verbose on its HTTP port for the reason.
      - alert: LatchkeyLeaderChanges
        # The changes of one rolling restart leave the window before the alert fires.
        expr: increase(latchkey_server_leader_changes_seen_total[15m]) >= 4
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyleaderchanges
          summary: "{{ $labels.instance }} has seen {{ $value | printf \"%.0f\" }} leader changes in 15 minutes"
          description: Check for slow disks, CPU saturation and an unstable network.
      - alert: LatchkeySlowDisk
        expr: histogram_quantile(0.99, rate(latchkey_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyslowdisk
          summary: Journal fsync latency is {{ $value | humanizeDuration }} on {{ $labels.instance }}
          description: Every write waits for an fsync. Move the journal to a dedicated disk (data.logDir).
      - alert: LatchkeyDiskHangs
        expr: latchkey_disk_hangs == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydiskhangs
          summary: A journal write has stalled on {{ $labels.instance }}
          description: >-
            Writes continue as long as a quorum of servers has working disks. Check the volumes of data.dir and
            data.logDir.
      - alert: LatchkeyBehind
        expr: latchkey_behind_seconds > 30 unless on (job, instance) latchkey_disk_hangs == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeybehind
          summary: "{{ $labels.instance }} has lagged behind the leader for {{ $value | humanizeDuration }}"
          description: Fault tolerance is reduced until the server catches up. Check its disk, network and CPU.
      - alert: LatchkeyWriteOutcomeUnknown
        expr: rate(latchkey_server_proposals_failed_total[15m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeywriteoutcomeunknown
          summary: Writes on {{ $labels.instance }} have an unknown outcome after leader changes
          description: >-
            No acknowledged write is lost, but clients received no result for these writes. Investigate the leader
            changes.
      - alert: LatchkeyDiskFillingUp
        expr: latchkey_disk_usage_ratio > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydiskfillingup
          summary: Disk usage is {{ $value | humanizePercentage }} on {{ $labels.instance }}
          description: Enlarge the volume or delete other files before free space drops below data.freeBytesMin.
      - alert: LatchkeyDiskNearlyFull
        expr: latchkey_read_only == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydisknearlyfull
          summary: "{{ $labels.instance }} has a nearly full disk"
          description: Free disk space. The server rejects writes unless another voter has space, and exits when its disk is full.
      - alert: LatchkeyCorruptData
        # fires for a day after a repair, and until quarantined data is deleted
        expr: |
          latchkey_data_quarantined == 1
            or (latchkey_repaired_transactions_total > 0 and on (job, instance) process_uptime_seconds < 86400)
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeycorruptdata
          summary: "{{ $labels.instance }} recovered lost or corrupt data from other servers"
          description: No data was lost, but the disk may be failing. See the server log and /readyz?verbose.
      - alert: LatchkeyAuditFile
        expr: latchkey_audit_file_failing == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyauditfile
          summary: "{{ $labels.instance }} cannot write its audit log file"
          description: >-
            Missing records are written later if the servers still retain them. See /readyz?verbose for the file and
            the error.
      - alert: LatchkeyAuditSyslog
        expr: latchkey_audit_syslog_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyauditsyslog
          summary: "{{ $labels.instance }} cannot send its audit log to syslog"
          description: >-
            Missing records are sent later if the servers still retain them. See /readyz?verbose for the error.
      - alert: LatchkeyWebhookFailing
        expr: max by (job, webhook) (latchkey_webhook_failing) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeywebhookfailing
          summary: "Webhook {{ $labels.webhook }} cannot deliver events"
          description: "Each event is retried for about one hour. Run 'latchkey webhooks list' for the error."
      - alert: LatchkeyWebhookEventsLost
        expr: max by (job, webhook) (increase(latchkey_webhook_lost_events_total[1h])) > 0
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeywebhookeventslost
          summary: "Webhook {{ $labels.webhook }} lost events in the last hour"
          description: "Its queue was full or all attempts failed. Run 'latchkey releases NS' to see what changed."
      - alert: LatchkeyNoBackup
        # Adjust the two days to your backup schedule. Without any backup the timestamp is 0, and the
        # cluster must be two days old. Uptime alone would not show that, because restarts reset it.
        expr: |
          time() - max by (job) (latchkey_last_backup_timestamp_seconds) > 2 * 86400
            and on (job) (
              latchkey_last_backup_timestamp_seconds > 0
              or last_over_time(latchkey_serving[1d] offset 2d)
              or (process_uptime_seconds > 2 * 86400 and on (job, instance) latchkey_serving)
            )
        for: 1h
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynobackup
          summary: No backup has been taken for two days
          description: Check the job that runs 'latchkey backup'.
      - alert: LatchkeyClientsRejected
        expr: increase(latchkey_client_rejections_total[5m]) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyclientsrejected
          summary: "{{ $labels.instance }} has rejected clients {{ $value | printf \"%.0f\" }} times in 5 minutes"
          description: >-
            The server log shows which limit was reached. Raise it, or look for a client that leaks connections.
      - alert: LatchkeyTokenRejected
        expr: |
          sum by (job) (
            increase(latchkey_token_expired_rejections_total[5m]) + increase(latchkey_token_secret_rejections_total[5m])
          ) > 2
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeytokenrejected
          summary: Clients keep authenticating with an expired or replaced access token
          description: >-
            These clients cannot acquire locks or receive configuration. The server log shows the token and their
            addresses.
      - alert: LatchkeyPermissionDenied
        expr: sum by (job) (increase(latchkey_permission_denials_total[5m])) > 2
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeypermissiondenied
          summary: Clients keep sending requests for which they lack a permission
          description: >-
            Run 'latchkey audit' to see the denied writes and lock requests, and recent changes to roles.
      - alert: LatchkeyConfigurationWithheld
        expr: sum by (job) (latchkey_subscriptions_withheld) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyconfigurationwithheld
          summary: "{{ $value }} subscriptions receive no configuration"
          description: >-
            The instances lack a read permission, or the cluster has lost their keys. They keep their last values and
            log the cause.
      - alert: LatchkeyMemory
        # all servers have the same data, and the smallest heap sets the limit
        expr: |
          max by (job) (latchkey_memory_data_bytes / latchkey_memory_data_max_bytes) > 0.7
            unless on (job) latchkey_memory_full == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeymemory
          summary: Data uses {{ $value | humanizePercentage }} of the data limit
          description: Increase the heap (-Xmx) or free memory ('latchkey memory') before writes are rejected.
      - alert: LatchkeyMemoryFull
        expr: max by (job) (latchkey_memory_full) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeymemoryfull
          summary: The data limit is reached, and applications can add little more data
          description: Free memory ('latchkey memory'), or increase the heap (-Xmx) with a rolling restart.
      - alert: LatchkeyFileDescriptors
        expr: process_files_open_files / process_files_max_files > 0.7 and on (job, instance) latchkey_serving
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyfiledescriptors
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: >-
            The server rejects connections before it runs out. Raise LimitNOFILE in the systemd unit, or look for a
            client that leaks connections.
      - alert: LatchkeyNamespaceMemory
        expr: max by (job, namespace, config_namespace) (latchkey_namespace_memory_ratio) > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynamespacememory
          summary: >-
            Namespace {{ or $labels.config_namespace $labels.namespace }} uses {{ $value | humanizePercentage }} of
            its memory limit
          description: At 100 percent, writes that add data to it are rejected. See /readyz?verbose for remedies.
      - alert: LatchkeyClocksDiffer
        expr: latchkey_clock_difference_seconds > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyclocksdiffer
          summary: Clock skew between {{ $labels.instance }} and another server is {{ $value | humanizeDuration }}
          description: >-
            See /readyz?verbose for the other server, and synchronize the clocks. Timestamps and expiry use the
            leader's clock.
      - alert: LatchkeyDeadlock
        expr: max by (job) (latchkey_lock_certain_deadlocks) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydeadlock
          summary: "{{ $value }} deadlocks block client threads"
          description: "Run 'latchkey locks --deadlocks' to list the holders and waiters."
      - alert: LatchkeyPossibleDeadlock
        expr: max by (job) (latchkey_lock_possible_deadlock_age_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeypossibledeadlock
          summary: "A possible deadlock has lasted more than 5 minutes"
          description: "Sessions wait for each other's locks, but their other threads may still be working. Run 'latchkey locks --deadlocks'."
      - alert: LatchkeyLockHoldersExpiring
        expr: max by (job) (rate(latchkey_lock_holds_ended_total{how="session_expired"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeylockholdersexpiring
          summary: Lock holders are crashing or stalling
          description: >-
            Sessions are expiring while they hold locks. Check the clients' hosts, garbage collection pauses and
            network.
      - alert: LatchkeyRolloutNeedsAttention
        expr: max by (job) (latchkey_rollouts_attention) > 0
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyrolloutneedsattention
          summary: "{{ $value }} rollouts were rolled back, paused or cancelled automatically"
          description: "Run 'latchkey status' to list them, and 'latchkey rollout status' for the reason."
      - alert: LatchkeyCertificateExpires
        expr: latchkey_certificate_expiry_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeycertificateexpires
          summary: >-
            The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }} ({{ $labels.port
            }}.tlsCertificate)
          description: >-
            Replace the certificate file; the server reloads it automatically. Servers cannot connect to each other
            with an expired peer certificate.
      - alert: LatchkeyTokenExpires
        expr: >-
          min by (job, namespace, token, secret) (latchkey_token_expiry_seconds and latchkey_token_expiring == 1)
          - time()
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeytokenexpires
          summary: >-
            The {{ $labels.secret }} secret of access token {{ $labels.token }} expires in {{ $value |
            humanizeDuration }}
          description: >-
            Instances that still use it will lose their locks and stop receiving configuration. Run 'latchkey status'
            for the next step.
