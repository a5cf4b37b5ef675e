read-model-and-hedging:
  - read-model (2)
  - topic
  - hedging
  - system.depot.calls.addresses.hedge.delay = 300ms
shards-cache-and-ambassador:
  - shards (2)
  - cache at parcels-router
  - topic
  - ambassador at depot -> addresses
  - system.addresses-proxy.calls.addresses.timeout = 300ms
