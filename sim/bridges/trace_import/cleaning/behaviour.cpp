#include "bridges/trace_import/cleaning/behaviour.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::trace_import::cleaning {

Behaviour::Behaviour(const std::vector<Sample>& samples) {
  ORRERY_CHECK(samples.size() >= kBehaviourCallsMin, "a behaviour has enough samples");
  const std::size_t usual_count = (3 * samples.size() + 3) / 4;
  std::vector<std::int64_t> lengths;
  FlatTable<std::size_t> last_sample;  // by trait
  for (std::size_t i = 0; i < samples.size(); ++i) {
    lengths.push_back(samples[i].length);
    for (const Key trait : samples[i].traits) {
      if (const std::size_t* last = last_sample.find(trait); last != nullptr && *last == i) continue;
      last_sample.set(trait, i);
      if (calls_with_.add(trait) == usual_count) usual_traits_.push_back(trait);
    }
  }
  p20_ = value_at_percent(lengths, 20);
  p80_ = value_at_percent(std::move(lengths), 80);
}

bool Behaviour::lacks_usual_trait(const Behaviour& other) const {
  return std::ranges::any_of(other.usual_traits_, [&](Key trait) { return calls_with_[trait] == 0; });
}

bool Behaviour::is_faster(const Behaviour& other) const { return other.p20_ - p80_ > p80_ / 5; }

}  // namespace orrery::trace_import::cleaning
