# Prometheus rules. The names of the scrape jobs begin with "centralita".
groups:
  - name: centralita
    rules:
      - alert: CentralitaInstanceDown
        expr: up{job=~"centralita.*"} == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped"
          runbook: docs/operate/alerts/CentralitaInstanceDown.md
      # A deleted or unscheduled pod is no target: its series end, and `up` never becomes 0.
      - alert: CentralitaTargetsGone
        expr: |
          (
            group by (namespace, job) (last_over_time(up{job=~"centralita.*"}[1d]))
            unless group by (namespace, job) (up{job=~"centralita.*"})
          )
          or on () absent(up{job=~"centralita.*"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No target is left of {{ or $labels.job `any job` }}"
          runbook: docs/operate/alerts/CentralitaTargetsGone.md
      # The quantile ignores the extra pods of a rollout.
      - alert: CentralitaFewerTargets
        expr: |
          count by (namespace, job) (up{job=~"centralita.*"})
          < floor(quantile_over_time(0.9, count by (namespace, job) (up{job=~"centralita.*"})[1h:1m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has fewer targets than before"
          runbook: docs/operate/alerts/CentralitaFewerTargets.md
      - alert: CentralitaPeerUnreachable
        expr: min by (namespace, job, peer) (centralita_peer_reachable) == 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.peer }} is unreachable for a peer"
          runbook: docs/operate/alerts/CentralitaPeerUnreachable.md
      - alert: CentralitaNoQuorum
        expr: max by (namespace, job, shard) (centralita_shard_quorum) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Shard {{ $labels.shard }} has no quorum"
          runbook: docs/operate/alerts/CentralitaNoQuorum.md
      - alert: CentralitaReplicaLag
        expr: max by (namespace, job, peer) (centralita_replica_lag_entries) > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Node {{ $labels.peer }} is behind"
          runbook: docs/operate/alerts/CentralitaReplicaLag.md
      - alert: CentralitaFrequentElections
        expr: max by (namespace, job, shard) (increase(centralita_elections_total[15m])) > 10
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Shard {{ $labels.shard }} keeps changing its leader"
          runbook: docs/operate/alerts/CentralitaFrequentElections.md
      - alert: CentralitaSlowFlushes
        expr: histogram_quantile(0.99, rate(centralita_log_flush_seconds_bucket[5m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} is slow"
          runbook: docs/operate/alerts/CentralitaSlowFlushes.md
      - alert: CentralitaDiskNearlyFull
        expr: centralita_disk_available_bytes / centralita_disk_size_bytes < 0.1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full"
          runbook: docs/operate/alerts/CentralitaDiskNearlyFull.md
      - alert: CentralitaClockOffset
        expr: abs(centralita_peer_clock_offset_seconds) > 5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The clocks of {{ $labels.instance }} and node {{ $labels.peer }} differ"
          runbook: docs/operate/alerts/CentralitaClockOffset.md
      - alert: CentralitaCertificateExpiring
        expr: centralita_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.certificate }} of {{ $labels.instance }} expires soon"
          runbook: docs/operate/alerts/CentralitaCertificateExpiring.md
      - alert: CentralitaAlarm
        expr: centralita_alarms > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has an alarm"
          runbook: docs/operate/alerts/CentralitaAlarm.md
      - alert: CentralitaCallsRefused
        expr: sum by (namespace, job) (rate(rpc_server_call_duration_seconds_count{job=~"centralita.*", rpc_response_status_code=~"RESOURCE_EXHAUSTED|UNAVAILABLE|INTERNAL"}[5m])) > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Calls are refused"
          runbook: docs/operate/alerts/CentralitaCallsRefused.md
      - alert: CentralitaLongWait
        expr: max by (namespace, job, domain, queue) (centralita_queue_longest_wait_seconds{channel=~"voice|chat"}) > 120
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Customers wait long in {{ $labels.queue }}"
          runbook: docs/operate/alerts/CentralitaLongWait.md
      - alert: CentralitaLongMessageWait
        expr: max by (namespace, job, domain, queue) (centralita_queue_longest_wait_seconds{channel=~"digital_connect|sms|whatsapp|messenger"}) > 900
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Customers' messages wait long in {{ $labels.queue }}"
          runbook: docs/operate/alerts/CentralitaLongMessageWait.md
  - name: centralita-web
    rules:
      - alert: CentralitaOutboxStuck
        expr: max by (namespace, job) (centralita_outbox_oldest_seconds) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The outbox is not delivered"
          runbook: docs/operate/alerts/CentralitaOutboxStuck.md
      - alert: CentralitaJobsGivenUp
        expr: max by (namespace, job, touchpoint) (centralita_jobs_given_up) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Jobs of {{ $labels.touchpoint }} were given up"
          runbook: docs/operate/alerts/CentralitaJobsGivenUp.md
      - alert: CentralitaTouchpointFailing
        expr: max by (namespace, job, touchpoint) (centralita_touchpoint_failing) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The app or provider of {{ $labels.touchpoint }} keeps failing"
          runbook: docs/operate/alerts/CentralitaTouchpointFailing.md
      - alert: CentralitaRateLimitBacklog
        expr: max by (namespace, job, destination) (centralita_rate_limit_backlog) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.destination }} has more work than its rate limit lets out"
          runbook: docs/operate/alerts/CentralitaRateLimitBacklog.md
      - alert: CentralitaDailyLimitReached
        expr: max by (namespace, job, subject) (centralita_daily_limit_reached) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.subject }} has reached a daily limit"
          runbook: docs/operate/alerts/CentralitaDailyLimitReached.md
      - alert: CentralitaExchangeUnreachable
        expr: centralita_voice_unreachable > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.touchpoint }} is not registered at its exchange"
          runbook: docs/operate/alerts/CentralitaExchangeUnreachable.md
      - alert: CentralitaLineNearLimit
        expr: sum by (namespace, job, touchpoint, limit) (avg_over_time(centralita_voice_limit_use[1m])) > 0.75
        for: 30s
        labels:
          severity: warning
        annotations:
          summary: "The line {{ $labels.touchpoint }} is near its limit ({{ $labels.limit }})"
          runbook: docs/operate/alerts/CentralitaLineNearLimit.md
      - alert: CentralitaConnectionFailing
        expr: max by (namespace, job, connection) (centralita_connection_failing) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The service of the connection {{ $labels.connection }} keeps failing"
          runbook: docs/operate/alerts/CentralitaConnectionFailing.md
      - alert: CentralitaFlowErrors
        expr: >-
          sum by (namespace, job) (rate(centralita_flow_errors_total[10m]))
          > 0.1 * sum by (namespace, job) (rate(centralita_flow_runs_total[10m]))
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Steps of flows fail in over a tenth of their runs"
          runbook: docs/operate/alerts/CentralitaFlowErrors.md
      - alert: CentralitaReportsStale
        expr: min by (namespace, job) (centralita_report_sums_age_seconds) > 60
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The figures of reports are over a minute old"
          runbook: docs/operate/alerts/CentralitaReportsStale.md
      - alert: CentralitaUpkeepFailing
        expr: min by (namespace, job, task) (centralita_upkeep_success_age_seconds) > 1200
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The periodic task '{{ $labels.task }}' has not succeeded for half an hour"
          runbook: docs/operate/alerts/CentralitaUpkeepFailing.md
      - alert: CentralitaTierUnavailable
        expr: sum by (namespace, job) (rate(centralita_web_refusals_total{reason="UNAVAILABLE"}[2m])) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The tier's requests fail for its store or the cluster"
          runbook: docs/operate/alerts/CentralitaTierUnavailable.md
      - alert: CentralitaTierOverloaded
        expr: sum by (namespace, job) (rate(centralita_web_refusals_total{reason="BUSY"}[2m])) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The tier refuses new conversations"
          runbook: docs/operate/alerts/CentralitaTierOverloaded.md
      - alert: CentralitaListsRefused
        expr: sum by (namespace, job) (rate(centralita_store_refused_lists_total{reason="no_turn"}[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Lists and searches wait too long for the database"
          runbook: docs/operate/alerts/CentralitaListsRefused.md
      - alert: CentralitaStoreNotWritable
        expr: centralita_store_writable == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot write to its store"
          runbook: docs/operate/alerts/CentralitaStoreNotWritable.md
      - alert: CentralitaBucketFailing
        expr: centralita_bucket_failing == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use the files' bucket"
          runbook: docs/operate/alerts/CentralitaBucketFailing.md
      - alert: CentralitaFollowerLag
        expr: max by (namespace, job) (centralita_follower_lag_seconds) > 30
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The store is behind the cluster's events"
          runbook: docs/operate/alerts/CentralitaFollowerLag.md
      - alert: CentralitaNewConversationsFailing
        expr: centralita_new_conversations_failing > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} cannot store the new conversations of {{ $labels.domain }}"
          runbook: docs/operate/alerts/CentralitaNewConversationsFailing.md
      - alert: CentralitaStoreRestored
        expr: time() - max by (namespace, job) (centralita_store_restored_timestamp_seconds) < 3600
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The message store has gone back in time"
          runbook: docs/operate/alerts/CentralitaStoreRestored.md
      - alert: CentralitaServerFailing
        expr: max by (namespace, job, domain, server) (centralita_server_failing) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.server }} server of {{ $labels.domain }} keeps failing"
          runbook: docs/operate/alerts/CentralitaServerFailing.md
      - alert: CentralitaTimersLate
        expr: min by (namespace, job, kind) (centralita_due_work_late_seconds{kind!="planning_job"}) > 60
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Timers of the kind {{ $labels.kind }} are over a minute late"
          runbook: docs/operate/alerts/CentralitaTimersLate.md
      - alert: CentralitaCasesMisplaced
        # Each workspace is checked once an hour, so a longer window keeps a lasting cause firing.
        expr: sum by (namespace, job, cause) (increase(centralita_cases_misplaced_total[90m])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Unsolved cases were in nobody's list, with the cause {{ $labels.cause }}"
          runbook: docs/operate/alerts/CentralitaCasesMisplaced.md
      - alert: CentralitaPlanningFailing
        expr: |
          min by (namespace, job) (centralita_due_work_late_seconds{kind="planning_job"}) > 1800
          or (
            sum by (namespace, job) (increase(centralita_planning_jobs_total{outcome="failed"}[1h])) >= 3
            unless sum by (namespace, job) (increase(centralita_planning_jobs_total{outcome="done"}[1h])) > 0
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Planning jobs fail, or find no worker"
          runbook: docs/operate/alerts/CentralitaPlanningFailing.md
      - alert: CentralitaProvisioningFailing
        expr: |
          sum by (namespace, job) (increase(centralita_scim_requests_total{status=~"401|403|5.."}[1h]))
          > 2 + sum by (namespace, job) (increase(centralita_scim_requests_total{status=~"2.."}[1h]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Most requests of identity providers fail"
          runbook: docs/operate/alerts/CentralitaProvisioningFailing.md
      - alert: CentralitaDeactivationRefused
        expr: max by (namespace, job, account) (centralita_deactivation_refused) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A request to deactivate a user of {{ $labels.account }} was refused, in whole or in part"
          runbook: docs/operate/alerts/CentralitaDeactivationRefused.md
      - alert: CentralitaApiKeyExpiring
        expr: max by (namespace, job, key) (centralita_api_key_expiring) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The API key {{ $labels.key }} is in use, and about to expire"
          runbook: docs/operate/alerts/CentralitaApiKeyExpiring.md
  - name: centralita-service-level
    rules:
      - alert: CentralitaServiceLevelLow
        # The web tier's figure is that of Live and reports. Routing's figure counts only where no tier measures the queue.
        # The two minutes bridge a change of the instance that measures it.
        expr: |
          max by (namespace, job, domain, queue, name) (
            last_over_time(centralita_service_level_ratio[2m]) < last_over_time(centralita_service_target_ratio[2m])
          )
          or (
            centralita_queue_service_level_ratio < centralita_queue_service_target_ratio
            unless on (namespace, domain, queue) last_over_time(centralita_service_target_ratio[2m])
          )
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.queue }} misses its service target"
          runbook: docs/operate/alerts/CentralitaServiceLevelLow.md
      - alert: CentralitaRecordingFailing
        expr: |
          increase(centralita_recording_audio_seconds_total{outcome="lost"}[10m]) > 0
          or increase(centralita_recording_calls_total{outcome!="recording"}[10m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} fails to record calls: {{ $labels.outcome }}"
          runbook: docs/operate/alerts/CentralitaRecordingFailing.md
  - name: centralita-media
    rules:
      - alert: CentralitaMediaFull
        expr: |
          sum by (namespace, job) (centralita_media_rooms) > 0.6 * sum by (namespace, job) (centralita_media_rooms_max)
          or sum by (namespace, job) (rate(centralita_media_refusals_total{reason=~"full|share|port"}[10m])) > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "Media servers are nearly full, or refuse calls"
          runbook: docs/operate/alerts/CentralitaMediaFull.md
      - alert: CentralitaMediaLate
        expr: |
          sum without (outcome) (rate(centralita_media_ticks_total{outcome!="on_time"}[5m]))
          > 0.01 * sum without (outcome) (rate(centralita_media_ticks_total[5m]))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Audio breaks up at {{ $labels.instance }}"
          runbook: docs/operate/alerts/CentralitaMediaLate.md
      - alert: CentralitaMediaUnavailable
        expr: centralita_media_servers{state="ready"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} reaches no media server"
          runbook: docs/operate/alerts/CentralitaMediaUnavailable.md
      - alert: CentralitaRecordingLost
        expr: increase(centralita_media_recording_dropped_total[10m]) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Parts of recordings were dropped at {{ $labels.instance }}"
          runbook: docs/operate/alerts/CentralitaRecordingLost.md
