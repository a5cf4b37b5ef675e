#include "run/run_file/versions.h"

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/input/installation.h"
#include "run/fingerprint.h"
#include "run/launch.h"
#include "run/run_file/older_names.h"

namespace orrery::run_file {

namespace {

void add_records(Sink& fingerprint, const std::vector<Record>& records) {
  RecordBatch batch;
  batch.records = records;
  fingerprint.on_batch(batch);
}

class FormerFingerprint final : public Sink {
 public:
  FormerFingerprint() {
    for (const migration::Rename& rename : migration::renames())
      if (rename.fields.empty()) renames_.add(rename.kind, rename.name, rename.old_name);
  }

  void on_batch(const RecordBatch& batch) override {
    std::vector<Record> records(batch.records.begin(), batch.records.end());
    for (Record& record : records) record = renames_.renamed(record);
    add_records(fingerprint_, records);
  }
  std::string text() const { return fingerprint_.text(); }

 private:
  RecordRenames renames_;
  Fingerprint fingerprint_;
};

}  // namespace

std::string current_fingerprint(const RunFile& file) {
  if (file.fingerprint().empty() || file.head().version == program_version()) return file.fingerprint();
  constexpr std::uint64_t kBlock = 4096;
  Fingerprint fingerprint;
  FormerFingerprint former;
  for (std::uint64_t first = 1; RecordId{first} <= file.last(); first += kBlock) {
    std::vector<Record> records;
    for (const Event& event : file.events(RecordId{first}, kBlock)) records.push_back(event.record);
    add_records(fingerprint, records);
    add_records(former, records);
  }
  return former.text() == file.fingerprint() ? fingerprint.text() : file.fingerprint();
}

std::string former_fingerprint(const Scenario& scenario, const RunRequest& request) {
  const auto result = launch([&] {
    FormerFingerprint former;
    return run_scenario(scenario, {.seed = request.seed, .until = request.until, .sinks = {&former}, .measures = false})
        .map([&](RunResult ran) {
          ran.fingerprint = former.text();
          return ran;
        });
  });
  return result ? result->fingerprint : "";
}

std::string not_reproduced_text(std::string_view recorded_by, std::string_view fingerprint) {
  return fmt::format(
      "Orrery '{}' does not reproduce the run that Orrery {} recorded (fingerprint {}): {}the scenario or a file that "
      "it reads has changed",
      program_version(), in_quotes(recorded_by), in_quotes(fingerprint),
      recorded_by == program_version() ? "" : "the model, ");
}

}  // namespace orrery::run_file
