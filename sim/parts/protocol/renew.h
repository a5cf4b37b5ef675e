#pragma once

#include <memory>

namespace orrery {

// Like `value = T()`, without building a large temporary in small pieces and copying it, which stalls the processor.
template <class T>
void renew(T& value) {
  std::destroy_at(&value);
  std::construct_at(&value);
}

}  // namespace orrery
