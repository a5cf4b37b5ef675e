#include "scenario/migration/old_names.h"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/metrics/fault_delays.h"
#include "patterns/registry.h"
#include "scenario/migration/merged_kinds.h"

namespace orrery::migration {

namespace {

using enum NameKind;

constexpr Rename merged(std::string_view old_name, std::string_view name, std::string_view fields) {
  return {.kind = event, .old_name = old_name, .name = name, .fields = fields};
}

// CHANGELOG.md has the same table.
constexpr Rename kRenames[] = {
    {event, "buried", "stream_deleted"},
    {event, "drift_mended", "drift_repaired"},
    {event, "endpoint_weighed", "endpoint_weight_set"},
    {event, "handed_out", "message_delivered"},
    {event, "held_up_by_copy", "delayed_by_shadow"},
    {event, "lined_up", "message_queued"},
    {event, "only_late", "recheck_passed"},
    {event, "position_deleted", "offset_out_of_range"},
    {event, "sent_on", "message_forwarded"},
    {event, "shard_given_up", "shard_abandoned"},
    {event, "sides_alike", "in_sync_confirmed"},
    {event, "stayed_too_long", "poll_interval_exceeded"},
    {event, "taken_back", "message_requeued"},
    {event, "too_many_copies", "shadow_skipped"},
    merged("acted_on", "message_done", Rename::kRetired),
    merged("change_failed", "work_failed", "---a"),
    merged("event_finished", "message_done", Rename::kRetired),
    merged("event_handled", "message_done", "--ac"),
    merged("event_parked", "dead_lettered", "p-ba"),
    merged("handler_blocked", "consumer_blocked", "--bc"),
    merged("handler_subscribed", "subscribed", "pabc"),
    merged("message_carried", "message_done", Rename::kRetired),
    merged("relayed", "message_done", "--cb"),
    {fault, "bury-stream", "delete-stream"},
    {fault, "give-up-shard", "abandon-shard"},
    {fault, "weigh-endpoint", "set-endpoint-weight"},
    {invariant, "all-handled", "no-lost-writes"},
    {invariant, "all-relayed", "no-lost-writes"},
    {invariant, "all-shown", "no-lost-writes"},
    {invariant, "at-least-once-delivery", "no-lost-writes"},
    {invariant, "at-most-once-delivery", "no-duplicate-writes"},
    {invariant, "commands-once", "no-duplicate-writes"},
    {invariant, "committed-is-kept", "committed-is-durable"},
    {invariant, "confirmed-is-kept", "confirmed-is-checkpointed"},
    {invariant, "copy-delays-nobody", "shadow-adds-no-latency"},
    {invariant, "copy-without-effect", "shadow-without-side-effects"},
    {invariant, "effects-once", "no-duplicate-writes"},
    {invariant, "end-to-end", "no-lost-writes"},
    {invariant, "hand-outs", "delivery-limits"},
    {invariant, "none-left-out", "no-lost-writes"},
    {invariant, "nothing-lost", "no-lost-writes"},
    {invariant, "once-over-moves", "no-duplicate-writes"},
    {invariant, "one-record", "single-system-of-record"},
    {invariant, "rebuilt-is-live", "rebuild-caught-up"},
    {invariant, "sessions-kept", "session-delivery"},
    {invariant, "sound-entities", "valid-aggregates"},
    {invariant, "unchanged-past", "immutable-log"},
    {invariant, "users-stay", "sticky-canary"},
    {invariant, "view-is-fold", "view-matches-source"},
    {metric, "changes_shown", "changes_applied"},
    {metric, "copies", "shadow_requests"},
    {metric, "copies_left_out", "shadow_requests_skipped"},
    {metric, "cpu_utilisation", "cpu_utilization"},
    {metric, "handled_again", "reprocessed"},
    {metric, "held_up_by_copies", "shadow_delay"},
    {metric, "holes_remembered", "gaps_tracked"},
    {metric, "link_utilisation", "link_utilization"},
    {metric, "money_under_way", "money_in_transit"},
    {metric, "moved_share", "moved_fraction"},
    {metric, "reads_gone_back", "non_monotonic_reads"},
    {metric, "share_spread", "shard_imbalance"},
    {metric, "utilisation", "utilization"},
    {metric, "vain_reads", "truncated_log_reads"},
    {setting, "copies", "replication_factor", "broker"},
    {setting, "execution.isolation.thread.interruptOnTimeout", "execution.isolation.thread.interrupt_on_timeout",
     "call"},
    {setting, "attempts", "calls.STORE.retry.max_attempts", "command-handler"},
    {setting, "max_attempts", "calls.STORE.retry.max_attempts", "command-handler"},
    {setting, "timeout", "calls.STORE.timeout", "command-handler"},
    {setting, "from", "start_from", "consumer"},
    {setting, "poison", "poison_rate", "consumer"},
    {setting, "poll_max", "batch", "consumer"},
    {setting, "answers", "commit", "event-handler"},
    {setting, "begins", "start_from", "event-handler", ValueChange::start_position},
    {setting, "follows", "subscribes_to", "event-handler"},
    {setting, "poison", "poison_key", "event-handler"},
    {setting, "room", "max_in_flight", "event-handler"},
    {setting, "delivery.in_order", "delivery.ordering", "event-store"},
    {setting, "delivery.pause", "delivery.retry_backoff", "event-store"},
    {setting, "delivery.retries", "delivery.max_attempts", "event-store", ValueChange::plus_one},
    {setting, "shadow.at_once", "shadow.max_in_flight", "facade"},
    {setting, "at_once", "max_concurrent", "migration"},
    {setting, "forced_back", "force_rollback", "migration"},
    {setting, "patience", "cutover_timeout", "migration"},
    {setting, "name", "client_id", "mqtt-client"},
    {setting, "patience", "max_wait", "query-router"},
    {setting, "when_old", "on_stale", "query-router"},
    {setting, "copies", "replication_factor", "quorum-store"},
    {setting, "follows", "subscribes_to", "read-model"},
    {setting, "projection.checkpoint", "projection.commit", "read-model"},
    {setting, "projection.hole_clock", "projection.gap_clock", "read-model"},
    {setting, "projection.hole_limit", "projection.gap_timeout", "read-model"},
    {setting, "projection.holes", "projection.gaps", "read-model"},
    {setting, "projection.on_poison", "projection.on_failure", "read-model", ValueChange::failure_action},
    {setting, "projection.poison", "projection.poison_key", "read-model"},
    {setting, "projection.repeated", "projection.idempotent", "read-model", ValueChange::duplicates},
    {setting, "projection.time", "projection.service_time", "read-model"},
    {setting, "remembers", "idempotency_ttl", "read-model"},
    {setting, "mends", "repair", "reconciler"},
    {setting, "patience", "recheck_after", "reconciler"},
    {setting, "follows", "subscribes_to", "relay"},
    {setting, "save_every", "commit_every", "relay"},
    {setting, "time", "service_time", "relay"},
    {setting, "replicas", "replication_factor", "replica-shard"},
    {setting, "remembers", "idempotency_ttl", "service"},
    {setting, "replicas", "replication_factor", "shard"},
    {setting, "moves.at_once", "moves.max_concurrent", "shard-directory"},
    {setting, "pieces", "chunks", "shard-directory"},
    {setting, "extends", "max_lease", "subscriber"},
    {setting, "max_outstanding", "max_in_flight", "subscriber"},
    {setting, "poison", "poison_rate", "subscriber"},
};

std::string_view last_key_of(std::string_view path) { return path.substr(path.rfind('.') + 1); }

// Whether the candidates are the settings beside this one, and not those of another kind that has the same key.
bool are_beside(const Rename& rename, const std::vector<std::string_view>& candidates) {
  const NodeKind* kind = find_node_kind(rename.owner);
  const std::string_view above = rename.old_name.substr(0, rename.old_name.rfind('.') + 1);
  return kind == nullptr || std::ranges::all_of(*kind->parameters, [&](const Parameter& other) {
           if (!other.path.starts_with(above) || other.path.substr(above.size()).contains('.')) return true;
           return std::ranges::count(candidates, last_key_of(other.path)) + std::ranges::count(candidates, other.path) >
                  0;
         });
}

std::string note_for(const Rename& rename, std::string_view old_name, std::string_view name) {
  const char* values = rename.values == ValueChange::plus_one         ? ", which also counts the first attempt"
                       : rename.values == ValueChange::start_position ? ", with the values earliest and latest"
                       : rename.values == ValueChange::failure_action ? ", with the value block for stop"
                       : rename.values == ValueChange::duplicates     ? ", with the value true for ignored"
                                                                      : "";
  return fmt::format("'{}' was renamed to '{}'{}", old_name, name, values);
}

// The length of the start of `text` that spells `name`, with white space for any underscore; otherwise 0.
std::size_t spelt_length(std::string_view name, std::string_view text) {
  constexpr std::string_view kSeparators = "_ \t\r\n";
  std::size_t at = 0;
  for (const char letter : name) {
    if (at == text.size() || (letter == '_' ? !kSeparators.contains(text[at]) : letter != text[at])) return 0;
    at = letter == '_' ? std::min(text.find_first_not_of(kSeparators, at), text.size()) : at + 1;
  }
  return at;
}

}  // namespace

std::span<const Rename> renames() { return kRenames; }

const Rename* find_rename(NameKind kind, std::string_view old_name, std::string_view owner) {
  for (const Rename& rename : kRenames)
    if (rename.kind == kind && rename.old_name == old_name && rename.owner == owner) return &rename;
  return nullptr;
}

std::string Rename::converted(std::string_view value) const {
  if (values == ValueChange::start_position && value == "first") return "earliest";
  if (values == ValueChange::start_position && value == "now") return "latest";
  if (values == ValueChange::failure_action && value == "stop") return "block";
  if (values == ValueChange::failure_action && value == "park") return "dead-letter";
  if (values == ValueChange::duplicates && value == "ignored") return "true";
  if (values == ValueChange::duplicates && value == "taken") return "false";
  if (const auto number = read_integer(value);
      values == ValueChange::plus_one && number && *number < std::numeric_limits<std::int64_t>::max())
    return std::to_string(*number + 1);
  return std::string(value);
}

std::string Rename::field_for(std::string_view property) const {
  const std::size_t at = fields != kRetired && property.size() == 1 ? fields.find(property, 1) : std::string_view::npos;
  return std::string(at != std::string_view::npos ? std::string_view("pabc").substr(at, 1) : property);
}

std::string current_name(NameKind kind, std::string_view name) {
  if (kind == metric && name.starts_with(kDelayPrefix))
    return std::string(kDelayPrefix) + current_name(event, name.substr(kDelayPrefix.size()));
  const Rename* rename = find_rename(kind, name);
  return std::string(rename != nullptr ? rename->name : name);
}

Replacement replacement_among(std::string_view name, const std::vector<std::string_view>& candidates) {
  for (const Rename& rename : kRenames)
    for (const auto& [old_name, now] :
         {std::pair(rename.old_name, rename.name), std::pair(last_key_of(rename.old_name), rename.new_keys())})
      if (const auto found = std::ranges::find(candidates, rename.is_moved() ? now.substr(0, now.find('.')) : now);
          name == old_name && found != candidates.end() && are_beside(rename, candidates))
        return {*found, note_for(rename, name, now)};
  return {};
}

std::string renaming_note(std::string_view name) {
  std::string notes = merged_kind_note(name);
  for (const Rename& rename : kRenames) {
    const bool is_named = name == rename.old_name || name == last_key_of(rename.old_name) ||
                          name == fmt::format("{}.{}", rename.owner, rename.old_name);
    if (!is_named) continue;
    notes += notes.empty() ? "" : "; ";
    if (rename.kind == setting) notes += fmt::format("in {}, ", rename.owner);
    notes += note_for(rename, rename.old_name, rename.name);
  }
  return notes;
}

std::size_t old_spelling_length(std::string_view name, std::string_view written) {
  const std::string_view prefix = name.starts_with(kDelayPrefix) ? kDelayPrefix : "";
  for (const Rename& rename : kRenames)
    if (name.substr(prefix.size()) == rename.name)
      if (const std::size_t length = spelt_length(fmt::format("{}{}", prefix, rename.old_name), written); length > 0)
        return length;
  return 0;
}

}  // namespace orrery::migration
