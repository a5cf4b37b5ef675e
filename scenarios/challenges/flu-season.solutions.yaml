short-blocks:
  - shards at samples
  - shards at samples
  - system.directory.placement = slots
  - system.directory.keys_per_tag = 15
