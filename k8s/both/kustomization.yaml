# The first of the two rollouts that close an open cluster: TLS and tokens are optional.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: centralita
      spec:
        template:
          spec:
            containers:
              - name: centralita
                env:
                  - {name: CENTRALITA_TLS, value: both}
                  - {name: CENTRALITA_TOKENS, value: both}
