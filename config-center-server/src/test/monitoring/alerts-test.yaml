# The alerts fire for failing servers, and only for those.
rule_files:
  - ../../../../distribution/monitoring/alerts.yaml
evaluation_interval: 1m
tests:
  - name: of two servers one ends after ten minutes, and a program that is none of ours never answers
    interval: 1m
    input_series:
      - {series: 'up{job="latchkey", instance="a"}', values: "1x60"}
      - {series: 'up{job="latchkey", instance="b"}', values: "1x10 0x50"}
      - {series: 'up{job="other", instance="c"}', values: "0x60"}
      - {series: 'latchkey_serving{job="latchkey", instance="a"}', values: "1x60"}
      - {series: 'latchkey_serving{job="latchkey", instance="b"}', values: "1x10 stale"}
    alert_rule_test:
      - {alertname: LatchkeyDown, eval_time: 10m}
      - alertname: LatchkeyDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, job: latchkey, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydown"
              summary: "b is down"
              description: "Prometheus cannot scrape this server. Check that it is running, and check its log. The cluster stays available while it has a quorum."
      - {alertname: LatchkeyNotServing, eval_time: 20m}

  - name: file descriptors run short, on one of our servers and in another program
    interval: 1m
    input_series:
      - {series: 'process_files_open_files{job="latchkey", instance="a"}', values: "500x10 900x30"}
      - {series: 'process_files_max_files{job="latchkey", instance="a"}', values: "1000x40"}
      - {series: 'latchkey_serving{job="latchkey", instance="a"}', values: "1x40"}
      - {series: 'process_files_open_files{job="other", instance="c"}', values: "900x40"}
      - {series: 'process_files_max_files{job="other", instance="c"}', values: "1000x40"}
    alert_rule_test:
      - {alertname: LatchkeyFileDescriptors, eval_time: 10m}
      - alertname: LatchkeyFileDescriptors
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyfiledescriptors"
              summary: "a uses 90% of its file descriptors"
              description: "The server rejects connections before it runs out. Raise LimitNOFILE in the systemd unit, or look for a client that leaks connections."

  - name: a clock is two hours off
    interval: 1m
    input_series:
      - {series: 'latchkey_clock_difference_seconds{instance="a"}', values: "1x10 7200x30"}
    alert_rule_test:
      - {alertname: LatchkeyClocksDiffer, eval_time: 10m}
      - alertname: LatchkeyClocksDiffer
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyclocksdiffer"
              summary: "Clock skew between a and another server is 2h 0m 0s"
              description: "See /readyz?verbose for the other server, and synchronize the clocks. Timestamps and expiry use the leader's clock."

  - name: a server is cut off from the others
    interval: 1m
    input_series:
      - {series: 'latchkey_server_has_leader{instance="a"}', values: "1x10 0x50"}
      - {series: 'latchkey_serving{instance="a"}', values: "1x10 0x50"}
    alert_rule_test:
      - {alertname: LatchkeyNoLeader, eval_time: 10m}
      - alertname: LatchkeyNoLeader
        eval_time: 13m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynoleader"
              summary: "a has no leader"
              description: "Writes and lock requests are blocked until a quorum of servers is connected. Check which servers are down."
      - {alertname: LatchkeyNotServing, eval_time: 13m}
      - alertname: LatchkeyNotServing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynotserving"
              summary: "a is not serving clients"
              description: "See /readyz?verbose on its HTTP port for the reason."

  - name: leaders change once on a, and all the time on b, where writes are lost with them
    interval: 1m
    input_series:
      - {series: 'latchkey_server_leader_changes_seen_total{instance="a"}', values: "1x10 2x50"}
      - {series: 'latchkey_server_leader_changes_seen_total{instance="b"}', values: "1+1x60"}
      - {series: 'latchkey_server_proposals_failed_total{instance="a"}', values: "0x10 3x50"}
      - {series: 'latchkey_server_proposals_failed_total{instance="b"}', values: "0+1x60"}
    alert_rule_test:
      - alertname: LatchkeyLeaderChanges
        eval_time: 50m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyleaderchanges"
              summary: "b has seen 15 leader changes in 15 minutes"
              description: "Check for slow disks, CPU saturation and an unstable network."
      - alertname: LatchkeyWriteOutcomeUnknown
        eval_time: 50m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeywriteoutcomeunknown"
              summary: "Writes on b have an unknown outcome after leader changes"
              description: "No acknowledged write is lost, but clients received no result for these writes. Investigate the leader changes."

  - name: syncs of the disk take 10 ms on a, and a second on b, which gets full too
    interval: 1m
    input_series:
      - {series: 'latchkey_disk_wal_fsync_duration_seconds_bucket{instance="a", le="0.01"}', values: "0+100x60"}
      - {series: 'latchkey_disk_wal_fsync_duration_seconds_bucket{instance="a", le="1"}', values: "0+100x60"}
      - {series: 'latchkey_disk_wal_fsync_duration_seconds_bucket{instance="a", le="+Inf"}', values: "0+100x60"}
      - {series: 'latchkey_disk_wal_fsync_duration_seconds_bucket{instance="b", le="0.01"}', values: "0x60"}
      - {series: 'latchkey_disk_wal_fsync_duration_seconds_bucket{instance="b", le="1"}', values: "0+100x60"}
      - {series: 'latchkey_disk_wal_fsync_duration_seconds_bucket{instance="b", le="+Inf"}', values: "0+100x60"}
      - {series: 'latchkey_read_only{instance="a"}', values: "0x60"}
      - {series: 'latchkey_read_only{instance="b"}', values: "1x60"}
    alert_rule_test:
      - alertname: LatchkeySlowDisk
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyslowdisk"
              summary: "Journal fsync latency is 990.1ms on b"
              description: "Every write waits for an fsync. Move the journal to a dedicated disk (data.logDir)."
      - alertname: LatchkeyDiskNearlyFull
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: critical, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydisknearlyfull"
              summary: "b has a nearly full disk"
              description: "Free disk space. The server rejects writes unless another voter has space, and exits when its disk is full."

  - name: the disk of b is filling up; a only writes a snapshot
    interval: 1m
    input_series:
      - {series: 'latchkey_disk_usage_ratio{instance="a"}', values: "0.7x27 0.9x3 0.7x28"}
      - {series: 'latchkey_disk_usage_ratio{instance="b"}', values: "0.7x20 0.85x39"}
    alert_rule_test:
      - alertname: LatchkeyDiskFillingUp
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydiskfillingup"
              summary: "Disk usage is 85% on b"
              description: "Enlarge the volume or delete other files before free space drops below data.freeBytesMin."

  - name: the disk of a hangs, and with it a has no leader; b is slow
    interval: 1m
    input_series:
      - {series: 'latchkey_disk_hangs{instance="a"}', values: "0x10 1x20 0x30"}
      - {series: 'latchkey_disk_hangs{instance="b"}', values: "0x60"}
      - {series: 'latchkey_behind_seconds{instance="a"}', values: "0x10 0+60x20 0x30"}
      - {series: 'latchkey_behind_seconds{instance="b"}', values: "0x10 90x50"}
      - {series: 'latchkey_server_has_leader{instance="a"}', values: "1x10 0x20 1x30"}
      - {series: 'latchkey_serving{instance="a"}', values: "1x10 0x20 1x30"}
    alert_rule_test:
      - {alertname: LatchkeyDiskHangs, eval_time: 10m}
      - alertname: LatchkeyDiskHangs
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydiskhangs"
              summary: "A journal write has stalled on a"
              description: "Writes continue as long as a quorum of servers has working disks. Check the volumes of data.dir and data.logDir."
      - {alertname: LatchkeyNoLeader, eval_time: 20m}
      - {alertname: LatchkeyNotServing, eval_time: 20m}
      - alertname: LatchkeyBehind
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeybehind"
              summary: "b has lagged behind the leader for 1m 30s"
              description: "Fault tolerance is reduced until the server catches up. Check its disk, network and CPU."
      - {alertname: LatchkeyDiskHangs, eval_time: 40m}

  - name: a failing webhook raises one alert for the cluster, and another when it loses an event
    interval: 1m
    input_series:
      - {series: 'latchkey_webhook_failing{job="latchkey", instance="a", webhook="ci"}', values: "1x60 0x140"}
      - {series: 'latchkey_webhook_failing{job="latchkey", instance="b", webhook="ci"}', values: "1x60 0x140"}
      - {series: 'latchkey_webhook_lost_events_total{job="latchkey", instance="a", webhook="ci"}', values: "0x60 1x140"}
    alert_rule_test:
      - {alertname: LatchkeyWebhookFailing, eval_time: 5m, exp_alerts: []}
      - alertname: LatchkeyWebhookFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey, webhook: ci}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeywebhookfailing"
              summary: "Webhook ci cannot deliver events"
              description: "Each event is retried for about one hour. Run 'latchkey webhooks list' for the error."
      - {alertname: LatchkeyWebhookEventsLost, eval_time: 30m, exp_alerts: []}
      - alertname: LatchkeyWebhookEventsLost
        eval_time: 70m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey, webhook: ci}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeywebhookeventslost"
              summary: "Webhook ci lost events in the last hour"
              description: "Its queue was full or all attempts failed. Run 'latchkey releases NS' to see what changed."
      - {alertname: LatchkeyWebhookEventsLost, eval_time: 3h, exp_alerts: []}

  - name: a rejects clients continuously, and b did once
    interval: 1m
    input_series:
      - {series: 'latchkey_client_rejections_total{instance="a"}', values: "0+60x60"}
      - {series: 'latchkey_client_rejections_total{instance="b"}', values: "0x5 5x55"}
    alert_rule_test:
      - alertname: LatchkeyClientsRejected
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyclientsrejected"
              summary: "a has rejected clients 300 times in 5 minutes"
              description: "The server log shows which limit was reached. Raise it, or look for a client that leaks connections."

  - name: data fill the heap, of which a has less than b, and then writes are refused everywhere
    interval: 1m
    input_series:
      - {series: 'latchkey_memory_data_bytes{instance="a"}', values: "1073741824x60"}
      - {series: 'latchkey_memory_data_bytes{instance="b"}', values: "1073741824x60"}
      - {series: 'latchkey_memory_data_max_bytes{instance="a"}', values: "1342177280x60"}
      - {series: 'latchkey_memory_data_max_bytes{instance="b"}', values: "1431655765x60"}
      - {series: 'latchkey_memory_full{instance="a"}', values: "0x30 1x30"}
      - {series: 'latchkey_memory_full{instance="b"}', values: "0x30 1x30"}
    alert_rule_test:
      - alertname: LatchkeyMemory
        eval_time: 20m
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeymemory"
              summary: "Data uses 80% of the data limit"
              description: "Increase the heap (-Xmx) or free memory ('latchkey memory') before writes are rejected."
      - {alertname: LatchkeyMemoryFull, eval_time: 20m}
      - {alertname: LatchkeyMemory, eval_time: 40m}
      - alertname: LatchkeyMemoryFull
        eval_time: 40m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeymemoryfull"
              summary: "The data limit is reached, and applications can add little more data"
              description: "Free memory ('latchkey memory'), or increase the heap (-Xmx) with a rolling restart."

  - name: one namespace grows, another one does not
    interval: 1m
    input_series:
      - {series: 'latchkey_namespace_memory_ratio{job="latchkey", instance="a", namespace="kube", config_namespace="wild"}', values: "0.5x10 0.75x50"}
      - {series: 'latchkey_namespace_memory_ratio{job="latchkey", instance="b", namespace="kube", config_namespace="wild"}', values: "0.5x10 0.75x50"}
      - {series: 'latchkey_namespace_memory_ratio{job="latchkey", instance="a", namespace="kube", config_namespace="tame"}', values: "0.5x60"}
    alert_rule_test:
      - alertname: LatchkeyNamespaceMemory
        eval_time: 10m
        exp_alerts: []
      - alertname: LatchkeyNamespaceMemory
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey, namespace: kube, config_namespace: wild}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeynamespacememory"
              summary: "Namespace wild uses 75% of its memory limit"
              description: "At 100 percent, writes that add data to it are rejected. See /readyz?verbose for remedies."

  - name: clients wait for each other, and their sessions expire; every server counts all of them
    interval: 1m
    input_series:
      - {series: 'latchkey_lock_certain_deadlocks{job="latchkey", instance="a"}', values: "2x60"}
      - {series: 'latchkey_lock_certain_deadlocks{job="latchkey", instance="b"}', values: "2x60"}
      - {series: 'latchkey_lock_certain_deadlocks{job="test", instance="c"}', values: "0x60"}
      - {series: 'latchkey_lock_possible_deadlock_age_seconds{job="latchkey", instance="a"}', values: "0+60x60"}
      - {series: 'latchkey_lock_possible_deadlock_age_seconds{job="test", instance="c"}', values: "4x60"}
      - {series: 'latchkey_lock_holds_ended_total{job="latchkey", instance="a", how="session_expired"}', values: "0+1x60"}
      - {series: 'latchkey_lock_holds_ended_total{job="latchkey", instance="b", how="session_expired"}', values: "0+1x60"}
      - {series: 'latchkey_lock_holds_ended_total{job="test", instance="c", how="released"}', values: "0+1x60"}
    alert_rule_test:
      - alertname: LatchkeyDeadlock
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeydeadlock"
              summary: "2 deadlocks block client threads"
              description: "Run 'latchkey locks --deadlocks' to list the holders and waiters."
      - alertname: LatchkeyPossibleDeadlock
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeypossibledeadlock"
              summary: "A possible deadlock has lasted more than 5 minutes"
              description: "Sessions wait for each other's locks, but their other threads may still be working. Run 'latchkey locks --deadlocks'."
      - alertname: LatchkeyLockHoldersExpiring
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeylockholdersexpiring"
              summary: "Lock holders are crashing or stalling"
              description: "Sessions are expiring while they hold locks. Check the clients' hosts, garbage collection pauses and network."

  - name: a certificate has 30 days, another one two
    interval: 1m
    input_series:
      - {series: 'latchkey_certificate_expiry_seconds{instance="a",port="peers"}', values: "2592000x60"}
      - {series: 'latchkey_certificate_expiry_seconds{instance="b",port="peers"}', values: "174600x60"}
    alert_rule_test:
      - alertname: LatchkeyCertificateExpires
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, instance: b, port: peers}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeycertificateexpires"
              summary: "The certificate of b expires in 2d 0h 0m 0s (peers.tlsCertificate)"
              description: "Replace the certificate file; the server reloads it automatically. Servers cannot connect to each other with an expired peer certificate."

  - name: an expiring token raises one alert for the cluster, and a token that is rotated on schedule none
    interval: 1m
    input_series:
      - {series: 'latchkey_token_expiry_seconds{job="latchkey",instance="a",token="k3v9x2ab",secret="current"}', values: "174600x60"}
      - {series: 'latchkey_token_expiring{job="latchkey",instance="a",token="k3v9x2ab",secret="current"}', values: "1x60"}
      - {series: 'latchkey_token_expiry_seconds{job="latchkey",instance="b",token="k3v9x2ab",secret="current"}', values: "174600x60"}
      - {series: 'latchkey_token_expiring{job="latchkey",instance="b",token="k3v9x2ab",secret="current"}', values: "1x60"}
      - {series: 'latchkey_token_expiry_seconds{job="latchkey",instance="a",token="renewing",secret="current"}', values: "174600x60"}
      - {series: 'latchkey_token_expiring{job="latchkey",instance="a",token="renewing",secret="current"}', values: "0x60"}
    alert_rule_test:
      - alertname: LatchkeyTokenExpires
        eval_time: 30m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey, token: k3v9x2ab, secret: current}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeytokenexpires"
              summary: "The current secret of access token k3v9x2ab expires in 2d 0h 0m 0s"
              description: "Instances that still use it will lose their locks and stop receiving configuration. Run 'latchkey status' for the next step."

  - name: a rollback raises one alert for the cluster immediately, and for an hour
    interval: 1m
    input_series:
      - {series: 'latchkey_rollouts_attention{job="latchkey",instance="a"}', values: "0x9 1x59 0x10"}
      - {series: 'latchkey_rollouts_attention{job="latchkey",instance="b"}', values: "0x9 1x59 0x10"}
    alert_rule_test:
      - {alertname: LatchkeyRolloutNeedsAttention, eval_time: 9m, exp_alerts: []}
      - alertname: LatchkeyRolloutNeedsAttention
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: warning, job: latchkey}
            exp_annotations:
              runbook_url: "https://latchkey.invalid/blob/main/docs/run/runbook.md#latchkeyrolloutneedsattention"
              summary: "1 rollouts were rolled back, paused or cancelled automatically"
              description: "Run 'latchkey status' to list them, and 'latchkey rollout status' for the reason."
      - {alertname: LatchkeyRolloutNeedsAttention, eval_time: 71m, exp_alerts: []}

  - name: member 2 restarts, 3 is Pending, 4 is in a crash loop, and the server of job b is isolated
    interval: 1m
    input_series:
      - {series: 'latchkey_serving{job="a", instance="1"}', values: "1x30"}
      - {series: 'latchkey_member_connected{job="a", instance="1", member="2"}', values: "1x16 0x3 1x9"}
      - {series: 'latchkey_member_connected{job="a", instance="1", member="3"}', values: "1x10 0x19"}
      - {series: 'latchkey_member_connected{job="a", instance="1", member="4"}', values: "1x5 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0 1"}
      - {series: 'latchkey_serving{job="b", instance="1"}', values: "0x30"}
      - {series: 'latchkey_member_connected{job="b", instance="1", member="2"}', values: "0x30"}
    promql_expr_test:
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyMemberMissing", alertstate="firing"})
        eval_time: 21m
        exp_samples: [{labels: '{job="a", member="3"}', value: 1}, {labels: '{job="a", member="4"}', value: 1}]

  - name: no server is scraped at first, and later one of two clusters disappears
    interval: 1m
    input_series:
      - {series: 'latchkey_serving{job="a", instance="1"}', values: "_x10 1x40"}
      - {series: 'latchkey_serving{job="b", instance="1"}', values: "_x10 1x10 stale"}
    promql_expr_test:
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyMetricsAbsent", alertstate="firing"})
        eval_time: 8m
        exp_samples: [{labels: '{}', value: 1}]
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyMetricsAbsent", alertstate="firing"})
        eval_time: 24m
        exp_samples: []
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyMetricsAbsent", alertstate="firing"})
        eval_time: 30m
        exp_samples: [{labels: '{job="b"}', value: 1}]

  - name: a rolling restart moves the leadership with every server
    interval: 1m
    input_series:
      - {series: 'latchkey_server_leader_changes_seen_total{job="a", instance="1"}', values: "1x10 2 1 2 3 4x40"}
    promql_expr_test:
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyLeaderChanges", alertstate="firing"})
        eval_time: 22m
        exp_samples: []

  - name: clients of a are locked out, and those of b only for a minute
    interval: 1m
    input_series:
      - {series: 'latchkey_token_expired_rejections_total{job="a", instance="1"}', values: "0x20"}
      - {series: 'latchkey_token_secret_rejections_total{job="a", instance="1"}', values: "0+2x20"}
      - {series: 'latchkey_permission_denials_total{job="a", instance="1"}', values: "0+2x20"}
      - {series: 'latchkey_subscriptions_withheld{job="a", instance="1"}', values: "3x20"}
      - {series: 'latchkey_token_expired_rejections_total{job="b", instance="1"}', values: "0x20"}
      - {series: 'latchkey_token_secret_rejections_total{job="b", instance="1"}', values: "0x10 50x9"}
      - {series: 'latchkey_permission_denials_total{job="b", instance="1"}', values: "0x10 50x9"}
      - {series: 'latchkey_subscriptions_withheld{job="b", instance="1"}', values: "0x12 3 0x6"}
    promql_expr_test:
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyTokenRejected", alertstate="firing"})
        eval_time: 13m
        exp_samples: [{labels: '{job="a"}', value: 1}]
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyPermissionDenied", alertstate="firing"})
        eval_time: 13m
        exp_samples: [{labels: '{job="a"}', value: 1}]
      - expr: group by (job, member) (ALERTS{alertname="LatchkeyConfigurationWithheld", alertstate="firing"})
        eval_time: 13m
        exp_samples: [{labels: '{job="a"}', value: 1}]
