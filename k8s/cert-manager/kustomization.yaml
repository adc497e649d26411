# Certificates for the namespace centralita. Patch dnsNames for another one, and for your hosts.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [certificates.yaml]
