# Alerts whose causes no test makes: healthy for 20 minutes, then not.
rule_files: [alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - series: centralita_elections_total
        values: 1x20 2+1x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaFrequentElections", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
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
      - series: rpc_server_call_duration_seconds_count{job="centralita", rpc_response_status_code="UNAVAILABLE"}
        values: 0+1x20 100+100x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaCallsRefused", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - series: centralita_queue_service_level_ratio
        values: 0.9x20 0.5x30
      - series: centralita_queue_service_target_ratio
        values: 0.8x51
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaServiceLevelLow", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
  - interval: 1m
    input_series:
      - series: centralita_outbox_oldest_seconds
        values: 1x20 60+60x30
    promql_expr_test:
      - { expr: ALERTS, eval_time: 20m, exp_samples: [] }
      - expr: count(ALERTS{alertname="CentralitaOutboxStuck", alertstate="firing"})
        eval_time: 50m
        exp_samples: [{ labels: "{}", value: 1 }]
