{{- /* Not empty if the staff's Service leads outside and networkPolicy.staff is the default, which would shut it. */ -}}
{{- define "centralita.staffIsOpen" -}}
{{- $default := list (dict "namespaceSelector" (dict "matchLabels" (dict "centralita-staff" "true"))) -}}
{{- if and .Values.web.enabled (ne .Values.web.staffService.type "ClusterIP") (deepEqual .Values.networkPolicy.staff $default) -}}
true
{{- end -}}
{{- end -}}
