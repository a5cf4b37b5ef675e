// Base of the checkers that judge a group from outside: by its clients' histories and by the Records of the groups that
// it calls. They ignore everything that the group itself records.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "parts/kit/checked_nodes.h"
#include "parts/kit/checker.h"
#include "parts/kit/node_kind.h"

namespace orrery {

// The operation that reads a past version of a key. Its value is the version.
inline constexpr Name kGetVersion{"get-version"};

class ResponseChecker : public Checker {
 public:
  explicit ResponseChecker(const CheckedGroup& group) : clients_(group.origins), backends_(group.called) {}

  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;

 protected:
  using OperationId = std::pair<NodeId, std::int64_t>;  // the client, and its number of the operation

  virtual void on_invoked(const Record& /*invoked*/) {}
  // `invoked` has the fields of records::Invoked, and `ok` those of records::Completed.
  virtual void on_success(const Record& invoked, const Record& ok) = 0;
  virtual void on_backend(const Record& /*record*/, std::size_t /*backend*/) {}

  // "client-1's get of key 3 (invoked at 1.2 s)"
  std::string operation_text(const Record& invoked) const;
  const CheckedNodes& backends() const { return backends_; }

 private:
  CheckedNodes clients_, backends_;
  std::map<OperationId, Record> open_;
};

}  // namespace orrery
