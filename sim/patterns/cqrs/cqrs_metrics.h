// How far read models are behind what they follow.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "parts/kit/measure.h"
#include "parts/kit/window_state.h"
#include "parts/metrics/open_requests.h"
#include "patterns/cqrs/followed_commits.h"

namespace orrery {

class ProjectionMeasure final : public Measure, public RequestSampler {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId name) const override;
  void on_record(const Record& record) override;
  // What others were told, or have written, decides what is old.
  bool reads_all_nodes() const override { return true; }
  void on_start(const RunInfo& info) override { commits_.on_start(info); }
  void on_finish() override;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;
  Histogram histogram(std::string_view metric) const override;
  std::optional<FigureRange> range(std::string_view metric, std::string_view statistic,
                                   std::span<const OpenRequest> open) const override;

 private:
  struct Back {
    Instant since;
    bool is_behind = false;
  };
  // The commits before `next` need no second look until the view gets another source.
  struct Search {
    std::size_t sources = 0, next = 0;
  };

  // Its rank is its position or, if the store has no single log, its time.
  ReaderProgress::Item item_of(const Commit& commit) const;
  void follow_behind(const Record& record);
  void follow_holes(const Record& record);
  void follow_messages(const Record& record);
  std::size_t next_unapplied(NodeId view, const ReaderProgress& shown, std::size_t from) const;
  // The ages of up to `limit` changes of the window that the view has not applied, oldest first.
  std::vector<std::int64_t> unapplied_ages(NodeId view, const ReaderProgress& shown, std::size_t limit) const;
  const FollowedCommits& commits() const { return history_keeper<ProjectionMeasure>().commits_; }

  FollowedCommits commits_;
  std::map<NodeId, ReaderProgress> shown_;  // by view, once it has shown a known change
  std::map<NodeId, std::vector<bool>> was_shown_;  // by view and commit, also before a restart
  std::map<NodeId, Search> searches_;  // by view
  bool has_publishers_ = false;
  FlatTable<Instant> published_;  // by operation: when a broker first stored its message
  bool is_unknown_ = false;       // the previous Record of a view was the `projected` of no known change
  std::map<NodeId, PeakLevel> holes_;  // by view
  std::map<NodeId, Back> back_;  // views after a crash, until they have caught up
  Samples lag_{window()}, catch_up_{window()};
  std::vector<std::int64_t> unapplied_;  // at the end: the age of the oldest change that each view lacks
};

// What stores have written and relays have not brought to a topic yet.
class BacklogMeasure final : public Measure {
 public:
  using Measure::Measure;

  bool reads(RecordKind kind, NameId) const override {
    return kind == RecordKind::event || kind == RecordKind::restarted;
  }
  void on_record(const Record& record) override;
  bool reads_all_nodes() const override { return true; }
  void on_start(const RunInfo& info) override { commits_.on_start(info); }
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override;

 private:
  struct Backlog {
    std::set<NodeId> stores;
    FlatTable<bool> changes;  // by store, entity and version; none of them is erased
  };
  void drop_erased();
  const FollowedCommits& commits() const { return history_keeper<BacklogMeasure>().commits_; }

  FollowedCommits commits_;
  CommitHistory::Update::Kind update_ = CommitHistory::Update::none;  // by the latest Record; only in the keeper
  std::map<NodeId, Backlog> backlogs_;  // by the first node of a group of relays
  PeakLevel longest_{window()};
};

extern const MetricFamily projection_metrics, view_metrics, relay_metrics, backlog_metrics;

}  // namespace orrery
