  etcd: { kind: etcd, count: 3 }
  configured: { kind: service, config: { from: etcd, key: api }, calls: { backend: { timeout: 1s } } }
