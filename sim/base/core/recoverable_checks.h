// For code that interprets stored data: there a failed ORRERY_CHECK means that the data is damaged, not that Orrery has
// a bug.
#pragma once

#include <stdexcept>

namespace orrery {

// what() is what the check expected.
class FailedCheck : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// While one exists, a check that fails in its thread throws FailedCheck instead of ending the process.
class RecoverableChecks {
 public:
  RecoverableChecks();
  ~RecoverableChecks();
  RecoverableChecks(const RecoverableChecks&) = delete;
  RecoverableChecks& operator=(const RecoverableChecks&) = delete;
};

}  // namespace orrery
