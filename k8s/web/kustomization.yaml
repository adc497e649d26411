# The web tier. Patch CENTRALITA_WEB_URL and CENTRALITA_WEB_PUBLIC_URL.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [web.yaml]
