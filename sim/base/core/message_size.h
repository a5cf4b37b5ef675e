// The size of a node's messages of one type, which is fixed or drawn for each message.
#pragma once

#include "base/core/context.h"
#include "base/core/distribution.h"

namespace orrery {

class MessageSize {
 public:
  // A drawn size is rounded, and limited to the range from 1 byte to this.
  static constexpr Bytes kLargest = Bytes{1} << 30;

  explicit MessageSize(Bytes fixed = kDefaultWireSize) : smallest_(fixed) {}
  // The value of a ParameterType::size_distribution.
  explicit MessageSize(Distribution bytes);

  // `purpose` names a random stream that nothing else uses. A fixed size does not open it.
  Bytes next(Context& ctx, Name purpose) const { return is_fixed_ ? smallest_ : draw(ctx.random(purpose)); }
  Bytes smallest() const { return smallest_; }

 private:
  Bytes draw(RandomStream& random) const;

  Bytes smallest_;
  bool is_fixed_ = true;
  Distribution bytes_;
};

}  // namespace orrery
