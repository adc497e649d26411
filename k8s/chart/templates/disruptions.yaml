# One eviction at a time: a shard needs two of its three replicas.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: centralita
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: centralita}
