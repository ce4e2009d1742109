# Each alert fires for the cluster `bad` after its delay, and never for `good`.
rule_files: [alerts.yml]
evaluation_interval: 30s
tests:
  - interval: 1m
    input_series:
      - series: 'hatui_up{cluster="bad"}'
        values: '0+0x15'
      - series: 'hatui_up{cluster="good"}'
        values: '1+0x15'
    alert_rule_test:
      - {alertname: HatuiNoData, eval_time: 90s}
      - alertname: HatuiNoData
        eval_time: 2m
        exp_alerts:
          - exp_labels: {cluster: 'bad', severity: 'critical'}
            exp_annotations: {summary: 'bad: no current data of the cluster'}
  - interval: 1m
    input_series:
      - series: 'hatui_data_timestamp_seconds{cluster="bad"}'
        values: '0+0x15'
      - series: 'hatui_data_timestamp_seconds{cluster="good"}'
        values: '0+60x15'
    alert_rule_test:
      - alertname: HatuiMetricsStale
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: 'bad', severity: 'critical'}
            exp_annotations: {summary: 'bad: hatui metrics no longer writes its file'}
  - interval: 1m
    input_series:
      - series: 'hatui_service_down{cluster="bad", service="web"}'
        values: '1+0x15'
      - series: 'hatui_service_down{cluster="good", service="web"}'
        values: '0+0x15'
    alert_rule_test:
      - {alertname: ClusterServiceDown, eval_time: 30s}
      - alertname: ClusterServiceDown
        eval_time: 1m
        exp_alerts:
          - exp_labels: {cluster: 'bad', service: 'web', severity: 'critical'}
            exp_annotations: {summary: 'bad: web is down'}
  - interval: 1m
    input_series:
      - series: 'hatui_finding{cluster="bad", id="node-offline", subject="n2", ignored="false", severity="warning"}'
        values: '1+0x15'
      - series: 'hatui_finding{cluster="good", id="node-offline", subject="n2", ignored="true", severity="warning"}'
        values: '1+0x15'
    alert_rule_test:
      - alertname: ClusterNodeLost
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: 'bad', id: 'node-offline', subject: 'n2', ignored: 'false', severity: 'warning'}
            exp_annotations: {summary: 'bad: n2 is lost or offline'}
  - interval: 1m
    input_series:
      - series: 'hatui_service_can_fail_over{cluster="bad", service="web", node="n1"}'
        values: '0+0x15'
      - series: 'hatui_service_can_fail_over{cluster="good", service="web", node="n1"}'
        values: '1+0x15'
    alert_rule_test:
      - {alertname: ClusterCannotFailOver, eval_time: 570s}
      - alertname: ClusterCannotFailOver
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: 'bad', service: 'web', node: 'n1', severity: 'warning'}
            exp_annotations: {summary: 'bad: web stays down if n1 is lost'}
  - interval: 1m
    input_series:
      - series: 'hatui_finding{cluster="bad", id="drbd-split-brain", subject="store", ignored="false", severity="critical"}'
        values: '1+0x15'
      - series: 'hatui_finding{cluster="good", id="drbd-split-brain", subject="store", ignored="true", severity="critical"}'
        values: '1+0x15'
    alert_rule_test:
      - {alertname: ClusterCritical, eval_time: 30s}
      - alertname: ClusterCritical
        eval_time: 1m
        exp_alerts:
          - exp_labels: {cluster: 'bad', id: 'drbd-split-brain', subject: 'store', ignored: 'false', severity: 'critical'}
            exp_annotations: {summary: 'bad: drbd-split-brain (store)'}
  - interval: 1m
    input_series:
      - series: 'hatui_finding{cluster="bad", id="link-down", subject="1", ignored="false", severity="warning"}'
        values: '1+0x15'
      - series: 'hatui_finding{cluster="good", id="link-down", subject="1", ignored="true", severity="warning"}'
        values: '1+0x15'
    alert_rule_test:
      - {alertname: ClusterDegraded, eval_time: 570s}
      - alertname: ClusterDegraded
        eval_time: 10m
        exp_alerts:
          - exp_labels: {cluster: 'bad', id: 'link-down', subject: '1', ignored: 'false', severity: 'warning'}
            exp_annotations: {summary: 'bad: link-down (1)'}
  - interval: 1m
    input_series:
      - series: 'hatui_last_downtime_timestamp_seconds{cluster="bad", service="web"}'
        values: '0+0x15'
      - series: 'hatui_last_downtime_timestamp_seconds{cluster="good", service="web"}'
        values: '-7200+0x15'
    alert_rule_test:
      - alertname: ClusterHadDowntime
        eval_time: 4m
        exp_alerts:
          - exp_labels: {cluster: 'bad', service: 'web', severity: 'info'}
            exp_annotations: {summary: 'bad: web was down in the last hour'}
  - interval: 1m
    input_series:
      - series: 'hatui_up{cluster="bad"}'
        values: '1 stale'
      - series: 'hatui_up{cluster="good"}'
        values: '1+0x15'
    alert_rule_test:
      - {alertname: HatuiMetricsMissing, eval_time: 5m}
      - alertname: HatuiMetricsMissing
        eval_time: 6m
        exp_alerts:
          - exp_labels: {cluster: 'bad', severity: 'critical'}
            exp_annotations: {summary: 'bad: its metrics are gone'}
  - interval: 1m
    input_series:
      - series: 'hatui_failover_checked{cluster="bad"}'
        values: '0+0x70'
      - series: 'hatui_failover_checked{cluster="busy"}'
        values: '0+0x40 1 0+0x28'
      - series: 'hatui_failover_checked{cluster="good"}'
        values: '1+0x70'
      - series: 'hatui_fence_device_verified{cluster="good", device="fence-a", node="a"}'
        values: '0+0x70'
    alert_rule_test:
      - {alertname: ClusterFailoverNotChecked, eval_time: 59m}
      - alertname: ClusterFailoverNotChecked
        eval_time: 65m
        exp_alerts:
          - exp_labels: {cluster: 'bad', severity: 'warning'}
            exp_annotations: {summary: 'bad: the next failover is not checked; hatui status says why'}
    promql_expr_test:
      - {expr: 'ALERTS{cluster="good"}', eval_time: 65m, exp_samples: []}
  # Planned work silences its own findings, until its turn ends after 20 min.
  - interval: 1m
    input_series:
      - series: 'hatui_planned_work{cluster="shop", kind="rolling", node="n2"}'
        values: '1+0x20 stale'
      - series: 'hatui_finding_planned{cluster="shop", id="node-offline", subject="n2"}'
        values: '1+0x20 stale'
      - series: 'hatui_finding_planned{cluster="shop", id="drbd-disconnected", subject="store n1-n2"}'
        values: '1+0x20 stale'
      - series: 'hatui_finding{cluster="shop", id="node-offline", subject="n2", ignored="false", severity="warning"}'
        values: '1+0x25'
      - series: 'hatui_finding{cluster="shop", id="drbd-disconnected", subject="store n1-n2", ignored="false", severity="warning"}'
        values: '1+0x25'
      - series: 'hatui_service_can_fail_over{cluster="shop", service="web", node="n1"}'
        values: '0+0x25'
      - series: 'hatui_last_downtime_timestamp_seconds{cluster="shop", service="web"}'
        values: '0+0x25'
      - series: 'hatui_last_downtime_planned{cluster="shop", service="web"}'
        values: '1+0x25'
    promql_expr_test:
      - {expr: 'ALERTS', eval_time: 19m, exp_samples: []}
    alert_rule_test:
      - alertname: ClusterNodeLost
        eval_time: 22m
        exp_alerts:
          - exp_labels: {cluster: 'shop', id: 'node-offline', subject: 'n2', ignored: 'false', severity: 'warning'}
            exp_annotations: {summary: 'shop: n2 is lost or offline'}
