lease: [leader-election at updater, system.updater.election.lease_duration = 8s]
