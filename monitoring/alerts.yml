# Alert rules for the metrics of `hatui metrics`. Tests: promtool test rules alerts.test.yml
groups:
  - name: hatui
    rules:
      - alert: HatuiNoData
        expr: hatui_up == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: no current data of the cluster"
      - alert: HatuiMetricsStale
        expr: time() - hatui_data_timestamp_seconds > 180
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: hatui metrics no longer writes its file"
      - alert: ClusterServiceDown
        expr: hatui_service_down == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.service }} is down"
      - alert: ClusterNodeLost
        expr: hatui_finding{id=~"node-unclean|node-offline", ignored="false"} unless on (cluster, id, subject) hatui_finding_planned
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.subject }} is lost or offline"
      - alert: ClusterCannotFailOver
        expr: hatui_service_can_fail_over == 0 unless on (cluster) hatui_planned_work
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.service }} stays down if {{ $labels.node }} is lost"
      - alert: ClusterFailoverNotChecked
        expr: hatui_failover_checked == 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: the next failover is not checked; hatui status says why"
      - alert: ClusterCritical
        expr: hatui_finding{severity="critical", ignored="false", id!="blind"} unless on (cluster, id, subject) hatui_finding_planned
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.id }} ({{ $labels.subject }})"
      - alert: ClusterDegraded
        expr: hatui_finding{severity="warning", ignored="false", id!~"node-offline|no-failover"} unless on (cluster, id, subject) hatui_finding_planned
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.id }} ({{ $labels.subject }})"
      - alert: ClusterHadDowntime
        expr: time() - hatui_last_downtime_timestamp_seconds < 3600 unless on (cluster, service) hatui_last_downtime_planned == 1
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.service }} was down in the last hour"
      - alert: HatuiMetricsMissing
        expr: max_over_time(hatui_up[1d]) unless on (cluster) hatui_up
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: its metrics are gone"
