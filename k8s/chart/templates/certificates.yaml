{{- if .Values.certManager.enabled -}}
{{- $namespace := .Release.Namespace -}}
{{- $suffixes := list "" (print "." $namespace) (print "." $namespace ".svc") (print "." $namespace ".svc.cluster.local") -}}
{{- $issuer := .Values.certManager.issuerRef | default (dict "name" "centralita-ca") -}}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: centralita-node
spec:
  secretName: {{ .Values.secrets.nodeTls }}
  issuerRef: {{- toYaml $issuer | nindent 4 }}
  commonName: centralita
  privateKey: {algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Always}
  usages: [digital signature, server auth, client auth]
  uris: ["centralita://{{ .Values.cluster }}/node"]
  dnsNames:
    - "*.centralita-nodes.{{ $namespace }}.svc"
    {{- range $suffixes }}
    - centralita{{ . }}
    {{- end }}
{{- if .Values.web.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: centralita-web
spec:
  secretName: {{ .Values.secrets.webTls }}
  issuerRef: {{- toYaml $issuer | nindent 4 }}
  commonName: centralita-web
  privateKey: {algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Always}
  usages: [digital signature, server auth]
  dnsNames:
    - {{ (urlParse .Values.web.url).hostname }}
    - {{ (urlParse .Values.web.publicUrl).hostname }}
    {{- range $suffixes }}
    - centralita-web{{ . }}
    - centralita-public{{ . }}
    {{- end }}
{{- end }}
{{- if (.Values.media).enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: centralita-media
spec:
  secretName: {{ .Values.secrets.mediaTls }}
  issuerRef: {{- toYaml $issuer | nindent 4 }}
  commonName: centralita-media
  privateKey: {algorithm: ECDSA, encoding: PKCS8, rotationPolicy: Always}
  usages: [digital signature, server auth]
  dnsNames:
    {{- range $suffixes }}
    - centralita-media{{ . }}
    {{- end }}
{{- end }}
{{- if not .Values.certManager.issuerRef }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: centralita-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: centralita-ca
spec:
  secretName: centralita-ca
  issuerRef: {name: centralita-self-signed}
  isCA: true
  commonName: Centralita CA
  duration: 87600h
  # A new key would invalidate all certificates at once.
  privateKey: {algorithm: ECDSA, rotationPolicy: Never}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: centralita-ca
spec:
  ca: {secretName: centralita-ca}
{{- end }}
{{- end }}
