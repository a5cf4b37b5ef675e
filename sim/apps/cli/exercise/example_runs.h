// Makes a page that plays the run of a failed stage, for the links of the class report.
#pragma once

#include <map>
#include <string>

#include <tl/expected.hpp>

#include "teaching/class_report/summary.h"
#include "teaching/exercise/grade_table.h"

namespace orrery::cli {

// It runs only what this command has graded, because an earlier command may have had a sandbox that this one lacks.
class ExampleRuns {
 public:
  // The sandbox is null for a challenge. Both must outlive this.
  ExampleRuns(const exercise::Exercise& task, const exercise::Sandbox* sandbox) : task_(task), sandbox_(sandbox) {}

  void add(const exercise::Grade& graded, const exercise::GradeRow& revision);
  bool has(const std::string& id) const { return examples_.contains(id); }
  // Repeats the run with this exercise::run_id(), and replaces what the sandbox holds. The error is one line.
  tl::expected<std::string, std::string> page_of(const std::string& id, class_report::Form form) const;

 private:
  struct Example {
    exercise::Submission submission;
    std::string digest;
    const exercise::Stage* stage;
    fuzz::Shrunk run;
  };

  // Binds the programs, and returns the scenario. That of a design has none of the student's text.
  tl::expected<ScenarioText, std::string> prepare(const Example& example) const;

  const exercise::Exercise& task_;
  const exercise::Sandbox* sandbox_;
  std::map<std::string, Example> examples_;
};

}  // namespace orrery::cli
