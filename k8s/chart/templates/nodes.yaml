{{- $nodes := dict "root" . "name" "centralita" "own" .Values.nodes -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: centralita
spec:
  serviceName: centralita-nodes
  replicas: {{ .Values.nodes.replicas }}
  # The first node alone would wait for the others for ever.
  podManagementPolicy: Parallel
  # DNS caches keep a restarted node's former address for 30 s by default: the next node stops after that.
  minReadySeconds: 30
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector:
    matchLabels: {app.kubernetes.io/name: centralita}
  template:
    {{- include "centralita.pod" $nodes | nindent 4 }}
      # A handover usually takes a second or two.
      terminationGracePeriodSeconds: 60
      containers:
        - name: centralita
          args:
            - serve
            - --data=/var/lib/centralita
            - --listen=0.0.0.0:7400
            - --advertise={{ include "centralita.address" "$(POD_NAME)" }}
            - --join={{ include "centralita.founders" . }}
            {{- if .Values.nodes.bootstrap }}
            - --bootstrap-expect=3
            {{- end }}
            - --log-format=json
          {{- include "centralita.container" $nodes | nindent 10 }}
            # Empty before Kubernetes 1.35.
            - name: CENTRALITA_ZONE
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
            # For `ctl` in this pod: a name that the certificate has.
            - {name: CENTRALITA_TARGET, value: "{{ include "centralita.address" "$(POD_NAME)" }}"}
            {{- include "centralita.serverEnv" . | nindent 12 }}
          ports:
            - {name: grpc, containerPort: 7400}
            - {name: health, containerPort: 7401}
          {{- include "centralita.probes" . | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/centralita}
            - {name: secrets, mountPath: /run/centralita, readOnly: true}
      volumes:
        {{- include "centralita.secretsVolume" . | nindent 8 }}
              {{- if ne .Values.tls "off" }}
              {{- include "centralita.secret" (list .Values.secrets.nodeTls "" "tls.crt" "tls.key" "ca.crt") | nindent 14 }}
              {{- end }}
              {{- if ne .Values.tokens "off" }}
              {{- include "centralita.secret" (list .Values.secrets.tokenKeys "" "keys.json") | nindent 14 }}
              {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec: {{- include "centralita.claim" .Values.nodes.storage | nindent 8 }}
