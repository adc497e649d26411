apiVersion: v2
name: centralita
description: Centralita's nodes, web tier and backups. One release per namespace.
type: application
version: 0.1.0
appVersion: 0.1.0
# Earlier controllers ignore minReadySeconds in rollouts of parallel StatefulSets.
kubeVersion: ">=1.34.0-0"
