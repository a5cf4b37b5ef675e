// A router returns only data that a store has written.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "parts/data/commit_history.h"
#include "parts/program/checks/response_checker.h"

namespace orrery {

// Needs `data_audit: true` on a called service.
class StoredValues final : public ResponseChecker {
 public:
  using ResponseChecker::ResponseChecker;

  std::string name() const override { return "stored-values"; }
  std::string claim() const override {
    return "Each response has a version and a value that a called store wrote for the key, and the response to a write "
           "has those of that write";
  }
  std::string counts() const override { return "every successful operation"; }

 private:
  void on_backend(const Record& record, std::size_t backend) override;
  void on_success(const Record& invoked, const Record& ok) override;

  // The audited writes by key and version. A version recurs if a crash lost its first write.
  std::multimap<std::pair<std::int64_t, std::int64_t>, Commit> stored_;
};

}  // namespace orrery
