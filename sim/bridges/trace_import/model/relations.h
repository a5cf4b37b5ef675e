// How the calls of a handler relate to each other, and the ways to divide them that follow from that.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "bridges/trace_import/model/cases.h"

namespace orrery::trace_import::model {

// Divides labels into parts. With one part, the division has failed.
struct Cut {
  std::vector<std::size_t> part_of;  // for each label
  std::size_t parts = 0;
};

// Each label is a part.
Cut separate_parts(std::size_t labels);
// No case has calls of two parts.
Cut exclusive_cut(const Cases& cases, const Labels& labels);

class Relations {
 public:
  // Each case must have a call.
  Relations(const Cases& cases, const Labels& labels);

  // The parts follow each other. With `keeps_dependent`, one part's presence also says nothing about another's.
  Cut sequence_cut(bool keeps_dependent) const;
  // The calls of each part overlap with those of all others.
  Cut parallel_cut() const;
  // Each call is in the part of the call that it follows most closely.
  Cut chain_cut() const;
  // The position of the label whose presence says most about that of others.
  std::optional<std::size_t> deciding_label() const;

 private:
  struct Pair {
    double together = 0;  // cases that have both labels
    double complete = 0;  // those of them that were not cut short
    double before = 0;    // those in which the first label's calls ended before the second's began
    double gaps = 0;      // the sum of the times in between
  };

  void add(const Case& one, const Labels& labels);
  const Pair& pair(std::size_t a, std::size_t b) const { return pairs_[a * size_ + b]; }
  bool precedes(std::size_t a, std::size_t b) const { return pair(a, b).before > pair(b, a).before; }
  bool overlap(std::size_t a, std::size_t b) const;
  bool are_dependent(std::size_t a, std::size_t b) const;
  std::vector<std::size_t> usual_order() const;

  std::size_t size_;
  std::vector<Pair> pairs_;
  double cases_ = 0, complete_ = 0;
};

}  // namespace orrery::trace_import::model
