// Why a design failed a stage, according to the run's findings. It never names a remedy.
#pragma once

#include "run/result.h"
#include "teaching/challenge/design.h"

namespace orrery::challenge {

struct Failure {
  // When the harm occurred, and then its mechanism if that is known: "10 requests from readers failed, from 90 s to
  // 91.5 s. readers still called instances of site that were being removed."
  std::string why;
  // The harm and its mechanism, without times, figures and the student's names. Equal causes have equal texts.
  std::string cause;
};

// The result must earn no points, and needs RunDetail::findings. It explains what summary_of() reports.
Failure failure_of(const Stage& stage, const Design& design, const Scenario& scenario, const RunResult& result);

}  // namespace orrery::challenge
