# Alert rules for Prometheus, on the facts that `binnacle diagnose` reads. Name this file under `rule_files`.
# They assume one job for each cluster. The label `finding` is the code of the same problem in `binnacle diagnose`,
# which has the evidence and the remedy.
groups:
  - name: binnacle
    rules:
      # The other rules need a member that answers. This one also covers targets that a service discovery has dropped.
      # After a day, it goes on for as long as the job has targets.
      - alert: BinnacleIsDown
        expr: >-
          (group by (job) (max_over_time(binnacle_disk_hanging[1d]))
            or group by (job) (ALERTS{alertname="BinnacleIsDown"} and on (job) up))
          unless on (job) (binnacle_uptime_seconds or etcd_server_has_leader == 1)
        for: 30s
        labels: {severity: critical, finding: no-majority}
        annotations: {summary: 'No member of {{ $labels.job }} runs with its data, or Prometheus reaches none.'}
      - alert: BinnacleHasTooFewDisks
        expr: >-
          count by (job) (binnacle_disk_hanging == 1 unless on (job, instance) etcd_server_is_learner == 1)
          >= max by (job) (count by (job, instance) (binnacle_cluster_member{role="voter"})) / 2
        for: 30s
        labels: {severity: critical, finding: no-majority}
        annotations: {summary: 'So many disks of {{ $labels.job }} hang that no write is confirmed.'}
      - alert: BinnacleStoresAreSeparate
        expr: >-
          count by (job) (count_values by (job) ("start", process_start_time_seconds
            and on (job, instance) etcd_server_is_leader == 1 and on (job, instance) binnacle_uptime_seconds)) > 1
        for: 2m
        labels: {severity: critical, finding: separate-stores}
        annotations: {summary: '{{ $labels.job }} has several leaders, so its clients see different data.'}
      - alert: BinnacleHasNoLeader
        expr: max by (job) (etcd_server_has_leader and on (job, instance) binnacle_uptime_seconds) == 0
        for: 30s
        labels: {severity: critical, finding: not-serving}
        annotations: {summary: 'No member of {{ $labels.job }} knows a leader. Run binnacle diagnose.'}
      - alert: BinnacleHasNoMajority
        expr: >-
          max by (job) (count by (job, instance) (binnacle_peer_disconnected_seconds == 0
            and on (job, peer) label_replace(binnacle_cluster_member{role="voter"}, "peer", "$1", "member", "(.*)"))
            or 0 * sum by (job, instance) (binnacle_uptime_seconds)) + 1
          <= max by (job) (count by (job, instance) (binnacle_cluster_member{role="voter"})) / 2
        for: 30s
        labels: {severity: critical, finding: no-majority}
        annotations: {summary: 'No member of {{ $labels.job }} reaches a majority. Run binnacle diagnose.'}
      - alert: BinnacleToleratesNoFailure
        expr: >-
          count by (job) (etcd_server_has_leader == 1
            unless on (job, instance) (etcd_server_is_learner == 1 or binnacle_disk_hanging == 1))
          == floor(max by (job) (count by (job, instance) (binnacle_cluster_member{role="voter"})) / 2) + 1
          and max by (job) (count by (job, instance) (binnacle_cluster_member{role!="learner"})) > 1
        for: 5m
        labels: {severity: warning, finding: no-failure-tolerated}
        annotations: {summary: '{{ $labels.job }} stops with the loss of one more member.'}
      - alert: BinnacleMemberIsDown
        expr: up == 0 and on (job, instance) max_over_time(binnacle_disk_hanging[1d]) >= 0
        for: 2m
        labels: {severity: warning, finding: member-down}
        annotations: {summary: 'Prometheus gets no answer from {{ $labels.instance }}.'}
      - alert: BinnacleMemberIsRefused
        expr: max by (job, instance, peer) (binnacle_peer_failure{refused="true"}) == 1
        for: 2m
        labels: {severity: warning, finding: member-refused}
        annotations: {summary: 'The handshake between {{ $labels.instance }} and member {{ $labels.peer }} is refused.'}
      - alert: BinnacleLinkIsCut
        expr: >-
          binnacle_peer_disconnected_seconds > 3
          and on (job, peer) label_replace(etcd_server_id, "peer", "$1", "server_id", "(.*)")
        for: 1m
        labels: {severity: warning, finding: link-cut}
        annotations: {summary: '{{ $labels.instance }} cannot reach member {{ $labels.peer }}, although that one runs.'}
      - alert: BinnacleLinkPassesOnlySmallMessages
        expr: max_over_time(binnacle_peer_connection_hangs[2m]) > 0
        for: 3m
        labels: {severity: warning, finding: link-passes-only-small}
        annotations: {summary: 'Connections from {{ $labels.instance }} to member {{ $labels.peer }} hang. Check the MTU.'}
      - alert: BinnacleLinkIsSlow
        expr: binnacle_peer_delay_seconds >= 0.2
        for: 5m
        labels: {severity: warning, finding: link-slow}
        annotations: {summary: 'Messages from {{ $labels.instance }} to member {{ $labels.peer }} wait.'}
      - alert: BinnacleDiskHangs
        expr: binnacle_disk_hanging == 1
        for: 30s
        labels: {severity: warning, finding: disk-hangs}
        annotations: {summary: 'The disk of {{ $labels.instance }} confirms no write.'}
      - alert: BinnacleDiskIsSlow
        expr: binnacle_disk_sync_seconds >= 0.1
        for: 5m
        labels: {severity: warning, finding: disk-slow}
        annotations: {summary: 'A sync on {{ $labels.instance }} takes {{ $value | humanizeDuration }}.'}
      - alert: BinnacleMemberPauses
        expr: binnacle_pause_longest_seconds >= 1 or rate(binnacle_paused_seconds_total[2m]) >= 0.25
        for: 2m
        labels: {severity: warning, finding: member-pauses}
        annotations: {summary: '{{ $labels.instance }} often does not run. Look for a CPU limit or swapped memory.'}
      - alert: BinnacleMemberHeals
        expr: binnacle_member_healing == 1
        for: 5m
        labels: {severity: warning, finding: member-heals}
        annotations: {summary: '{{ $labels.instance }} has lost its data, and has not got it back yet.'}
      - alert: BinnacleMemberLags
        expr: >-
          (etcd_server_proposals_applied_total and on (job, instance) binnacle_uptime_seconds)
          < on (job) group_left max by (job) (etcd_server_proposals_committed_total offset 1m)
        for: 5m
        labels: {severity: warning, finding: member-lags}
        annotations: {summary: '{{ $labels.instance }} lacks entries that were committed a minute ago.'}
      - alert: BinnacleLeaderChangesOften
        expr: >-
          max by (job) (increase(etcd_server_leader_changes_seen_total[10m])
            and on (job, instance) binnacle_uptime_seconds) >= 4
        labels: {severity: warning, finding: leader-changes}
        annotations: {summary: 'The leader of {{ $labels.job }} changes often.'}
      - alert: BinnacleHasAnAlarm
        expr: max by (job, alarm_type) (etcd_debugging_server_alarms and on (job, instance) binnacle_uptime_seconds) == 1
        labels: {severity: critical, finding: alarm}
        annotations: {summary: 'The alarm {{ $labels.alarm_type }} refuses requests in {{ $labels.job }}.'}
      - alert: BinnacleSpaceRunsOut
        expr: binnacle_space_low == 1 or predict_linear(binnacle_space_left_bytes[1h], 4 * 3600) < 0
        for: 15m
        labels: {severity: warning, finding: space-runs-out}
        annotations: {summary: '{{ $labels.instance }} is near the limit of its {{ $labels.limit }}, or reaches it within four hours.'}
      - alert: BinnacleClientHoldsMost
        expr: binnacle_client_resource_held > ignoring (address) group_left binnacle_client_resource_limit / 2
        for: 5m
        labels: {severity: warning, finding: client-holds-most}
        annotations: {summary: '{{ $labels.address }} holds most of what {{ $labels.instance }} has for {{ $labels.resource }}.'}
      - alert: BinnacleRefusesClients
        expr: increase(binnacle_client_refusals_total[2m]) > 0
        for: 3m
        labels: {severity: critical, finding: clients-refused}
        annotations: {summary: '{{ $labels.instance }} refuses {{ $labels.resource }} of clients. Run binnacle diagnose.'}
      - alert: BinnacleClientsWait
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le)
            (rate(grpc_server_handling_seconds_bucket{grpc_method=~"Range|Put|DeleteRange|Txn"}[2m]))) > 1
          and on (job, instance) binnacle_uptime_seconds
        for: 5m
        labels: {severity: warning, finding: clients-wait}
        annotations: {summary: 'More than 1 % of the requests at {{ $labels.instance }} take over a second.'}
      - alert: BinnacleClientIsAhead
        expr: binnacle_client_foreign_revision == 1
        labels: {severity: warning, finding: clients-ahead}
        annotations: {summary: '{{ $labels.address }} has seen revisions that {{ $labels.instance }} will not reach. Restart that client.'}
      - alert: BinnacleTlsFileUnusable
        expr: binnacle_tls_file_fault > 0
        for: 2m
        labels: {severity: warning, finding: tls-file-unusable}
        annotations: {summary: 'The file of --{{ $labels.flag }} on {{ $labels.instance }} is {{ $labels.problem }}. Mend it before the next restart.'}
      - alert: BinnacleCertificateExpires
        expr: binnacle_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning, finding: certificate-expires}
        annotations: {summary: 'The certificate of --{{ $labels.flag }} on {{ $labels.instance }} expires within 14 days.'}
      - alert: BinnacleBackupIsLate
        expr: >-
          min by (job) (binnacle_backup_age_seconds) > 60 or max by (job) (binnacle_backup_timeline_lost) > 0
          or max by (job) (binnacle_backup_key_missing) > 0
        for: 5m
        labels: {severity: warning, finding: backup-late}
        annotations: {summary: 'The continuous backup of {{ $labels.job }} lacks recent changes, or a member lacks its key.'}
      - alert: BinnacleReleasesDiffer
        expr: >-
          count by (job) (count by (job, release, commit) (binnacle_build_info or binnacle_peer_build_info)) > 1
        for: 6h
        labels: {severity: info, finding: mixed-releases}
        annotations: {summary: 'The members of {{ $labels.job }} run different releases. Finish the upgrade.'}
