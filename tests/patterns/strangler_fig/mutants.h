// A facade and a change capture with one rule broken each, shared with tests/study/planted.
#pragma once

#include <cstdint>

#include "patterns/strangler_fig/change_capture.h"
#include "patterns/strangler_fig/facade.h"

namespace orrery::strangler {

// Asks the old system for users who are on their way to the new one.
class LetsMoversThrough final : public Facade {
 public:
  using Facade::Facade;

 protected:
  bool must_wait(const Route&, std::uint32_t) const override { return false; }
};

// Says that all is on the other side when it has only been read.
class CopiesTooLate final : public ChangeCapture {
 public:
  using ChangeCapture::ChangeCapture;

 protected:
  bool waits_for_writes() const override { return false; }
};

}  // namespace orrery::strangler
