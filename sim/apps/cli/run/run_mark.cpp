#include "apps/cli/run/run_mark.h"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <new>

#include <fmt/format.h>

#include "base/core/value_text.h"

namespace orrery::cli {

struct RunMark::Shared {
  Instant reached;
  std::array<char, 2048> violated = {};  // ", first, second", ended by a zero
};

RunMark::RunMark() {
  void* memory = ::mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory != MAP_FAILED) shared_ = new (memory) Shared;
}

RunMark::~RunMark() {
  if (shared_ != nullptr) ::munmap(shared_, sizeof(Shared));
}

void RunMark::on_batch(const RecordBatch& batch) {
  if (shared_ == nullptr || batch.records.empty()) return;
  shared_->reached = batch.records.back().time;
  if (invariants_ == nullptr) return;
  for (const auto& checker : invariants_->checkers()) {
    if (checker->violations().empty()) continue;
    const std::string known = shared_->violated.data(), entry = ", " + checker->name();
    if ((known + ",").find(entry + ",") == std::string::npos && known.size() + entry.size() < shared_->violated.size())
      std::ranges::copy(entry, shared_->violated.data() + known.size());
  }
}

std::string RunMark::text(Duration run_for) const {
  if (shared_ == nullptr) return "did not finish";
  const std::string violated = shared_->violated.data();
  return fmt::format("reached {} of {}; {}", to_text(shared_->reached), exact_text(run_for),
                     violated.size() <= 2 ? "no invariant was violated so far, but some are checked only at the end"
                                          : "violated so far: " + violated.substr(2));
}

}  // namespace orrery::cli
