// Shards with one rule broken each, shared with tests/study/planted.
#pragma once

#include <cstdint>

#include "patterns/sharding/shard.h"

namespace orrery::test {

// Goes on writing while the last changes are on their way to the new owner.
class NeverPauses final : public Shard {
 public:
  using Shard::Shard;

 private:
  bool is_held(std::int64_t) const override { return false; }
};

// Carries out again what was carried out before.
class ForgetsEffects final : public Shard {
 public:
  using Shard::Shard;

 private:
  bool has_done(const ServiceCall&) const override { return false; }
};

}  // namespace orrery::test
