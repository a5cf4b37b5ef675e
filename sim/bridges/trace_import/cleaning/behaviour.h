// What the calls of one name do. The calls for different users are alike, whereas different operations seldom are.
#pragma once

#include <cstdint>
#include <vector>

#include "bridges/trace_import/cleaning/tables.h"

namespace orrery::trace_import::cleaning {

// Fewer calls show no difference.
inline constexpr std::size_t kBehaviourCallsMin = 10;

class Behaviour {
 public:
  struct Sample {
    std::int64_t length = 0;
    std::vector<Key> traits;  // such as the operations that it calls; they may repeat
  };
  // Needs kBehaviourCallsMin samples.
  explicit Behaviour(const std::vector<Sample>& samples);

  // Three quarters of one side's calls have a trait that the other's never have.
  bool has_other_traits(const Behaviour& other) const {
    return lacks_usual_trait(other) || other.lacks_usual_trait(*this);
  }
  // Four fifths of one side's calls are clearly faster than four fifths of the other's.
  bool has_other_length(const Behaviour& other) const { return is_faster(other) || other.is_faster(*this); }

 private:
  bool lacks_usual_trait(const Behaviour& other) const;
  bool is_faster(const Behaviour& other) const;

  Counts calls_with_;  // by trait
  std::vector<Key> usual_traits_;
  std::int64_t p20_ = 0, p80_ = 0;
};

}  // namespace orrery::trace_import::cleaning
