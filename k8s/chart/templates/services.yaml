# For callers: any node serves them.
apiVersion: v1
kind: Service
metadata:
  name: centralita
spec:
  selector: {app.kubernetes.io/name: centralita}
  ports:
    - name: grpc
      port: 7400
      targetPort: grpc
      appProtocol: {{ eq .Values.tls "off" | ternary "kubernetes.io/h2c" "tcp" }}
---
# A name for each node.
apiVersion: v1
kind: Service
metadata:
  name: centralita-nodes
spec:
  selector: {app.kubernetes.io/name: centralita}
  clusterIP: None
  # Nodes that are not ready must find each other, to found the cluster and to elect.
  publishNotReadyAddresses: true
  ports:
    - {name: grpc, port: 7400, targetPort: grpc, appProtocol: tcp}
