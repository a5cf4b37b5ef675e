// A topic delivers each acknowledged publication to every subscriber, once and in the order of its key.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "parts/data/commit_history.h"
#include "parts/program/checks/response_checker.h"

namespace orrery {

// A publication is a client's put, which its unique value identifies. Each called node is a subscriber with
// `data_audit: true`. A subscriber is judged at the end of the run, by the writes that survived its crashes.
class OrderedDelivery final : public ResponseChecker {
 public:
  // A publication is not due yet if it was acknowledged, or its subscriber was down, this shortly before the end.
  static constexpr Duration kGrace = Duration::seconds(2);

  explicit OrderedDelivery(const CheckedGroup& group) : ResponseChecker(group), subscribers_(group.called.size()) {}

  std::string name() const override { return "ordered-delivery"; }
  std::string claim() const override {
    return "Each subscriber stores each acknowledged publication exactly once, and stores nothing else. A publication "
           "that was acknowledged before another of the same key began is stored first";
  }
  std::string counts() const override { return "every acknowledged publication, once for each subscriber"; }
  void on_start(const RunInfo& info) override {
    ResponseChecker::on_start(info);
    history_.on_start(info.nodes);
  }
  void on_finish(Instant end) override;

 private:
  using PublicationId = std::pair<std::int64_t, std::int64_t>;  // key and value
  struct Publication {
    Record invoked;
    Record ok = {};  // its kind is `ok` once the publication is acknowledged
  };
  struct Subscriber {
    std::vector<std::pair<Record, std::uint32_t>> writes;  // each audit, and the index of its commit
    Instant up_since = Instant::max();
  };

  void on_invoked(const Record& invoked) override;
  void on_success(const Record& invoked, const Record& ok) override;
  void on_backend(const Record& record, std::size_t backend) override;
  void judge(std::size_t subscriber, Instant end);

  std::map<PublicationId, Publication> publications_;
  std::vector<Record> acknowledged_;  // their `invoked`, in the order of the acknowledgements
  std::vector<Subscriber> subscribers_;
  CommitHistory history_;
};

}  // namespace orrery
