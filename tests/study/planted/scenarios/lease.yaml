orrery: 1
title: Two workers that elect a leader with an etcd lease
run_for: 20s
system:
  coordinator: { kind: etcd }
  worker:
    kind: scheduled-job
    count: 2
    service_time: 400ms
    calls: { store: { timeout: 200ms } }
    election: { coordinator: coordinator, recipe: etcd, lease_duration: 2s }
  store: { kind: service, data: key-value, service_time: 1ms }
