"""The rehearsal's Kubernetes: a real control plane, and imitated machines."""
