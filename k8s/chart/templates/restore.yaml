{{- if .Values.restore.from -}}
{{- /* Scheduled like a node, since the first node's volume is bound where this pod runs. */ -}}
{{- $own := dict "pod" .Values.nodes.pod "env" .Values.backup.env "resources" .Values.backup.resources -}}
{{- $restore := dict "root" . "name" "centralita-restore" "own" $own -}}
# Fills the first node's volume and the database, which must both be empty: docs/operate/kubernetes-maintenance.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: centralita-restore
spec:
  backoffLimit: 0
  template:
    {{- include "centralita.pod" $restore | nindent 4 }}
      restartPolicy: Never
      containers:
        - name: restore
          command: [sh, -euc]
          args:
            - |
              cd "/backup/$BACKUP"
              centralita restore cluster --data /var/lib/centralita --cluster "$CENTRALITA_CLUSTER" \
                --advertise {{ include "centralita.address" "centralita-0" }}
              if [ -f messages.sqlite ]; then
                : "${CENTRALITA_STORE:?the backup has messages: create the Secret {{ .Values.secrets.store }}}"
                centralita store restore messages.sqlite
              fi
          {{- include "centralita.container" $restore | nindent 10 }}
            - {name: BACKUP, value: {{ quote .Values.restore.from }}}
            {{- include "centralita.storeEnv" . | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/centralita}
            - {name: backup, mountPath: /backup}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.web.authoritySecret }}
            - {name: secrets, mountPath: /run/centralita, readOnly: true}
            {{- end }}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-centralita-0}
        - name: backup
          persistentVolumeClaim: {claimName: {{ .Values.backup.existingClaim | default "centralita-backup" }}}
        - {name: tmp, emptyDir: {}}
        {{- with .Values.web.authoritySecret }}
        {{- include "centralita.secretsVolume" . | nindent 8 }}
              {{- include "centralita.secret" (list . "store-" "ca.crt") | nindent 14 }}
        {{- end }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-centralita-0
  labels: {app.kubernetes.io/name: centralita}
  annotations: {helm.sh/resource-policy: keep}
spec: {{- include "centralita.claim" .Values.nodes.storage | nindent 2 }}
{{- end }}
