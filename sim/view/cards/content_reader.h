// Reads the scene's content from a run file: first what every kind declares, then what the patterns' models add.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "scenario/scenario.h"
#include "view/cards/content.h"
#include "view/marks.h"

namespace orrery::scene {

class ActivityReader;

// A scenario with so many patterns is about how they work together.
inline constexpr std::size_t kComposedPatterns = 4;

// Otherwise the run's findings choose the claim.
inline bool has_own_claim(const Scenario& scenario) { return scenario.show.claim || !scenario.result.figures.empty(); }

// All of these outlive the contributors.
struct RunInput {
  const run_file::RunFile& file;
  const view::Marks& marks;
  const Scenario& scenario;
  const SystemGraph& system;
  ActivityReader* activity = nullptr;  // the measured rates that the generic content shows
};

class Contributor {
 public:
  virtual ~Contributor() = default;
  // Reads the events appended since the last call.
  virtual void refresh() = 0;
  // Adds to the content or replaces parts of it. Reveals nothing later than the frame. Called for every frame in any
  // order, so its cost does not grow with the run.
  virtual void add(const run_file::Frame& frame, Content& content) = 0;
};

// Those that apply to the run. Their table is patterns/contributors.cpp.
std::vector<std::unique_ptr<Contributor>> pattern_contributors(const RunInput& input);

// Refers to the file, which must outlive it, and may throw SqliteError.
class ContentReader {
 public:
  explicit ContentReader(const run_file::RunFile& file);
  ~ContentReader();
  ContentReader(const ContentReader&) = delete;
  ContentReader& operator=(const ContentReader&) = delete;

  void refresh();
  Content at(const run_file::Frame& frame);

  const run_file::RunFile& file() const { return file_; }
  const view::Marks& marks() const { return marks_; }
  // nullptr if this version cannot read the run's scenario. The cards then show only what their kinds declare.
  const Scenario* scenario() const { return scenario_ ? &*scenario_ : nullptr; }

 private:
  struct Generic;
  void read_system();

  const run_file::RunFile& file_;
  view::Marks marks_;
  std::optional<Scenario> scenario_;
  std::unique_ptr<Generic> generic_;
  std::vector<std::unique_ptr<Contributor>> contributors_;
};

}  // namespace orrery::scene
