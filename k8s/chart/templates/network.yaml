{{- /* A rule with an empty `from` would admit all, so it is left out. */ -}}
{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: centralita
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: centralita}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7400}]
      from:
        {{- range list "centralita" "centralita-web" "centralita-backup" }}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: {{ . }}}
        {{- end }}
        {{- with .Values.networkPolicy.callers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- with .Values.networkPolicy.monitors }}
    - ports: [{port: 7401}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: centralita-web
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: centralita-web}
  policyTypes: [Ingress]
  ingress:
    {{- range $peers, $port := dict "customers" 7481 "staff" 7480 "monitors" 7401 }}
    {{- with get $.Values.networkPolicy $peers }}
    - ports: [{port: {{ $port }}}] # {{ $peers }}
      from: {{- toYaml . | nindent 8 }}
        {{- if and (eq $peers "staff") (include "centralita.staffIsOpen" $) }}
        - ipBlock: {cidr: 0.0.0.0/0}
        - ipBlock: {cidr: "::/0"}
        {{- end }}
    {{- end }}
    {{- end }}
    {{- $sip := .Values.web.sip | default dict }}
    {{- if and $sip.ports .Values.networkPolicy.exchanges }}
    - ports: {{- toYaml $sip.ports | nindent 8 }}
      from: {{- toYaml .Values.networkPolicy.exchanges | nindent 8 }}
        # The other pods pass calls on to the one that holds the line.
        - podSelector:
            matchLabels: {app.kubernetes.io/name: centralita-web}
    {{- end }}
{{- with .Values.networkPolicy.webEgress }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: centralita-web-egress
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: centralita-web}
  policyTypes: [Egress]
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]
    - ports: [{port: 7400}]
      to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: centralita}
    {{- with $sip.ports }}
    - ports: {{- toYaml . | nindent 8 }}
      to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: centralita-web}
    {{- end }}
    {{- if ($.Values.media).enabled }}
    # Media servers have their machines' addresses, which no selector matches.
    - ports: [{port: 7490}]
    {{- end }}
    {{- $credentials := include "centralita.filesCredentials" $ }}
    {{- if eq $credentials "podIdentity" }}
    - ports: [{port: 80}]
      to: [{ipBlock: {cidr: 169.254.170.23/32}}, {ipBlock: {cidr: "fd00:ec2::23/128"}}]
    {{- else if eq $credentials "instanceRole" }}
    - ports: [{port: 80}]
      to: [{ipBlock: {cidr: 169.254.169.254/32}}]
    {{- end }}
    {{- toYaml . | nindent 4 }}
{{- end }}
{{- end }}
