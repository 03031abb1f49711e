# Alert rules for /metrics. They expect every machine to be scraped, by a job with `stormglass` in its name.
groups:
  - name: stormglass
    rules:
      - alert: StormglassDown
        expr: up{job=~".*stormglass.*"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} does not answer, or refuses the token of the scraper.'

      # Without a pod there is no target, and so no `up` that could be 0.
      - alert: StormglassAbsent
        expr: absent(up{job=~".*stormglass.*"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: 'Prometheus finds no machine of Stormglass to scrape.'

      - alert: StormglassNotServing
        expr: stormglass_condition{type=~"engine-unreachable|storage-full|data-missing"} == 1
        # Longer than a failover of the engine.
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} reports {{ $labels.type }}. Its /readyz has the remedy.'

      - alert: StormglassDegraded
        expr: stormglass_condition{type!~"engine-unreachable|storage-full|data-missing|nearly-full|work-late|clock-off"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} reports {{ $labels.type }}. Its /readyz has the remedy.'

      # At once: after five minutes the server deletes what has expired by a clock that has jumped ahead.
      - alert: StormglassClockOff
        expr: stormglass_condition{type="clock-off"} == 1
        labels: { severity: warning }
        annotations:
          summary: 'A clock of {{ $labels.instance }} or of its engine is off. Its /readyz has the remedy.'

      - alert: StormglassHoldOld
        expr: stormglass_work_oldest_age_seconds{work="holds"} > 3600
        labels: { severity: warning }
        annotations:
          summary: 'A hold has lasted {{ $value | humanizeDuration }}, and its runs wait. `stormglass holds` lists it.'

      - alert: StormglassPurgeOld
        expr: stormglass_work_oldest_age_seconds{work="purges"} > 30 * 24 * 3600
        labels: { severity: warning }
        annotations:
          summary: 'Forgotten data has been in the files of {{ $labels.instance }} for a month. Restart it, and let its stop finish.'

      # The quota of a space is the matter of its people, who see it there.
      - alert: StormglassBudgetNearlyFull
        expr: stormglass_budget_nearly_full{budget!~"space-.*"} == 1
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: 'The budget {{ $labels.budget }} of {{ $labels.instance }} is nearly full. Its /readyz has the remedy.'

      # The condition waits for the last 2 GB, which a large disk may fill in minutes.
      - alert: StormglassDiskFillsUp
        expr: |
          stormglass_budget_used{budget="disk"} / stormglass_budget_limit{budget="disk"} > 0.8
          and predict_linear(stormglass_budget_used{budget="disk"}[6h], 24 * 3600) > stormglass_budget_limit{budget="disk"}
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'At this rate the disk of {{ $labels.instance }} is full within a day.'

      - alert: StormglassWorkLate
        expr: stormglass_work_oldest_age_seconds and stormglass_work_late == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: 'Work of the kind {{ $labels.work }} has waited on {{ $labels.instance }} for {{ $value | humanizeDuration }}. Its /readyz has the remedy.'

      # A server that has never had a backup may be backed up in another way.
      - alert: StormglassBackupOld
        expr: time() - stormglass_last_backup_timestamp_seconds > 2 * 24 * 3600
        labels: { severity: warning }
        annotations:
          summary: 'The last backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old.'

      - alert: StormglassUpgradeUnfinished
        expr: max without (instance, pod) (stormglass_upgrade_pending) == 1
        for: 2h
        labels: { severity: warning }
        annotations:
          summary: 'An upgrade has lasted two hours, and new features wait. stormglass_build_info names the machines of the older release.'

      - alert: StormglassNoWorkers
        expr: stormglass_workers{state="running"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.instance }} has no running worker.'

      - alert: StormglassWorkersCrash
        expr: increase(stormglass_worker_crashes_total[15m]) > 5
        labels: { severity: warning }
        annotations:
          summary: 'More than five workers of {{ $labels.instance }} have crashed in 15 minutes.'

      # What a function throws is its author's matter, so only the platform's own failures count. A refused
      # call leaves no run, and a run without a caller has no answer, so each has a share of its own.
      # A hold is meant to refuse.
      - alert: StormglassCallsRefused
        expr: |
          sum without (instance, pod, interface, status) (
            rate(stormglass_http_responses_total{status=~"503|507"}[5m])
            or rate(stormglass_http_responses_total{interface="lambda", status=~"429|500"}[5m])
            or -rate(stormglass_calls_on_hold_total[5m])
          )
          / sum without (instance, pod, interface, status) (rate(stormglass_http_responses_total[5m])) > 0.01
          or
          sum without (instance, pod, reason) (rate(stormglass_invocations_refused_total{reason!="run-limit"}[5m]))
          / sum without (instance, pod, reason, status) (
            rate(stormglass_invocations_refused_total{reason!="run-limit"}[5m]) or rate(stormglass_invocations_total[5m])
          ) > 0.01
          or
          sum without (instance, pod, type) (
            rate(stormglass_invocation_failures_total{type=~"overloaded|unavailable|no-placement|storage-full|internal"}[5m])
          )
          / sum without (instance, pod, status) (rate(stormglass_invocations_total[5m])) > 0.01
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $value | humanizePercentage }} of the calls are refused, or fail for lack of capacity or storage.'

      - alert: StormglassCallsWait
        expr: stormglass_invocations_waiting > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'Calls have waited for a worker of {{ $labels.instance }} for ten minutes. Add workers or machines.'

      # Accepted runs wait instead of failing, so no other rule sees them. A backlog that shrinks is no fault.
      - alert: StormglassAcceptedBacklog
        expr: |
          (stormglass_invocations_queued - stormglass_invocations_waiting) > 0
          unless (stormglass_invocations_queued - stormglass_invocations_waiting)
          < 0.9 * (stormglass_invocations_queued offset 5m - stormglass_invocations_waiting offset 5m)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: '{{ $value }} accepted runs wait on {{ $labels.instance }}, and their number does not fall. The status of a run names its last fault.'

      - alert: StormglassObjectiveMissed
        expr: min without (instance, pod) (stormglass_objective_met) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'The objective of {{ $labels.of }} is missed. The page Scaling says why.'

      - alert: StormglassMachinesMissing
        expr: |
          max without (instance, pod) (stormglass_machines)
          < max without (instance, pod) (stormglass_machines_wanted)
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'The cluster has fewer machines than it wants.'

      - alert: StormglassEngineSlow
        expr: |
          histogram_quantile(0.99,
            sum without (instance, pod) (rate(stormglass_engine_save_duration_seconds_bucket[5m]))
          ) > 0.25
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: 'One save in a hundred takes PostgreSQL over 250 ms, and writes wait for it.'

      # One failure is enough. A failure trigger can tell which run it is.
      - alert: StormglassRunsFailed
        expr: sum without (instance, pod) (increase(stormglass_invocations_unhandled_total[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: 'Runs have failed, and no handler has taken them on. The page Runs has them under To do.'
