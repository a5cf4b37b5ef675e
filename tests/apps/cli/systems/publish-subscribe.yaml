  broker: { kind: broker, count: 2, replication_factor: 2, calls: { kraft: { timeout: 500ms, balance: leader } } }
  kraft: { kind: controller }
  orders: { kind: topic }
  packer: { kind: subscriber, subscribes_to: orders }
