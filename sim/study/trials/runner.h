// Makes the runs of a search. A run is the scenario with some overrides, at a seed. The runner decides which process
// makes it, whether it shares its start with others, and whether an earlier command has already made it.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "run/child_process.h"
#include "run/run.h"
#include "scenario/loader.h"

namespace orrery::trials {

// Keeps answers for later commands.
class AnswerStore {
 public:
  virtual ~AnswerStore() = default;
  // The answer as JSON text; nothing unless all files that its run has read are unchanged.
  virtual std::optional<std::string> find(const std::string& key) = 0;
  // In the process of a run: calls `work`, and describes the files that it has read. Null if that is not possible.
  virtual nlohmann::ordered_json inputs_of(const std::function<void()>& work) = 0;
  virtual void keep(const std::string& key, const nlohmann::ordered_json& inputs,
                    const nlohmann::ordered_json& answer) = 0;
};

// None of these affects an answer.
struct RunnerOptions {
  unsigned jobs = 1;
  bool (*is_cancelled)() = nullptr;  // as for launch_all
  AnswerStore* store = nullptr;
};

// What a search wants to know of a run.
struct Question {
  using Answer = tl::expected<nlohmann::ordered_json, std::string>;

  // Two questions with the same name must have the same answer for the same run.
  std::string name;
  // In a child process: completes the request, makes the run and reduces it to the answer.
  std::function<Answer(const Scenario& scenario, const RunRequest& request)> answer;
  // Why a scenario is not worth a run; empty if it is.
  std::string (*objection)(const Scenario& scenario) = nullptr;
};

struct Task {
  LoadOptions load;
  std::uint64_t seed = 1;
  Question question;
  // Such tasks with the same seed and question must differ only in the last fault. They are one run until it strikes.
  bool shares_start = false;
};

class Runner {
 public:
  Runner(const ScenarioText& text, RunnerOptions options);

  const ParsedScenario& scenario() const { return parsed_; }
  bool is_cancelled() const { return options_.is_cancelled != nullptr && options_.is_cancelled(); }

  // Tells the answers in the order of the tasks, until `tell` returns false or the runner is cancelled. A scenario that
  // does not load gives RunError::Kind::input.
  void run(std::span<const Task> tasks, const TellResult<nlohmann::ordered_json>& tell) const;
  // Nothing if the runner was cancelled.
  std::optional<tl::expected<nlohmann::ordered_json, RunError>> run(const Task& task) const;

 private:
  std::string key_of(const Task& task) const;
  tl::expected<Scenario, std::string> scenario_of(const Task& task) const;
  Question::Answer answer(std::span<const Task* const> tasks, std::size_t own, bool& is_repeatable) const;
  Question::Answer answer_with_inputs(std::span<const Task* const> tasks, std::size_t own) const;

  ParsedScenario parsed_;
  RunnerOptions options_;
  std::string text_key_;
};

}  // namespace orrery::trials
