// How a draft knows each of its values.
#pragma once

#include <cstdint>
#include <string>

namespace orrery::trace_import {

enum class Basis : std::uint8_t {
  measured,  // counted or timed in the traces
  inferred,  // the best explanation of the traces
  assumed,   // the traces do not show it
};

template <typename T>
struct Based {
  T value = {};
  Basis basis = Basis::assumed;
  std::string reason = {};  // a few words for the comment, such as "27 requests waited"
};

}  // namespace orrery::trace_import
