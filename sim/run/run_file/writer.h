// Writes the run file while the run goes on: a sink like any other.
#pragma once

#include <memory>
#include <string>

#include <tl/expected.hpp>

#include "base/core/sink.h"
#include "run/run.h"
#include "run/run_file/format.h"
#include "scenario/scenario.h"

namespace orrery::run_file {

// What others read of a file that is being written is whole up to an event, and at most some tenths of a second old.
// When the writer dies, the file holds all that it had committed, and readers see that nobody goes on with it.
class Writer final : public Sink {
 public:
  // Makes the file. An existing run file is replaced by conclude(); any other file is refused. The scenario must
  // outlive the writer. The error is one line that names the file. Not to be carried across a fork.
  static tl::expected<std::unique_ptr<Writer>, std::string> create(const std::string& path, const Scenario& scenario,
                                                                   std::uint64_t seed,
                                                                   EventForm form = EventForm::rows);
  ~Writer() override;

  bool wants_descriptions() const override { return true; }
  bool wants_timers() const override { return true; }
  bool wants_spans() const override { return true; }
  void on_start(const RunInfo& info) override;
  // Ends the run where the file cannot be written any more: see error().
  void on_batch(const RecordBatch& batch) override;
  void on_finish(Instant end) override;

  // Empty as long as everything could be written; otherwise one line that names the file and says up to when it is
  // good.
  const std::string& error() const;
  // The error came while the run went on: its result is that of a part.
  bool has_cut_run() const;

  // The run is over and its result known: writes it, and makes the file one that outlasts a power cut. False where that
  // fails: see error().
  bool conclude(const RunResult& result);
  // The run ended with an error of its own. A file in which nothing had begun goes with its writer.
  void break_off(const std::string& why);

 private:
  class Impl;
  explicit Writer(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

// Like run_scenario(), and writes the run file `trace` unless that is empty.
tl::expected<RunResult, std::string> run_traced(const Scenario& scenario, RunRequest request, const std::string& trace,
                                                EventForm form = EventForm::rows);

}  // namespace orrery::run_file
