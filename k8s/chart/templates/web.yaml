{{- if .Values.web.enabled -}}
{{- $web := dict "root" . "name" "centralita-web" "own" .Values.web "usesFiles" true -}}
{{- $secrets := .Values.secrets -}}
{{- $sip := .Values.web.sip | default dict -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: centralita-web
spec:
  replicas: {{ .Values.web.replicas }}
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/name: centralita-web}
  template:
    {{- include "centralita.pod" $web | nindent 4 }}
      # Its sockets move to the other instances within 40 s.
      terminationGracePeriodSeconds: 60
      containers:
        - name: web
          args: [web]
          {{- include "centralita.container" $web | nindent 10 }}
            - {name: CENTRALITA_TARGET, value: "{{ include "centralita.founders" . }}"}
            - {name: CENTRALITA_LOG_FORMAT, value: json}
            - {name: CENTRALITA_WEB, value: "0.0.0.0:7480"}
            - {name: CENTRALITA_WEB_URL, value: {{ quote .Values.web.url }}}
            - {name: CENTRALITA_WEB_PUBLIC, value: "0.0.0.0:7481"}
            - {name: CENTRALITA_WEB_PUBLIC_URL, value: {{ quote .Values.web.publicUrl }}}
            {{- with .Values.web.proxies }}
            - {name: CENTRALITA_WEB_PROXIES, value: {{ join "," . | quote }}}
            {{- end }}
            {{- with .Values.web.privateNetworks }}
            - {name: CENTRALITA_WEBHOOK_NETWORKS, value: {{ join "," . | quote }}}
            {{- end }}
            {{- if not (kindIs "invalid" .Values.web.planningWorkers) }}
            - {name: CENTRALITA_PLANNING_WORKERS, value: {{ quote .Values.web.planningWorkers }}}
            {{- end }}
            {{- with $sip.address }}
            - {name: CENTRALITA_SIP_ADDRESS, value: {{ quote . }}}
            {{- end }}
            {{- if (.Values.media).enabled }}
            - {name: CENTRALITA_MEDIA_SERVERS, value: "centralita-media.$(POD_NAMESPACE).svc:7490"}
            - {name: CENTRALITA_MEDIA_SECRET_FILE, value: /run/centralita/media.secret}
            {{- end }}
            {{- with .Values.web.turnServers }}
            - {name: CENTRALITA_TURN_SERVERS, value: {{ join "," . | quote }}}
            - {name: CENTRALITA_TURN_SECRET_FILE, value: /run/centralita/turn.secret}
            {{- end }}
            {{- with $secrets.smtp }}
            - name: CENTRALITA_SMTP
              valueFrom:
                secretKeyRef: {name: {{ . }}, key: url}
            {{- end }}
            {{- include "centralita.storeEnv" . | nindent 12 }}
            - {name: CENTRALITA_STORE_KEY_FILE, value: /run/centralita/messages.key}
            {{- include "centralita.serverEnv" . | nindent 12 }}
            {{- if ne .Values.tokens "off" }}
            - {name: CENTRALITA_TOKEN_SIGNING_KEY, value: /run/centralita/tier.key}
            {{- end }}
            {{- if $secrets.publicTls }}
            - {name: CENTRALITA_WEB_TLS_CERT, value: /run/centralita/public-tls.crt}
            - {name: CENTRALITA_WEB_TLS_KEY, value: /run/centralita/public-tls.key}
            {{- end }}
            {{- with .Values.web.oidc }}
            - {name: CENTRALITA_OIDC_ISSUER, value: {{ quote .issuer }}}
            - {name: CENTRALITA_OIDC_CLIENT_ID, value: {{ quote .clientId }}}
            - {name: CENTRALITA_OIDC_CLIENT_SECRET_FILE, value: /run/centralita/client-secret}
            {{- with .clientAuth }}
            - {name: CENTRALITA_OIDC_CLIENT_AUTH, value: {{ quote . }}}
            {{- end }}
            {{- if .trustEmail }}
            - {name: CENTRALITA_OIDC_TRUST_EMAIL, value: "true"}
            {{- end }}
            {{- end }}
          ports:
            - {name: staff, containerPort: 7480}
            - {name: public, containerPort: 7481}
            - {name: health, containerPort: 7401}
            {{- range $sip.ports }}
            - {name: sip-{{ lower .protocol }}-{{ .port }}, containerPort: {{ .port }}, protocol: {{ .protocol }}}
            {{- end }}
          {{- include "centralita.probes" . | nindent 10 }}
          volumeMounts:
            - {name: secrets, mountPath: /run/centralita, readOnly: true}
      volumes:
        {{- include "centralita.secretsVolume" . | nindent 8 }}
              {{- include "centralita.secret" (list $secrets.webKeys "" "messages.key") | nindent 14 }}
              {{- if ne .Values.tls "off" }}
              {{- include "centralita.secret" (list $secrets.webTls "" "tls.crt" "tls.key" "ca.crt") | nindent 14 }}
              {{- end }}
              {{- if ne .Values.tokens "off" }}
              {{- include "centralita.secret" (list $secrets.webKeys "" "tier.key") | nindent 14 }}
              {{- include "centralita.secret" (list $secrets.tokenKeys "" "keys.json") | nindent 14 }}
              {{- end }}
              {{- if (.Values.media).enabled }}
              {{- include "centralita.secret" (list $secrets.media "" "media.secret") | nindent 14 }}
              {{- end }}
              {{- if .Values.web.turnServers }}
              {{- include "centralita.secret" (list ($secrets.turn | default "centralita-turn") "" "turn.secret") | nindent 14 }}
              {{- end }}
              {{- with $secrets.publicTls }}
              {{- include "centralita.secret" (list . "public-" "tls.crt" "tls.key") | nindent 14 }}
              {{- end }}
              {{- if .Values.web.oidc }}
              {{- include "centralita.secret" (list $secrets.oidc "" "client-secret") | nindent 14 }}
              {{- end }}
              {{- with .Values.web.authoritySecret }}
              {{- include "centralita.secret" (list . "store-" "ca.crt") | nindent 14 }}
              {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: centralita-web
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: centralita-web}
{{- range $port, $name := dict "staff" "centralita-web" "public" "centralita-public" }}
{{- $service := get $.Values.web (print $port "Service") }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type }}
  {{- if ne $service.type "ClusterIP" }}
  # Limits and network policies need the client's own address.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {app.kubernetes.io/name: centralita-web}
  ports:
    {{- if ne $.Values.tls "off" }}
    - {name: https, port: 443, targetPort: {{ $port }}, appProtocol: https}
    {{- end }}
    {{- if ne $.Values.tls "required" }}
    - {name: http, port: 80, targetPort: {{ $port }}, appProtocol: {{ if $service.h2c }}kubernetes.io/h2c{{ else }}http{{ end }}}
    {{- end }}
{{- end }}
{{- with $sip.service }}
---
apiVersion: v1
kind: Service
metadata:
  name: centralita-sip
  {{- with .annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .type }}
  {{- if ne .type "ClusterIP" }}
  # Calls are taken from the exchange's own address alone.
  externalTrafficPolicy: Local
  {{- end }}
  selector: {app.kubernetes.io/name: centralita-web}
  ports:
    {{- range $sip.ports }}
    - {name: sip-{{ lower .protocol }}-{{ .port }}, port: {{ .port }}, protocol: {{ .protocol }}}
    {{- end }}
{{- end }}
{{- end }}
