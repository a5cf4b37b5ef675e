#include "parts/raft/checks/one_vote_per_term.h"

#include "parts/election/election_events.h"

namespace orrery {

OneVotePerTerm::OneVotePerTerm(std::vector<NodeId> nodes) : nodes_(std::move(nodes)), votes_(nodes_.size()) {}

std::string OneVotePerTerm::claim() const {
  return "A server votes for at most one candidate in a term, even across restarts (Raft paper, section 5.2)";
}

void OneVotePerTerm::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    const auto vote = election::kVoteGranted.in(record);
    if (!vote) continue;
    const auto voter = nodes_.position(record.node);
    if (!voter) continue;
    exercise();
    const auto [first, is_first] = votes_[*voter].try_emplace(vote->term, vote->candidate);
    if (is_first || first->second == vote->candidate) continue;
    violate(record, nodes_.name(*voter) + " voted for " + nodes_.name(first->second) + " and for " +
                        nodes_.name(vote->candidate) + " in term " + std::to_string(vote->term));
  }
}

}  // namespace orrery
