# Prometheus alerts for the output of `derrno scan --metrics`. README.md explains how to export it.
groups:
  - name: derrno
    rules:
      # A code such as HTTP 404 is in doubt only if the request was sent twice. Remove the condition
      # on `doubt` if your clients or proxies resend writes.
      - alert: MaybeApplied
        expr: >-
          sum by (instance, domain, name, doubt)
          (increase(derrno_errors_total{effect="maybe_applied", doubt!="earlier_copy"}[10m])) > 0
        annotations:
          summary: '{{ $labels.domain }} {{ $labels.name }}: if this was a write, it may have been applied'
          description: Verify writes before retrying. `derrno explain '{{ $labels.name }}'` has details.
      - alert: ErrorRateRising
        expr: >-
          sum by (instance, domain, name) (increase(derrno_errors_total[10m]))
          > 5 * sum by (instance, domain, name) (increase(derrno_errors_total[10m] offset 1h)) + 10
        annotations:
          summary: '{{ $labels.domain }} {{ $labels.name }} is five times as frequent as an hour ago'
