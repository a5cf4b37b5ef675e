// A proxy reports no success that its backend did not have.
#pragma once

#include <set>
#include <string>

#include "parts/program/checks/response_checker.h"
#include "parts/protocol/service_events.h"

namespace orrery {

// Needs `effects: true` on the called services.
class BackedResponses final : public ResponseChecker {
 public:
  using ResponseChecker::ResponseChecker;

  std::string name() const override { return "backed-responses"; }
  std::string claim() const override {
    return "A client's operation succeeds only after a called service has carried it out";
  }
  std::string counts() const override { return "every successful operation"; }

 private:
  void on_backend(const Record& record, std::size_t) override {
    if (const auto effect = service::kEffectApplied.in(record)) applied_.emplace(effect->client, effect->operation);
  }
  void on_success(const Record& invoked, const Record& ok) override {
    exercise();
    if (applied_.erase({ok.node, ok.as<records::Completed>().operation}) == 0)
      violate(ok, operation_text(invoked) + " succeeded, but no called service had carried it out");
  }

  std::set<OperationId> applied_;
};

}  // namespace orrery
