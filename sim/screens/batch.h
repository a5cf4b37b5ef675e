// The tab Batch: the scenario at many seeds, and the way to experiments that vary its settings.
#pragma once

#include <map>

#include "run/badge.h"
#include "screens/search_screen.h"

namespace orrery::screens {

class Batch final : public SearchScreen {
 public:
  // Only the window can run experiments.
  Batch(Requests& requests, bool has_experiments) : SearchScreen(requests), has_experiments_(has_experiments) {}

 private:
  void search() override;
  void read_progress(const Json& line) override;
  void read_report(const Json& report) override;
  Parts body() override;
  std::string status() const override;
  Parts introduction() override;
  std::string start_label() const override;
  bool starts_when_opened() const override { return false; }

  Part seed_cell(std::uint64_t seed);
  std::string lead_text() const;

  const bool has_experiments_;
  std::optional<Scenario> scenario_;
  std::map<std::uint64_t, RunResult> results_;  // by seed
  std::map<std::uint64_t, Badge> badges_;
  std::map<std::uint64_t, std::string> errors_;
  Parts summary_;
};

}  // namespace orrery::screens
