#include "base/core/message_size.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace orrery {
namespace {

Bytes message_bytes(double sample) {
  return std::llround(std::clamp(sample, 1.0, static_cast<double>(MessageSize::kLargest)));
}

}  // namespace

MessageSize::MessageSize(Distribution bytes)
    : smallest_(message_bytes(bytes.minimum())), is_fixed_(bytes.is_constant()), bytes_(std::move(bytes)) {}

Bytes MessageSize::draw(RandomStream& random) const { return message_bytes(bytes_.sample(random)); }

}  // namespace orrery
