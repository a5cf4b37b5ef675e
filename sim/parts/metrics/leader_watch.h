// Follows the promise of a group to have exactly one leader. Metrics and findings both read it.
//
// A leader works if it runs, is not isolated, and reaches as many members as its group needs. So a leader that has lost
// its majority counts as none, although it still believes that it leads. An ordinary election is no harm, but any
// time without enough members is.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "parts/election/leader_history.h"
#include "parts/kit/measure.h"
#include "parts/kit/node_kind.h"

namespace orrery {

class LeaderWatch {
 public:
  // How many members can work together.
  struct Attendance {
    std::int64_t present = 0, needed = 0, members = 0;
    bool is_short() const { return present < needed; }
  };
  // A time without a leader, or with several.
  struct Period {
    Instant begin, end;
    Instant known;  // from when on it is harm, if it lasts beyond that
    bool is_ongoing = false;
    Attendance lowest = {};                    // of a vacancy; it is set only if it was short
    NodeId first = kNoNode, second = kNoNode;  // of a rivalry: two of the leaders
  };

  // The group outlives the watch. Without a leadership, a vacancy is a time without enough members.
  LeaderWatch(const GroupSpec& group, std::optional<LeaderRole> leadership);

  bool has_leader() const { return has_leader_; }
  const LeaderRole& leadership() const { return leadership_; }
  bool reads(RecordKind kind, NameId name) const;
  // For a Record of one of the group's nodes.
  void take(const Record& record);
  void take_fault(const Record& record, const FaultVictims& victims);

  // Both are in order and do not overlap. They leave out what an ordinary election or handover explains.
  // `now` can be an earlier time, and gives the periods as they were known then.
  std::vector<Period> vacancies(Instant now) const;
  std::vector<Period> rivalries(Instant now) const;
  // Of all replica sets and partitions, now.
  std::vector<NodeId> working_leaders() const;
  // Of the replica set that is furthest from having enough members now.
  Attendance attendance() const;

 private:
  // What needs a leader: a replica set, or a partition.
  struct Post {
    std::vector<NodeId> nodes;
    LeaderHistory history = {};
    std::int64_t epoch = 0;
    std::optional<Period> vacancy = {}, rivalry = {};
    Attendance shortage = {};  // it is set only while too few members can work together
    Instant short_since = {};
  };
  struct Cut {
    NameId fault;
    std::set<NodeId> from, to;  // `to` is empty for an isolation
    friend bool operator==(const Cut&, const Cut&) = default;
  };

  std::size_t position_of(NodeId node) const { return index(node) - index(group_.nodes.front()); }
  Post& post_of(NodeId node);
  Post& post_of_partition(std::int64_t partition);
  void take_event(const Record& record);
  void take_life_cycle(const Record& record);
  bool is_member(NodeId node) const;
  bool are_connected(NodeId one, NodeId other) const;
  Attendance attendance_at(NodeId node, const Post& post) const;
  Attendance best_attendance(const Post& post) const;
  bool works(NodeId leader, const Post& post) const;
  void update(Post& post, Instant now);
  Attendance shortage_of(const Post& post) const;
  // It leaves out those that are not known to be harm by `now`.
  static std::vector<Period> merged(std::vector<Period> periods, Instant now);
  // The open vacancy, with what the shortage since the last update adds to it.
  static Period vacancy_at(const Post& post, Instant now);

  const GroupSpec& group_;
  const bool has_leader_;
  const LeaderRole leadership_;
  const Word leading_role_;
  const std::size_t set_size_;
  const std::int64_t needed_;
  std::vector<bool> is_running_;          // by position
  std::set<NodeId> stopped_;              // crashed or paused
  std::optional<std::uint64_t> members_;  // a bit for each position, once the group has told them
  std::int64_t members_version_ = 0;
  std::map<std::int64_t, Post> posts_;
  std::vector<Cut> cuts_;
  std::vector<Period> vacancies_, rivalries_;  // that have ended
};

// The time of the vacancies and of the rivalries.
extern const MetricFamily leader_promise_metrics;
inline constexpr std::string_view kVacancyMetric = "leader_outage_time", kRivalryMetric = "rival_leader_time";

}  // namespace orrery
