#include "patterns/leader_election/single_leader.h"

#include <fmt/format.h>

#include "parts/election/candidate_events.h"

namespace orrery {

SingleLeader::SingleLeader(const std::vector<NodeId>& nodes, Duration tolerance)
    : nodes_(nodes), tolerance_(tolerance), believes_(nodes.size()) {}

std::string SingleLeader::claim() const {
  return "Two running nodes never both believe that they lead. A paused node counts once it resumes. In Bully and ring "
         "elections, an overlap may last for as long as the new leader needs to announce itself";
}

void SingleLeader::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    judge(record.time);
    if (const auto node = nodes_.position(record.node)) take(record, *node);
  }
}

void SingleLeader::take(const Record& record, std::size_t node) {
  if (record.kind == RecordKind::state && record.name == kRoleField.id())
    believes_[node] = record.as<records::State>().value == election::kLeader.value();
  else if (record.kind == RecordKind::crashed)
    believes_[node] = false;
  else if (record.kind != RecordKind::paused && record.kind != RecordKind::resumed)
    return;
  if (believes_[node] && record.kind != RecordKind::paused) {
    exercise();
    if (acting_.insert(node).second && acting_.size() == 2) overlap_ = record;
  } else if (acting_.erase(node) > 0 && acting_.size() < 2) {
    overlap_.reset();
  }
}

void SingleLeader::judge(Instant now) {
  if (!overlap_ || now - overlap_->time <= tolerance_) return;
  violate(*overlap_, fmt::format("{} and {} both believe that they lead", nodes_.name(*acting_.begin()),
                                 nodes_.name(*acting_.rbegin())));
  overlap_.reset();
}

}  // namespace orrery
