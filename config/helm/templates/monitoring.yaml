{{- include "aegis.cleanValues" . }}
{{- $name := include "aegis.name" . }}
{{- $cluster := printf "%s/%s" .Release.Namespace $name }}
{{- if .Values.monitoring.prometheus }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "aegis.metadata" (list $ "monitoring" "" $.Values.monitoring.labels) | nindent 2 }}
spec:
  # The headless Service also has the pods that are not ready.
  selector: {matchLabels: {{ include "aegis.selector" (list . "node") }}}
  endpoints:
    - port: api
      scheme: https
      interval: 15s
      tlsConfig:
        ca: {configMap: {name: {{ $name }}-trust, key: ca.pem}}
        serverName: {{ include "aegis.service" . }}
      relabelings:
        - {action: replace, targetLabel: job, replacement: aegis}
        - {action: replace, targetLabel: cluster, replacement: {{ quote $cluster }}}
        # A pod keeps its name, but not its address.
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "aegis.metadata" (list $ "monitoring" "" $.Values.monitoring.labels) | nindent 2 }}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: aegis, app.kubernetes.io/instance: {{ quote $name }}}}
  podMetricsEndpoints:
    - port: metrics
      interval: 15s
      relabelings:
        - {action: replace, targetLabel: job, sourceLabels: [__meta_kubernetes_pod_container_name], replacement: aegis-$1}
        # The alerts take other jobs with "aegis" in their names for nodes.
        - {action: replace, targetLabel: job, sourceLabels: [job], regex: aegis-mirror, replacement: mirror}
        - {action: replace, targetLabel: cluster, replacement: {{ quote $cluster }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_container_name], replacement: {{ $name }}-$1}
{{- range $file, $isWanted := dict "alerts" true "mirror_alerts" .Values.mirror.enabled }}
{{- if $isWanted }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "aegis.metadata" (list $ "monitoring" (replace "_" "-" $file) $.Values.monitoring.labels) | nindent 2 }}
spec: {{- $.Files.Get (printf "files/%s.yml" $file) | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.monitoring.dashboards }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "aegis.metadata" (list $ "monitoring" "dashboards" (dict "grafana_dashboard" "1")) | nindent 2 }}
data: {{- (.Files.Glob "files/dashboards/*.json").AsConfig | nindent 2 }}
{{- end }}
