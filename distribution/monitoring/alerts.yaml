# Alerts for Prometheus: name this file under rule_files. Every server sees all locks, so rules about locks take the maximum.
groups:
  - name: latchkey
    rules:
      - alert: LatchkeyDown
        # What has no figures any more is known as ours by its last ones, and later by this alert itself.
        expr: |
          up == 0 and on (job, instance)
            (last_over_time(latchkey_serving[1d]) or last_over_time(ALERTS{alertname="LatchkeyDown"}[1d]))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus"
          description: See whether the server runs, and why it ended. The cluster serves while a majority is connected.
      - alert: LatchkeyNoLeader
        expr: latchkey_server_has_leader == 0 unless on (job, instance) latchkey_disk_hangs == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader"
          description: Writes and locks wait until a majority of the servers is connected. See which are down.
      - alert: LatchkeyNotServing
        expr: latchkey_serving == 0 unless on (job, instance) latchkey_disk_hangs == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not serve clients"
          description: "/readyz?verbose on its HTTP port says why."
      - alert: LatchkeyLeaderChanges
        expr: increase(latchkey_server_leader_changes_seen_total[15m]) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has seen {{ $value | printf "%.0f" }} leaders in 15 minutes'
          description: Look for a slow disk, a full processor or a network that breaks.
      - alert: LatchkeySlowDisk
        expr: histogram_quantile(0.99, rate(latchkey_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "syncs of the journal take {{ $value | humanizeDuration }} on {{ $labels.instance }}"
          description: Every write waits for them. Put the journal on a disk of its own (data.logDir).
      - alert: LatchkeyDiskHangs
        expr: latchkey_disk_hangs == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "the disk of {{ $labels.instance }} hangs: a write does not end"
          description: Clients can write as long as the disks of a majority work. See the volume of data.dir and data.logDir.
      - alert: LatchkeyBehind
        expr: latchkey_behind_seconds > 30 unless on (job, instance) latchkey_disk_hangs == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has been behind its leader for {{ $value | humanizeDuration }}"
          description: The cluster can't do without another server meanwhile. Look for a slow disk, network or processor there.
      - alert: LatchkeyWritesLost
        expr: rate(latchkey_server_proposals_failed_total[15m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "clients of {{ $labels.instance }} lose writes with their leader"
          description: They don't know what became of them. See why leaders change.
      - alert: LatchkeyDiskNearlyFull
        expr: latchkey_read_only == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the disk of {{ $labels.instance }} is nearly full: it takes no writes"
          description: Make room. Writes are taken again by themselves.
      - alert: LatchkeyDamagedData
        # a repair counts for a day, data that was set aside until it is deleted
        expr: |
          latchkey_data_set_aside == 1
            or (latchkey_repaired_transactions_total > 0 and on (job, instance) process_uptime_seconds < 86400)
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} has lost or damaged data, which other servers have given back"
          description: Nothing is lost, but look at that disk. The log and /readyz?verbose tell more.
      - alert: LatchkeyAuditFile
        expr: latchkey_audit_file_failing == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't write its audit file"
          description: The file gets what it lacks later, as far as the servers still have it. /readyz?verbose names it and the reason.
      - alert: LatchkeyAuditSyslog
        expr: latchkey_audit_syslog_failing == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't send its audit trail"
          description: The collector gets what it lacks later, as far as the servers still have it. /readyz?verbose tells why.
      - alert: LatchkeyNoBackup
        # Make the two days what you wish. Not for a cluster that is younger.
        expr: |
          time() - max by (job) (latchkey_last_backup_timestamp_seconds) > 2 * 86400
            and on (job) max by (job) (process_uptime_seconds and on (job, instance) latchkey_serving) > 2 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: nobody has taken a backup for two days
          description: See whether the job that calls 'latchkey backup' still runs.
      - alert: LatchkeyRefusals
        expr: increase(latchkey_client_refusals_total[5m]) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has refused clients {{ $value | printf "%.0f" }} times in 5 minutes'
          description: Its log names the limit that they met. Raise it, or see who connects so often.
      - alert: LatchkeyMemory
        # all servers have the same data, and the smallest heap counts
        expr: |
          max by (job) (latchkey_memory_data_bytes / latchkey_memory_data_max_bytes) > 0.7
            unless on (job) latchkey_memory_full == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the data take {{ $value | humanizePercentage }} of what the heap of a server can hold"
          description: Give the servers more memory (-Xmx), or delete data, before writes are refused.
      - alert: LatchkeyMemoryFull
        expr: max by (job) (latchkey_memory_full) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the heap of a server can hold no more data: writes that add some are refused"
          description: Delete data, or give the servers more memory (-Xmx), one after the other.
      - alert: LatchkeyFileDescriptors
        expr: process_files_open_files / process_files_max_files > 0.7 and on (job, instance) latchkey_serving
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its file descriptors in use"
          description: Before they run out, it refuses connections. Raise LimitNOFILE of the service, or see who connects so often.
      - alert: LatchkeyNamespaceMemory
        expr: max by (job, namespace, config_namespace) (latchkey_namespace_memory_ratio) > 0.7
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "namespace {{ or $labels.config_namespace $labels.namespace }} takes {{ $value | humanizePercentage }} of the memory that one may take"
          description: At 100 percent, writes that add data to it are refused. "/readyz?verbose" says what to do.
      - alert: LatchkeyClocksDiffer
        expr: latchkey_clock_difference_seconds > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the clocks of {{ $labels.instance }} and another server differ by {{ $value | humanizeDuration }}"
          description: "/readyz?verbose tells of which. The leader dates changes by its own: put the wrong one right."
      - alert: LatchkeyDeadlock
        expr: max by (job) (latchkey_lock_certain_deadlocks) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} deadlocks block client threads"
          description: "Run 'latchkey locks --deadlocks' to list the holders and waiters."
      - alert: LatchkeyPossibleDeadlock
        expr: max by (job) (latchkey_lock_possible_deadlock_age_seconds) > 300
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A possible deadlock has lasted more than 5 minutes"
          description: "Sessions wait for each other's locks, but their other threads may still be working. Run 'latchkey locks --deadlocks'."
      - alert: LatchkeyHoldersDie
        expr: max by (job) (rate(latchkey_lock_holds_ended_total{how="session_expired"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: holders of locks die or stall
          description: Their sessions expire while they hold locks. Look at the clients' machines and network.
      - alert: LatchkeyCertificateExpires
        expr: latchkey_certificate_expiry_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "the certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }} ({{ $labels.port }}.tlsCertificate)"
          description: Put a new one in its place. The server reads it again by itself. When one for peers has ended, servers lose each other.
