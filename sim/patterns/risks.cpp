#include "patterns/risks.h"

namespace orrery {

std::span<const Risk> risks() {
  using enum LossCause;
  using enum Risk::When;
  constexpr std::string_view kCrash = Risk::kCrash, kDiskLost = Risk::kDiskLost;
  constexpr std::string_view kLosesDisk = "loses its disk (disk: lose)";
  constexpr std::string_view kGivesUp = "gives a message up after its last attempt";
  constexpr std::string_view kFromLatest = "continues with the newest message when it has no valid position";
  constexpr std::string_view kReplacedLeader = "trusts the acknowledgement of a leader that has been replaced";
  constexpr std::string_view kDualWrite =
      "commits a write and passes it on in two steps (a dual write); a relay avoids that";
  // Cause, kind, event, setting, value, what happened, text, at most once, when.
  static constexpr Risk kRisks[] = {
      {erased, "database", "standby_promoted", "commit", "asynchronous", "rolled back",
       "acknowledges before its standbys have the write"},
      {erased, "database", "commit_mode_changed", "synchronous_timeout", "", "left unreplicated",
       "falls back to asynchronous commit"},
      {erased, "", kDiskLost, "", "", "erased", kLosesDisk},
      {erased, "database", "standby_promoted", "", "", "rolled back", "promotes a standby that lacks the write"},
      {erased, "shard-directory", "shard_given_up", "", "", "given up", "drops the data of a shard (give-up-shard)"},
      {erased, "shard", "promoted", "hand_over", "redis", "rolled back",
       "acknowledges before its replicas have the write"},
      {erased, "shard", kCrash, "hand_over", "redis", "erased", "acknowledges before the write is on disk"},
      {erased, "quorum-store", "deleted_rows_returned", "grace", "", "undone",
       "purges a tombstone that a replica has missed"},
      {erased, "quorum-store", kCrash, "commitlog_sync", "periodic", "erased",
       "acknowledges before the write is on disk"},
      {erased, "versioned-row", kCrash, "", "", "erased", "keeps its row in memory"},
      {erased, "facade", "", "fencing", "false", "overwritten",
       "lets both systems accept a user's writes during a move"},
      {erased, "facade", "half_written", "dual_writes", "", "written to one system only",
       "writes to both systems without a transaction"},
      {erased, "database", "standby_promoted", "", "", "rolled back after a promotion",
       "lets a replaced primary accept writes", false, around},
      {erased, "shard", "promoted", "hand_over", "redis", "rolled back after a promotion",
       "lets a replaced master accept writes", false, around},
      {erased, "", kCrash, "", "", "erased", ""},
      {shadowed, "", "", "", "", "shadowed by an earlier write with a later timestamp",
       "orders writes by wall clocks, which can differ (last write wins)"},
      {left_behind, "", kDiskLost, "", "", "erased", kLosesDisk},
      {left_behind, "database", "standby_promoted", "commit", "asynchronous", "rolled back",
       "acknowledges before its standbys have the write"},
      {left_behind, "change-capture", "", "reverse", "false", "left in a store that no longer serves the key",
       "does not copy changes back to the legacy system"},
      {left_behind, "facade", "half_written", "dual_writes", "", "written to one system only",
       "writes to both systems without a transaction"},
      {left_behind, "facade", "", "", "", "left in a store that no longer serves the key",
       "moves users to a store that lacks their writes; a change-capture under `captures` copies them"},
      {fallback, "", "", "", "", "never stored",
       "never gets the write, because a call on its path has a fallback that reports success"},
      {unpublished, "service", kCrash, "", "", "not passed on", kDualWrite},
      {unpublished, "", "", "", "", "never passed on", kDualWrite},

      {discarded, "read-model", "", "projection.on_poison", "skip", "skipped", "skips a change that it cannot apply"},
      {discarded, "read-model", "", "projection.repeated", "ignored", "ignored",
       "takes a late increment for a repeated one"},
      {discarded, "event-handler", "", "on_poison", "skip", "skipped", "skips an event that it cannot process"},
      {discarded, "", "", "max_attempts", "", "discarded", kGivesUp},

      {passed, "consumer", "", "commit", "before", "skipped", "commits its offset before processing", true},
      {passed, "event-handler", "", "answers", "before", "skipped", "acknowledges before processing", true},
      {passed, "read-model", kCrash, "projection.checkpoint", "before-view", "skipped",
       "saves its position before its view", true},
      {passed, "read-model", "", "projection.gaps", "skip", "skipped", "passes a gap in the log for good"},
      {passed, "read-model", "", "projection.gap_timeout", "", "skipped", "stops waiting for a gap in the log"},
      {passed, "database", "slot_invalidated", "slots.limit", "", "deleted", "limits the log that a slot retains"},
      {passed, "database", "standby_promoted", "slots.failover", "false", "skipped",
       "does not copy its replication slots to the standbys", false, later, "relay"},
      {passed, "relay", kCrash, "on_missing_offset", "latest", "skipped", kFromLatest},
      {passed, "relay", kCrash, "confirms", "published", "skipped",
       "lets the store delete log entries before it has saved its position"},
      {passed, "broker", "log_cut", "", "", "skipped after a truncation", "reuses offsets that the consumer has passed",
       false, around},
      {passed, "database", "standby_promoted", "feed.wait_for_standbys", "false", "skipped after a promotion",
       "reuses log positions that a reader has passed", false, around},
      {passed, "consumer", "", "start_from", "latest", "skipped", kFromLatest},
      {passed, "event-handler", "", "start_from", "latest", "skipped", kFromLatest},
      {passed, "", kDiskLost, "", "", "skipped after a restart",
       "reuses log positions that a reader has passed (disk: lose)", false, around},
      {passed, "broker", kCrash, "flush", "", "skipped after a crash", "reuses offsets whose messages were not on disk",
       false, around},

      {gone, "mqtt-client", "", "qos", "0", "not delivered", "uses at-most-once delivery", true},
      {gone, "", kDiskLost, "", "", "erased", kLosesDisk},
      {gone, "broker", "messages_deleted", "retention", "", "deleted", "deletes messages whether or not they were read",
       false, expired},
      {gone, "publisher", "", "acks", "none", "not delivered", "does not wait for the broker's acknowledgement", false,
       on_the_way},
      {gone, "relay", "", "acks", "none", "not delivered", "does not wait for the broker's acknowledgement", false,
       on_the_way},
      {gone, "broker", "partition_led", "unclean_election", "true", "truncated", "elects a leader that is not in sync"},
      {gone, "publisher", "partition_led", "acks", "leader", "truncated", "does not wait for the broker's replicas"},
      {gone, "relay", "partition_led", "acks", "leader", "truncated", "does not wait for the broker's replicas"},
      {gone, "broker", kCrash, "flush", "", "erased", "acknowledges before the message is on disk"},
      {gone, "publisher", "partition_led", "acks", "leader", "truncated after an election", kReplacedLeader, false,
       around},
      {gone, "relay", "partition_led", "acks", "leader", "truncated after an election", kReplacedLeader, false, around},
      {gone, "mqtt-broker", "session_full", "max_queued", "", "dropped", "limits the queue of a session"},
      {gone, "mqtt-broker", kCrash, "persistence", "false", "erased", "keeps its sessions in memory"},
      {gone, "mqtt-broker", kCrash, "", "", "erased", "restarts from its last save"},
      {gone, "mqtt-client", kCrash, "session_expiry", "0ms", "missed after a crash",
       "loses its session while it is offline", false, around},
      {gone, "mqtt-broker", kCrash, "", "", "missed after a crash",
       "restarts without a subscription that it had not saved", false, around},
      {gone, "mqtt-client", "", "clean_start", "true", "not delivered", "discards its session when it connects"},
      {gone, "mqtt-client", "", "client_id", "new", "not delivered", "starts a new session after each restart"},
      {gone, "mqtt-client", "", "session_expiry", "", "not delivered", "loses its session while it is offline"},
      {gone, "topic", "sought", "", "", "skipped", "is told to seek, which drops all earlier messages"},
      {gone, "subscriber", "expired", "retention", "", "expired", "limits how long the topic keeps a message", false,
       expired},
      {gone, "read-model", kCrash, "projection.checkpoint", "before-view", "skipped",
       "saves its position before its view", true},
      {gone, "service", kCrash, "feed.outbox", "false", "left unpublished", "sends an event only from memory"},
      {gone, "event-store", "", "history", "since-snapshot", "deleted", "deletes the events before a snapshot"},
      {gone, "event-store", "truncated", "", "", "deleted", "deletes events that were not delivered (truncate-stream)"},
      {gone, "event-store", "buried", "", "", "deleted", "deletes events that were not delivered (bury-stream)"},
      {gone, "", kDiskLost, "", "", "missed after a restart", "loses its subscriptions with its disk (disk: lose)",
       false, around},
      {taken, "", "", "", "", "marked as sent by another relay",
       "shares one outbox with another group of relays; use reads: capture"},
      {view_erased, "", kDiskLost, "", "", "erased", "loses its disk, and its source no longer has the events"},
      {view_erased, "", "rebuild_ended", "", "", "dropped", "is rebuilt from a source that no longer has the events"},
      {letter_erased, "", kDiskLost, "", "", "set aside, and then erased", kLosesDisk},
      {letter_erased, "broker", "messages_deleted", "retention", "", "set aside, and then deleted",
       "deletes dead letters whether or not they were read", false, expired},
      {letter_erased, "broker", kCrash, "flush", "", "set aside, and then erased",
       "acknowledges before the message is on disk"},
  };
  return kRisks;
}

std::span<const std::string_view> loss_invariants() {
  static constexpr std::string_view kNames[] = {
      "linearizability", "quorum-reads", "commands-once", "both-sides-agree", "all-shown",
      "all-relayed",     "all-handled",  "end-to-end",    "view-is-fold",     "at-least-once-delivery"};
  return kNames;
}

std::span<const std::string_view> difference_invariants() {
  static constexpr std::string_view kNames[] = {"both-sides-agree", "one-record", "view-is-fold", "entity-order",
                                                "no-stale-writes"};
  return kNames;
}

std::span<const std::string_view> difference_metrics() {
  static constexpr std::string_view kNames[] = {"data_differing", "drift_found", "half_written"};
  return kNames;
}

std::span<const std::string_view> once_invariants() {
  static constexpr std::string_view kNames[] = {"once-over-moves", "exactly-once", "commands-once"};
  return kNames;
}

std::string_view cause_of_invariant(std::string_view invariant) {
  return invariant == "view-is-fold" ? "entity-order" : "";
}

std::span<const std::string_view> loss_metrics() {
  static constexpr std::string_view kNames[] = {"data_lost",       "commits_lost",  "writes_lost",
                                                "shadowed_writes", "lost_messages", "events_missed"};
  return kNames;
}

}  // namespace orrery
