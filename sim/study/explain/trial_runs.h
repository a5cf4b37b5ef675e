// Carries out trials (study/trials/trial.h) as reruns of one explanation.
#pragma once

#include <optional>
#include <span>

#include "base/core/check.h"
#include "study/explain/reruns.h"
#include "study/trials/relatives.h"

namespace orrery::explain {

struct Trial {
  Overrides design = {};
  trials::Relative relative = {};
  std::optional<trials::Timing> timing = {};  // of its last step under load; by default it starts with the relative's
  bool is_prolonged = true;                   // otherwise the load ends with the given step
  std::optional<Duration> recovery = {};      // from the user's fault, if that may shorten the first step
  FailureLimit limit = {};                    // for a step that is as long as the user's run

  // The rest is filled in.
  Rerun loaded = {}, last = {};          // they differ if the trial has a step without load
  std::optional<RunResult> result = {};  // with what that step has shown; nothing if a run failed or was not made
  RunOutcome outcome = {};
  trials::Outlook outlook = {};  // when the load ended

  const RunResult& known_result() const {
    ORRERY_CHECK(result, "the trial has a result");
    return *result;
  }
  bool recovers() const { return !outlook.is_unrecovered(timing.value_or(trials::Timing())); }
  bool is_drained() const { return loaded.overrides != last.overrides; }
};

// The steps of all trials run side by side, until only `reserve` runs are left.
void carry_out(std::span<Trial> all, Reruns& reruns, std::size_t reserve = 0);
// The overrides of the run with which the trial would begin; nothing if its design is not valid.
std::optional<Overrides> first_step_of(Trial trial, const Reruns& reruns);

}  // namespace orrery::explain
