# `promtool test rules` plays these: each alert fires for its fault, and not before.
rule_files: [helm/stormglass/files/alerts.yaml]
evaluation_interval: 1m

tests:
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x20 0x20' }
      - { series: 'up{job="other", instance="x"}', values: '0x40' }
      # One failover of the engine passes unreported.
      - series: 'stormglass_condition{job="stormglass", instance="b", type="engine-unreachable"}'
        values: '0x8 1 0x10 1x20'
      - series: 'stormglass_condition{job="stormglass", instance="b", type="engine-not-replicated"}'
        values: '0x20 1x20'
      - series: 'stormglass_workers{job="stormglass", instance="b", state="running"}'
        values: '2x20 0x20'
      - series: 'stormglass_workers{job="stormglass", instance="b", state="draining"}'
        values: '0x40'
      - series: 'stormglass_worker_crashes_total{job="stormglass", instance="b"}'
        values: '0x20 1+1x20'
      - series: 'stormglass_invocations_total{job="stormglass", instance="b", status="failed"}'
        values: '0+100x40'
      - series: 'stormglass_invocation_failures_total{job="stormglass", instance="b", type="function-failed"}'
        values: '0+90x40'
      - series: 'stormglass_invocation_failures_total{job="stormglass", instance="b", type="overloaded"}'
        values: '0x20 10+10x20'
      - series: 'stormglass_objective_met{job="stormglass", instance="b", of="dags/orders"}'
        values: '1x20 0x20'
      - { series: 'stormglass_machines{job="stormglass", instance="c"}', values: '3x40' }
      - {
          series: 'stormglass_machines_wanted{job="stormglass", instance="b"}',
          values: '3x20 5x20',
        }
      - series: 'stormglass_engine_save_duration_seconds_bucket{job="stormglass", instance="b", le="0.25"}'
        values: '0+100x20 2000x20'
      - series: 'stormglass_engine_save_duration_seconds_bucket{job="stormglass", instance="b", le="0.5"}'
        values: '0+100x40'
      - series: 'stormglass_engine_save_duration_seconds_bucket{job="stormglass", instance="b", le="+Inf"}'
        values: '0+100x40'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[20m])
        eval_time: 19m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 39m
        exp_samples:
          - { labels: '{alertname="StormglassDown"}', value: 1 }
          - { labels: '{alertname="StormglassNotServing"}', value: 1 }
          - { labels: '{alertname="StormglassDegraded"}', value: 1 }
          - { labels: '{alertname="StormglassNoWorkers"}', value: 1 }
          - { labels: '{alertname="StormglassWorkersCrash"}', value: 1 }
          - { labels: '{alertname="StormglassCallsRefused"}', value: 1 }
          - { labels: '{alertname="StormglassObjectiveMissed"}', value: 1 }
          - { labels: '{alertname="StormglassMachinesMissing"}', value: 1 }
          - { labels: '{alertname="StormglassEngineSlow"}', value: 1 }

  # Requests are refused before any run exists.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="api", status="200"}'
        values: '0+100x40'
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="api", status="503"}'
        values: '0x20 10+10x20'
    promql_expr_test: &refused
      - { expr: 'count_over_time(ALERTS[20m])', eval_time: 19m, exp_samples: [] }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 39m
        exp_samples: [{ labels: '{alertname="StormglassCallsRefused"}', value: 1 }]

  # Lambda's word for `overloaded` is 429.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="lambda", status="429"}'
        values: '0x20 10+10x20'
    promql_expr_test: *refused

  # Many reads of keys do not hide that all calls are refused.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="api", status="200"}'
        values: '0+10000x40'
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="api", status="503"}'
        values: '0x20 10+10x20'
      - series: 'stormglass_invocations_total{job="stormglass", instance="a", status="succeeded"}'
        values: '0x40'
      - series: 'stormglass_invocations_refused_total{job="stormglass", instance="a", reason="queue"}'
        values: '0x20 10+10x20'
    promql_expr_test: *refused

  # Scheduled runs find no machine.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - series: 'stormglass_invocations_total{job="stormglass", instance="a", status="failed"}'
        values: '0+100x40'
      - series: 'stormglass_invocation_failures_total{job="stormglass", instance="a", type="no-placement"}'
        values: '0x20 10+10x20'
    promql_expr_test: *refused

  # The mistakes of callers and functions alert nobody.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="api", status="429"}'
        values: '0+100x40'
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="endpoint", status="500"}'
        values: '0+100x40'
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="api", status="503"}'
        values: '0x40'
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS[40m])', eval_time: 39m, exp_samples: [] }

  # On b the queues stay. On c a burst passes, and on d a backlog is worked off.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - { series: 'stormglass_invocations_waiting{instance="b"}', values: '0x20 30x20' }
      - { series: 'stormglass_invocations_queued{instance="b"}', values: '0x20 35x20' }
      - { series: 'stormglass_invocations_waiting{instance="c"}', values: '0x20 30x5 0x15' }
      - { series: 'stormglass_invocations_queued{instance="c"}', values: '0x20 900x5 0x15' }
      - { series: 'stormglass_invocations_waiting{instance="d"}', values: '0x40' }
      - { series: 'stormglass_invocations_queued{instance="d"}', values: '0x20 5000-200x20' }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS[20m])', eval_time: 19m, exp_samples: [] }
      - expr: count by (alertname, instance) (count_over_time(ALERTS{alertstate="firing"}[40m]) > 0)
        eval_time: 39m
        exp_samples:
          - { labels: '{alertname="StormglassCallsWait", instance="b"}', value: 1 }
          - { labels: '{alertname="StormglassAcceptedBacklog", instance="b"}', value: 1 }

  # On a, a budget fills up and work is late. A space's quota and a disk that stays as it is alert nobody.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - { series: 'stormglass_condition{instance="a", type="nearly-full"}', values: '0x20 1x20' }
      - {
          series: 'stormglass_budget_nearly_full{instance="a", budget="queue"}',
          values: '0x20 1x20',
        }
      - {
          series: 'stormglass_budget_nearly_full{instance="b", budget="space-keys"}',
          values: '1x40',
        }
      - { series: 'stormglass_budget_used{instance="a", budget="disk"}', values: '700+5x40' }
      - { series: 'stormglass_budget_limit{instance="a", budget="disk"}', values: '1000x40' }
      - { series: 'stormglass_budget_used{instance="b", budget="disk"}', values: '900x40' }
      - { series: 'stormglass_budget_limit{instance="b", budget="disk"}', values: '1000x40' }
      - {
          series: 'stormglass_work_oldest_age_seconds{instance="a", work="queued"}',
          values: '0+45x40',
        }
      - { series: 'stormglass_work_late{instance="a", work="queued"}', values: '0x20 1x20' }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS[20m])', eval_time: 19m, exp_samples: [] }
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 39m
        exp_samples:
          - { labels: '{alertname="StormglassBudgetNearlyFull", instance="a"}', value: 1 }
          - { labels: '{alertname="StormglassDiskFillsUp", instance="a"}', value: 1 }
          - { labels: '{alertname="StormglassWorkLate", instance="a"}', value: 1 }

  # A hold refuses calls and is forgotten, a purge finds no stop, and the clock jumps.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x80' }
      - series: 'stormglass_http_responses_total{job="stormglass", instance="a", interface="api", status="503"}'
        values: '0+10x80'
      - {
          series: 'stormglass_calls_on_hold_total{job="stormglass", instance="a"}',
          values: '0+10x80',
        }
      - {
          series: 'stormglass_work_oldest_age_seconds{instance="a", work="holds"}',
          values: '0+60x80',
        }
      - {
          series: 'stormglass_work_oldest_age_seconds{instance="a", work="purges"}',
          values: '2588400+60x80',
        }
      - { series: 'stormglass_condition{instance="a", type="clock-off"}', values: '0x60 1x20' }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS[59m])', eval_time: 59m, exp_samples: [] }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 79m
        exp_samples:
          - { labels: '{alertname="StormglassClockOff"}', value: 1 }
          - { labels: '{alertname="StormglassHoldOld"}', value: 1 }
          - { labels: '{alertname="StormglassPurgeOld"}', value: 1 }

  # Backups stop, and an upgrade does not end.
  - interval: 5m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x600' }
      - { series: 'stormglass_last_backup_timestamp_seconds{instance="a"}', values: '0x600' }
      - { series: 'stormglass_upgrade_pending{instance="a"}', values: '1x12 0x548 1x40' }
    promql_expr_test:
      - {
          expr: 'count_over_time(ALERTS{alertstate="firing"}[47h])',
          eval_time: 47h,
          exp_samples: [],
        }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 49h30m
        exp_samples:
          - { labels: '{alertname="StormglassBackupOld"}', value: 1 }
          - { labels: '{alertname="StormglassUpgradeUnfinished"}', value: 1 }

  # The last pod goes.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x20 stale' }
      - { series: 'up{job="other", instance="x"}', values: '1x40' }
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS[20m])', eval_time: 19m, exp_samples: [] }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 24m
        exp_samples: [{ labels: '{alertname="StormglassAbsent"}', value: 1 }]

  # One run fails, and needs a person.
  - interval: 1m
    input_series:
      - { series: 'up{job="stormglass", instance="a"}', values: '1x40' }
      - series: 'stormglass_invocations_unhandled_total{job="stormglass", instance="a"}'
        values: '0x20 1x20'
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS[20m])', eval_time: 19m, exp_samples: [] }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 22m
        exp_samples: [{ labels: '{alertname="StormglassRunsFailed"}', value: 1 }]
