# A restore of the latest backup. Patch BACKUP for another one.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [restore.yaml]
