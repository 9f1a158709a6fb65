# promtool test rules alerts_test.yml
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - series: derrno_errors_total{instance="a", domain="zookeeper", name="CONNECTIONLOSS", effect="maybe_applied", doubt="unknown"}
        values: 7x89 7+20x10
      # Neither of these codes fires MaybeApplied.
      - series: derrno_errors_total{instance="a", domain="http", name="Not Found", effect="maybe_applied", doubt="earlier_copy"}
        values: 0+3x100
      - series: derrno_errors_total{instance="a", domain="sqlite", name="SQLITE_BUSY", effect="not_applied"}
        values: 0+3x100
    alert_rule_test:
      - eval_time: 80m
        alertname: MaybeApplied
        exp_alerts: []
      - eval_time: 100m
        alertname: MaybeApplied
        exp_alerts:
          - exp_labels: {instance: a, domain: zookeeper, name: CONNECTIONLOSS, doubt: unknown}
            exp_annotations:
              summary: 'zookeeper CONNECTIONLOSS: if this was a write, it may have been applied'
              description: Verify writes before retrying. `derrno explain 'CONNECTIONLOSS'` has details.
      - eval_time: 100m
        alertname: ErrorRateRising
        exp_alerts:
          - exp_labels: {instance: a, domain: zookeeper, name: CONNECTIONLOSS}
            exp_annotations:
              summary: zookeeper CONNECTIONLOSS is five times as frequent as an hour ago
