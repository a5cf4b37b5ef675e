#include "parts/sharding/leaderless/quorum_reads.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/sharding/leaderless/quorum_events.h"

namespace orrery {

std::string QuorumReads::claim() const {
  if (meets_ == Meets::reads)
    return "With blocking read repair, a read returns a version at least as new as any earlier read whose quorum "
           "overlaps its own (Cassandra manual, Read repair)";
  return "If read and write quorums overlap (R + W > N), a read returns a version at least as new as the last one "
         "acknowledged before the read began (Gifford 1979)";
}

void QuorumReads::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (quorum::kLevelReached.is(record)) on_level_reached(record);
    if (!clients_.position(record.node)) continue;
    if (record.kind == RecordKind::invoked) on_invoked(record);
    if (record.kind == RecordKind::ok) on_ok(record);
    if (record.kind == RecordKind::failed || record.kind == RecordKind::info)
      open_.erase({record.node, record.as<records::Completed>().operation});
  }
}

void QuorumReads::on_invoked(const Record& record) {
  const auto invoked = record.as<records::Invoked>();
  Open& operation = open_[{record.node, invoked.operation}] = {invoked.key, record.name == client_history::kGet.id(),
                                                               record.name == store_operations::kDelete.id()};
  Key& key = keys_[operation.key];
  if (operation.is_read) operation.before = key.versions;
  if (operation.is_deletion) ++key.open_deletions;
}

void QuorumReads::on_level_reached(const Record& record) {
  const auto reached = quorum::kLevelReached.of(record);
  const auto found = open_.find({reached.client, reached.operation});
  if (found == open_.end()) return;
  Open& operation = found->second;
  const cassandra::Demand demand = replication_.demand(reached.consistency, !operation.is_read, reached.datacenter);
  const auto number = static_cast<std::size_t>(std::ranges::find(demands_, demand) - demands_.begin());
  if (number == demands_.size()) demands_.push_back(demand);
  if (std::exchange(operation.demand, number).value_or(number) != number) operation.is_ambiguous = true;
}

void QuorumReads::on_ok(const Record& record) {
  const auto completed = record.as<records::Completed>();
  const auto ended = open_.extract({record.node, completed.operation});
  if (ended.empty()) return;
  const Open& operation = ended.mapped();
  Key& key = keys_[operation.key];
  if (operation.is_deletion) {
    --key.open_deletions;
    key.deleted = std::max(key.deleted, completed.version);
  }
  if (!operation.demand || operation.is_ambiguous) return;
  const std::size_t demand = *operation.demand;
  if (operation.is_read) judge(record, operation, demand);
  if (operation.is_read == (meets_ == Meets::reads))
    key.versions[demand] = std::max(key.versions[demand], completed.version);
}

void QuorumReads::judge(const Record& record, const Open& read, std::size_t demand) {
  exercise();
  const std::int64_t returned = record.as<records::Completed>().version;
  std::int64_t least = 0;
  for (const auto& [other, version] : read.before)
    if (replication_.overlap(demands_[demand], demands_[other])) least = std::max(least, version);
  // Once a tombstone is purged, nothing is left of the key.
  const Key& key = keys_[read.key];
  const bool may_be_purged = returned == 0 && (key.deleted >= least || key.open_deletions > 0);
  if (returned >= least || may_be_purged) return;
  const auto time_of = [](std::int64_t version) { return to_text(Instant::start() + Duration::nanoseconds(version)); };
  const std::string_view earlier = meets_ == Meets::reads ? "an earlier read returned it as of"
                                   : key.deleted == least ? "the key was deleted at"
                                                          : "the key was written at";
  violate(record, fmt::format("{} reads key {} as of {}, but {} {}", clients_.name(record.node), read.key,
                              time_of(returned), earlier, time_of(least)));
}

}  // namespace orrery
