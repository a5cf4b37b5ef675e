// What a presenter asks its front end to do. A presenter starts no process or Worker, and opens no document.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "base/core/ids.h"
#include "base/core/time.h"
#include "screens/source.h"

namespace orrery::screens {

// A job reports what the command writes with `--json --progress`: each line as progress, and then the report.
struct StartJob {
  enum class Command : std::uint8_t {
    remedies,       // explain --limits
    causes,         // explain --causes-only
    weak_points,    // weak-points
    random_faults,  // fuzz --first
    seeds,          // run --seeds. Each line is a result, or has `seed` and `error`. There is no report
  };

  Command command = Command::remedies;
  Source source = {};
  std::uint64_t first_seed = 1, runs = 0;  // of random faults and seeds
  bool checks_expectations = false;        // of random faults
  int job = 0;
};

// No report is expected afterwards.
struct CancelJob {
  int job = 0;
};

// One step of the document's history. The run is then shown at its end, where the headline compares it with the one
// before. After an undo, it is shown where the user was when the first remedy was applied.
struct EditText {
  enum class Step : std::uint8_t { apply, replace, undo };

  std::string text, name;
  Step step = Step::apply;
  int before_id = 0;  // as in ShownRun: the run without any remedy
};

// The run becomes a document of its own, from which Back returns to the user's.
struct OpenCopy {
  Source source;
  std::string name;
  std::optional<Instant> plays_from = {};  // otherwise it is paused at `violation`, or else at its first harm
  std::optional<Instant> violation = {};
  RecordId record = {};  // of the violation; 0 if it has none
};

struct CompareRuns {
  int before_id = 0;  // as in ShownRun
  Source before, after;
  std::string name;  // of the change
  bool is_after_shown = false;
};

// In another window or tab, so that the user's document stays.
struct OpenLesson {
  std::string name;
};

struct SaveFile {
  std::string name, text;
};

// The page on which settings are varied over many seeds.
struct OpenBatch {};

struct ShowError {
  std::string text;
};

using Request =
    std::variant<StartJob, CancelJob, EditText, OpenCopy, CompareRuns, OpenLesson, SaveFile, OpenBatch, ShowError>;

class Requests {
 public:
  void add(Request request) { waiting_.push_back(std::move(request)); }
  // Returns the job's number, which is never 0.
  int start(StartJob job) {
    job.job = ++jobs_;
    add(std::move(job));
    return jobs_;
  }
  std::vector<Request> take() { return std::exchange(waiting_, {}); }

 private:
  std::vector<Request> waiting_;
  int jobs_ = 0;
};

}  // namespace orrery::screens
