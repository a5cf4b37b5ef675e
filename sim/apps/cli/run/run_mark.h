// How far a run has come, in memory that its process shares with the command. After Ctrl-C that is all that is left.
#pragma once

#include <string>

#include "base/core/sink.h"
#include "run/invariants.h"

namespace orrery::cli {

// Create it before the run's process starts, and add it to the run's sinks.
class RunMark final : public Sink, public InvariantReader {
 public:
  RunMark();
  RunMark(const RunMark&) = delete;
  RunMark& operator=(const RunMark&) = delete;
  ~RunMark() override;

  void read(const Invariants& invariants) override { invariants_ = &invariants; }
  void on_batch(const RecordBatch& batch) override;

  // "reached 12.3 s of 60 s; violated so far: election-safety". Call it once the process has ended.
  std::string text(Duration run_for) const;

 private:
  struct Shared;

  Shared* shared_ = nullptr;  // nullptr if the system has no memory for it
  const Invariants* invariants_ = nullptr;
};

}  // namespace orrery::cli
