# Alerts whose causes no test makes: healthy for 20 minutes, then not.
rule_files: [alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - &scraped { series: 'up{job="centralita"}', values: 1x51 }
      - series: centralita_elections_total
        values: 1x20 2+1x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaFrequentElections", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_log_flush_seconds_bucket{le="0.1"}
        values: 0+10x20 200x30
      - series: centralita_log_flush_seconds_bucket{le="1"}
        values: 0+10x51
      - series: centralita_log_flush_seconds_bucket{le="+Inf"}
        values: 0+10x51
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaSlowFlushes", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: rpc_server_call_duration_seconds_count{job="centralita", rpc_response_status_code="UNAVAILABLE"}
        values: 0+1x20 100+100x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaCallsRefused", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_queue_service_level_ratio
        values: 0.9x20 0.5x30
      - series: centralita_queue_service_target_ratio
        values: 0.8x51
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaServiceLevelLow", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  # The web tier's service level overrules routing's, also while it has nothing to count. A short gap does not end the alert.
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_queue_service_level_ratio{job="centralita", queue="slow-inbox"}
        values: 1x51
      - series: centralita_queue_service_target_ratio{job="centralita", queue="slow-inbox"}
        values: 0.8x51
      - series: centralita_service_level_ratio{job="centralita-web", queue="slow-inbox"}
        values: 0.9x20 0.44x20 stale 0.44x9
      - series: centralita_service_target_ratio{job="centralita-web", queue="slow-inbox"}
        values: 0.8x51
      - series: centralita_queue_service_level_ratio{job="centralita", queue="channel-target"}
        values: 0.1x51
      - series: centralita_queue_service_target_ratio{job="centralita", queue="channel-target"}
        values: 0.8x51
      - series: centralita_service_level_ratio{job="centralita-web", queue="channel-target"}
        values: 0.9x51
      - series: centralita_service_target_ratio{job="centralita-web", queue="channel-target"}
        values: 0.8x51
      - series: centralita_queue_service_level_ratio{job="centralita", queue="quiet"}
        values: 0.1x51
      - series: centralita_queue_service_target_ratio{job="centralita", queue="quiet"}
        values: 0.8x51
      - series: centralita_service_target_ratio{job="centralita-web", queue="quiet"}
        values: 0.8x51
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count by (queue) (ALERTS{alertname="CentralitaServiceLevelLow", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: '{queue="slow-inbox"}', value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_outbox_oldest_seconds
        values: 1x20 60+60x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaOutboxStuck", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_jobs_given_up{touchpoint="touch_1_2"}
        values: 0x20 3x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaJobsGivenUp", alertstate="firing", touchpoint="touch_1_2"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_daily_limit_reached{subject="touch_1_2"}
        values: 0x20 1x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaDailyLimitReached", alertstate="firing", subject="touch_1_2"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_rate_limit_backlog{destination="touch_1_2"}
        values: 0x20 1x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaRateLimitBacklog", alertstate="firing", destination="touch_1_2"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_touchpoint_failing{touchpoint="touch_1_2"}
        values: 0x20 1x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaTouchpointFailing", alertstate="firing", touchpoint="touch_1_2"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_voice_unreachable{touchpoint="touch_1_3"}
        values: 0x9 1 0x9 1x30
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 11m
        exp_samples: []
      - expr: count(ALERTS{alertname="CentralitaExchangeUnreachable", alertstate="firing", touchpoint="touch_1_3"})
        eval_time: 25m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_connection_failing{connection="crm"}
        values: 0x20 1x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaConnectionFailing", alertstate="firing", connection="crm"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_flow_runs_total{ending="assigned"}
        values: 0+100x50
      - series: centralita_flow_errors_total
        values: 0+1x20 50+30x29
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaFlowErrors", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_report_sums_age_seconds
        values: 2x20 62+60x29
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaReportsStale", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - name: a task fails at all instances, and another at only one
    interval: 1m
    input_series:
      - *scraped
      - series: centralita_upkeep_success_age_seconds{task="retention", instance="1"}
        values: 0+60x50
      - series: centralita_upkeep_success_age_seconds{task="retention", instance="2"}
        values: 0+60x50
      - series: centralita_upkeep_success_age_seconds{task="files", instance="1"}
        values: 0+60x50
      - series: centralita_upkeep_success_age_seconds{task="files", instance="2"}
        values: 5x50
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count by (task) (ALERTS{alertname="CentralitaUpkeepFailing", alertstate="firing"})
        eval_time: 35m
        exp_samples: [{ labels: '{task="retention"}', value: 1 }]
  - name: all pods of one tier vanish
    interval: 1m
    input_series:
      - series: up{namespace="a", job="centralita-web", instance="1"}
        values: 1x20 stale
      - series: up{namespace="a", job="centralita-web", instance="2"}
        values: 1x20 stale
      - series: up{namespace="b", job="centralita-web", instance="1"}
        values: 1x200
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 24m
        exp_samples: [{ labels: '{alertname="CentralitaTargetsGone", namespace="a", job="centralita-web"}', value: 1 }]
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples: [{ labels: '{alertname="CentralitaTargetsGone", namespace="a", job="centralita-web"}', value: 1 }]
  - name: all series end
    interval: 1m
    input_series:
      - series: up{namespace="a", job="centralita-web", instance="1"}
        values: 1x20 stale
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: '{alertname="CentralitaTargetsGone", namespace="a", job="centralita-web"}', value: 1 }]
  - name: no target was ever found
    interval: 1m
    input_series: []
    promql_expr_test:
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: [{ labels: '{alertname="CentralitaTargetsGone"}', value: 1 }]
  - name: one pod of two vanishes
    interval: 1m
    input_series:
      - series: up{namespace="a", job="centralita-web", instance="1"}
        values: 1x100
      - series: up{namespace="a", job="centralita-web", instance="2"}
        values: 1x20 stale
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples: [{ labels: '{alertname="CentralitaFewerTargets", namespace="a", job="centralita-web"}', value: 1 }]
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 90m, exp_samples: [] }
  - name: a rollout replaces the pods
    interval: 1m
    input_series:
      - series: up{namespace="a", job="centralita-web", instance="1"}
        values: 1x30 stale
      - series: up{namespace="a", job="centralita-web", instance="2"}
        values: 1x32 stale
      - series: up{namespace="a", job="centralita-web", instance="3"}
        values: _x29 1x40
      - series: up{namespace="a", job="centralita-web", instance="4"}
        values: _x31 1x40
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 35m, exp_samples: [] }
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 45m, exp_samples: [] }
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 60m, exp_samples: [] }
  - name: the store fails for a moment, then for good
    interval: 1m
    input_series:
      - *scraped
      - series: centralita_web_refusals_total{reason="UNAVAILABLE"}
        values: 0x5 40x14 41+1x30
      - series: centralita_web_refusals_total{reason="TOO_MANY"}
        values: 0+100x51
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 8m, exp_samples: [] }
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 12m, exp_samples: [] }
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 28m
        exp_samples: [{ labels: '{alertname="CentralitaTierUnavailable"}', value: 1 }]
  - name: a burst of conversations passes, an overload stays
    interval: 1m
    input_series:
      - *scraped
      - series: centralita_web_refusals_total{reason="BUSY"}
        values: 0x5 40x14 41+1x30
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 12m, exp_samples: [] }
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 28m
        exp_samples: [{ labels: '{alertname="CentralitaTierOverloaded"}', value: 1 }]
  - name: a follower is taken over, then stays behind
    interval: 1m
    input_series:
      - *scraped
      - series: centralita_follower_lag_seconds
        values: 0x5 40 0x13 60+60x30
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: [] }
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{ labels: '{alertname="CentralitaFollowerLag"}', value: 1 }]
  - name: an app's message waits, and an e-mail may
    interval: 1m
    input_series:
      - *scraped
      - series: centralita_queue_longest_wait_seconds{queue="apps", channel="digital_connect"}
        values: 600x20 960+60x30
      - series: centralita_queue_longest_wait_seconds{queue="mail", channel="email"}
        values: 7200x51
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count by (alertname, namespace, job, queue) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{ labels: '{alertname="CentralitaLongMessageWait", queue="apps"}', value: 1 }]
  - name: the bucket fails briefly, then for good
    interval: 1m
    input_series:
      - *scraped
      - series: centralita_bucket_failing
        values: 0x5 1 1 0x12 1x30
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 7m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaBucketFailing", alertstate="firing"})
        eval_time: 28m
        exp_samples: [{ labels: "{}", value: 1 }]
  - name: a failover passes, then the store of a quiet tier stays shut
    interval: 1m
    input_series:
      - *scraped
      - series: centralita_store_writable
        values: 1x5 0 1x13 0x30
    promql_expr_test:
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 6m, exp_samples: [] }
      - { expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaStoreNotWritable", alertstate="firing"})
        eval_time: 23m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_media_rooms
        values: 250x20 350x30
      - series: centralita_media_rooms_max
        values: 500x51
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaMediaFull", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_voice_limit_use{touchpoint="touch_1_1", limit="calls"}
        values: 0.7x20 0.8x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaLineNearLimit", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_store_refused_lists_total{reason="too_slow"}
        values: 0+5x51
      - series: centralita_store_refused_lists_total{reason="no_turn"}
        values: 0x20 5+5x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaListsRefused", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_media_ticks_total{outcome="on_time"}
        values: 0+3000x51
      - series: centralita_media_ticks_total{outcome="late"}
        values: 0+3x20 100+100x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaMediaLate", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_media_servers{state="ready"}
        values: 2x20 0x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaMediaUnavailable", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - { series: 'up{job="centralita"}', values: 1x120 }
      - series: centralita_cases_misplaced_total{cause="no_agent"}
        values: 0x20 3x99
      - series: centralita_cases_misplaced_total{cause="unread"}
        values: 0x120
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaCasesMisplaced", alertstate="firing"})
        eval_time: 85m
        exp_samples: [{ labels: "{}", value: 1 }]
      - { expr: ALERTS, eval_time: 120m, exp_samples: [] }
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_media_recording_dropped_total
        values: 0x20 0+5x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaRecordingLost", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - *scraped
      - series: centralita_recording_audio_seconds_total{outcome="stored"}
        values: 0+600x51
      - series: centralita_recording_calls_total{outcome="recording"}
        values: 0+5x51
      - series: centralita_recording_audio_seconds_total{outcome="lost"}
        values: 0x20 30x30
      - series: centralita_recording_calls_total{outcome="storage_full"}
        values: 0x20 1x30
      - series: centralita_recording_calls_total{outcome="no_announcement"}
        values: 0x20 1x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaRecordingFailing", alertstate="firing"})
        eval_time: 25m
        exp_samples: [{ labels: "{}", value: 3 }]
      - { expr: ALERTS, eval_time: 50m, exp_samples: [] }
