#include "parts/election/leader_task.h"

#include <algorithm>

#include "parts/election/candidate.h"

namespace orrery {

std::int64_t LeaderTask::token() const { return candidate_ == nullptr ? 0 : candidate_->token(); }

std::vector<std::int64_t> LeaderTask::resume_from(std::vector<std::int64_t> own) const {
  if (candidate_ == nullptr) return own;
  election::Checkpoint saved = candidate_->checkpoint();
  if (own.size() < saved.size()) own.swap(saved);
  for (std::size_t i = 0; i < saved.size(); ++i) own[i] = std::max(own[i], saved[i]);
  return own;
}

void LeaderTask::hand_down(Context& ctx, const std::vector<std::int64_t>& positions) {
  if (candidate_ != nullptr) candidate_->save(ctx, positions);
}

}  // namespace orrery
