apiVersion: v2
name: aegis
description: A decision ledger with signed votes and certificates that anyone can verify
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.30.0-0"
