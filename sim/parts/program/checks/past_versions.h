// A store that keeps its history returns each past version as it was written.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "parts/program/checks/response_checker.h"

namespace orrery {

// Compares the responses to get, put, add and get-version with each other, so it needs no backend.
class PastVersions final : public ResponseChecker {
 public:
  using ResponseChecker::ResponseChecker;

  std::string name() const override { return "past-versions"; }
  std::string claim() const override {
    return "The writes of a key are its versions 1, 2, 3 and so on. All responses agree on the value of each version, "
           "and `get-version` returns the version that it asks for";
  }
  std::string counts() const override { return "every successful operation"; }

 private:
  struct Version {
    Record invoked;  // the first operation that returned it
    std::int64_t value = 0;
    bool has_write = false;  // a write has returned it
  };
  struct Key {
    std::int64_t writes_invoked = 0;
    std::map<std::int64_t, Version> versions;
  };

  void on_invoked(const Record& invoked) override;
  void on_success(const Record& invoked, const Record& ok) override;

  std::map<std::int64_t, Key> keys_;
};

}  // namespace orrery
