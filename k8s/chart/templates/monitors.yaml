{{- if .Values.monitoring.enabled -}}
{{- $servers := dict "centralita" .Values.secrets.nodeTls -}}
{{- if .Values.web.enabled }}{{ $_ := set $servers "centralita-web" .Values.secrets.webTls }}{{ end -}}
{{- if (.Values.media).enabled }}{{ $_ := set $servers "centralita-media" .Values.secrets.mediaTls }}{{ end -}}
{{- range $name, $secret := $servers }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ toJson $.Values.monitoring.labels }}
spec:
  # Alerts and dashboards select the jobs that begin with centralita.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels: {app.kubernetes.io/name: {{ $name }}}
  podMetricsEndpoints:
    - port: health
      path: /metrics
      interval: {{ $.Values.monitoring.interval }}
      # A node keeps its name across restarts, but not its address.
      relabelings:
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
      {{- if ne $.Values.tls "off" }}
      scheme: https
      tlsConfig:
        serverName: {{ $name }}
        ca:
          secret: {name: {{ $secret }}, key: ca.crt}
      {{- end }}
      {{- if ne $.Values.tokens "off" }}
      authorization:
        credentials: {name: {{ $.Values.secrets.monitorToken }}, key: token}
      {{- end }}
{{- end }}
{{- with .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: centralita
  labels: {{ toJson $.Values.monitoring.labels }}
spec:
  groups: {{- (fromYaml .).groups | required "monitoring.rules is no rule file: pass one with --set-file" | toYaml | nindent 4 }}
{{- end }}
{{- end }}
