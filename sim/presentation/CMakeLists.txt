orrery_library(presentation scene LINKS orrery_run_file)
orrery_unit(orrery_presentation general .)
orrery_unit(orrery_presentation patterns ^patterns/)
orrery_unit(orrery_presentation data_patterns "^patterns/(cqrs|event_sourcing|publish_subscribe|sharding)/")
