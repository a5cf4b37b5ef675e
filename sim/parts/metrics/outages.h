// Narrates the periods in which a group of clients is not served: none of its operations succeeds, or most of them
// fail. It works as the run goes and shares no code with sim/run/findings, so tests can compare the two.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/core/sink.h"
#include "parts/kit/story_clock.h"

namespace orrery {

class Outages {
 public:
  // `groups`: by node, the position of its group.
  Outages(const std::vector<std::uint32_t>& groups, StoryClock clock);

  struct Told {
    Instant time;
    std::size_t group = 0;
    bool is_served = false;
    std::string text;
  };
  bool is_due(Instant now) const { return now >= earliest_; }
  // What is to be told at or before `now`, of what was followed so far.
  std::vector<Told> settle(Instant now);
  // What the Record has to tell; settle(record.time) comes first.
  std::optional<Told> follow(const Record& record);

 private:
  struct Ends {
    std::int64_t answered = 0, failed = 0;
    std::int64_t all() const { return answered + failed; }
  };
  // Of operations, by tenths of the span; the present tenth among them.
  class RecentEnds {
   public:
    void add(Instant now, bool is_answer);
    const Ends& sum() const { return sum_; }  // as of the last that was added

   private:
    static constexpr std::int64_t kParts = 10;
    std::array<Ends, kParts> parts_;
    Ends sum_;
    std::int64_t latest_ = 0;  // the tenth that was written last, counted from the start
  };
  // An outage that has been told, and is not yet over.
  struct Outage {
    Instant begin;
    bool is_told_to_fail = false;
    std::optional<Instant> answered = {};      // the first success after the last long wait
    std::int64_t last_waiting = 0;             // the number of the last operation that must end first
    std::optional<Instant> last_failure = {};  // that exceeded the usual share
    Ends later = {};                           // since that failure
    // The last failure after which a quiet span has passed. The operations of that span are then awaited.
    std::optional<Instant> awaited_failure = {};
  };
  struct Open {
    std::int64_t all = 0, waiting = 0;  // `waiting`: those up to Outage::last_waiting
  };
  struct Group {
    Open open;
    std::optional<Instant> since;  // the last success, or the first operation after one that waits
    std::int64_t failed = 0;       // operations since then
    std::int64_t background = 0;   // those of them that an `error_rate` failed
    Instant busy_since;            // when the first of the open operations began, or earlier
    Instant failed_at;             // the latest
    RecentEnds ends;
    std::optional<Instant> failing_since;  // most of what ends fails
    Ends calm;                             // before the first fault, and outside outages
    Duration waited;                       // the sum of the waits for a success outside outages
    std::int64_t waits = 0;
    Duration longest;  // of the waits without a failure, after the first success and before the first fault
    std::optional<Outage> outage;
  };
  static bool is_failing(const Group& group);
  static Instant wait_begin(const Group& group);
  Duration patience(const Group& group) const;
  // When its present wait for a success becomes worth telling.
  Instant due(const Group& group) const;
  std::optional<Told> on_end(std::size_t position, const Record& record);
  void end_wait(std::size_t position, Instant now);
  void await_open(std::size_t position);
  static std::optional<std::string> error_rate_text(Group& group, Instant now);
  std::optional<std::string> recovery_text(std::size_t position, Instant now);
  std::string waits_text(const Group& group) const;

  std::vector<std::uint32_t> groups_;
  std::vector<Open> open_;  // by node
  std::vector<Group> followed_;
  StoryClock clock_;
  std::int64_t last_operation_ = 0;
  std::optional<Instant> first_fault_;
  Instant earliest_ = Instant::max();  // when the next of them has waited long
};

}  // namespace orrery
