  web: { kind: service, count: 2, deployment: {} }
