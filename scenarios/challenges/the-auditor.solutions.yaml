events: [event-store, version-check, stable-ids, snapshots]
