# Nodes and backups. They need the Secrets of k8s/secrets.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [services.yaml, nodes.yaml, disruptions.yaml, network.yaml, backup.yaml]
