// First the candidates of lease, Bully and ring elections, each with its role and its lease or the leader that it
// knows. Then the role and term of each Raft server, the votes between them, and their logs at the moment shown.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "parts/election/candidate_events.h"
#include "parts/election/election_events.h"
#include "patterns/leader_election/classic/classic_events.h"
#include "run/state_text.h"
#include "view/patterns/leader_election/candidacies.h"
#include "view/patterns/leader_election/raft_model.h"
#include "view/patterns/panels/outage_spans.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/patterns/recording_groups.h"
#include "view/record_feed.h"
#include "view/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

class ElectionPanel final : public PanelSource {
 public:
  explicit ElectionPanel(const run_file::RunFile& file)
      : file_(file),
        roles_(file, election::kRole.id()),
        terms_(file, election::kTerm.id()),
        outages_(file),
        candidacies_(file, roles_, outages_),
        feed_(file, RaftModel::events(), {RecordKind::restarted}),
        model_(file) {}

  // A single Raft server, such as a Kafka controller, has no election worth showing unless it grants leases.
  static bool applies(const run_file::RunFile& file) {
    const auto has_rivals = [&](const std::string& group) {
      return std::ranges::count(file.info().nodes, group, &RunInfo::NodeInfo::group) > 1;
    };
    const auto has_terms = [](const NodeKind& kind) {
      return kind.make_host == nullptr && view::kindShows(kind, election::kTerm);
    };
    const auto elects = [](const NodeKind& kind) {
      return view::kindShows(kind, election::kKnownLeader) || view::kindRecords(kind, election::kLeaseExtended.id());
    };
    return std::ranges::count(file.head().patterns, "leader-election") > 0 ||
           !view::groupsWhoseKind(file, elects).empty() ||
           std::ranges::any_of(view::groupsWhoseKind(file, has_terms), has_rivals);
  }

  bool read(std::size_t events) override {
    roles_.update();
    terms_.update();
    outages_.update();
    candidacies_.update();
    rows_.clear();
    for (const view::Contest& contest : candidacies_.contests())
      for (const NodeId node : contest.nodes) rows_.push_back({node, &contest});
    find_clusters();
    for (const std::vector<NodeId>& cluster : clusters_)
      for (const NodeId node : cluster) rows_.push_back({node, nullptr});
    return feed_.read(events, [this](const run_file::Event& event) { model_.follow(event.record); });
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    std::vector<Lane> all;
    all.reserve(rows_.size());
    for (const auto& [node, contest] : rows_) {
      Lane& lane = all.emplace_back(node_lane(file_, node, kHeight));
      lane.caption_y = kLower.middle();
      add_roles(lane, axis, node, contest != nullptr);
      if (contest != nullptr) add_candidacy(lane, axis, *contest, node);
      for (const view::RibbonPiece& piece : view::piecesBetween(terms_.of(node), axis.from(), axis.to()))
        if (Shape* shape = axis.add_span(lane, piece.from, piece.to, kLower, {Ink::term, piece.value, 0.13}))
          shape->text = fmt::format("term {}", piece.value);
      add_outages(lane, axis, outages_.of(node), kUpper);
    }
    add_votes(all, axis);
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    for (const view::Contest& contest : candidacies_.contests()) {
      const std::vector<NodeId> queue = candidacies_.queueAt(contest, time);
      for (const NodeId node : contest.nodes) {
        const std::string lease = candidacies_.leaseText(node, time);
        std::string& caption = all.emplace_back(lease.empty() ? "" : fmt::format("lease {}", lease));
        if (const auto place = std::ranges::find(queue, node); place != queue.end())
          caption = fmt::format("#{}, {}", place - queue.begin() + 1, caption);
      }
    }
    return all;
  }

  PanelMoment at(const run_file::Frame& frame, const Viewport& viewport) override {
    return {headlines(frame.time), log_lanes(frame.event, viewport.pixels)};
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    for (const view::Contest& contest : candidacies_.contests()) {
      for (const Headline& line : status_of(contest, frame.time)) text += fmt::format("{}\n", line.text);
      for (const NodeId node : contest.nodes)
        text += fmt::format("{}: {}\n", file_.node_name(node), candidate_text(node, frame.time));
    }
    for (const std::vector<NodeId>& cluster : clusters_)
      for (const NodeId node : cluster) {
        const RaftModel::Log log = model_.log(node, frame.event);
        text += fmt::format("{}: {}; log up to {}, applied up to {}\n", file_.node_name(node),
                            server_text(node, frame.time), log.last, log.applied);
      }
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (lane >= rows_.size()) return {};
    const auto& [node, contest] = rows_[lane];
    Probe found{contest != nullptr ? candidate_text(node, time) : server_text(node, time)};
    if (const view::RibbonPiece* role = view::pieceAt(roles_.of(node), time)) found.event = role->event;
    if (const view::LeaseRenewal* renewal = candidacies_.renewalAt(node, time)) found.event = renewal->event;
    return found;
  }

  void select(std::optional<RecordId> /*event*/, std::optional<NodeId> node) override {
    selected_ = node.value_or(kNoNode);
  }

 private:
  static constexpr double kHeight = 35.5;
  static constexpr Band kUpper{3, 16}, kLower{19.5, 13};

  struct Row {
    NodeId node = kNoNode;
    const view::Contest* contest = nullptr;  // null for a Raft server
  };

  void find_clusters() {
    clusters_.clear();
    for (std::uint32_t i = 0; i < file_.info().nodes.size(); ++i) {
      const NodeId node{i};
      if (terms_.of(node).empty()) continue;
      if (clusters_.empty() || model_.set_of(clusters_.back().front()) != model_.set_of(node)) clusters_.emplace_back();
      clusters_.back().push_back(node);
    }
  }

  std::string role_word(const view::RibbonPiece& role) const { return state_text(file_.info(), role.value, role.type); }

  std::string server_text(NodeId node, Instant time) const {
    const view::RibbonPiece* role = view::pieceAt(roles_.of(node), time);
    const view::RibbonPiece* term = view::pieceAt(terms_.of(node), time);
    return role == nullptr || term == nullptr ? "down" : fmt::format("{}, term {}", role_word(*role), term->value);
  }

  bool names_node(const view::RibbonPiece& known_leader) const {
    return static_cast<std::uint64_t>(known_leader.value) < file_.info().nodes.size();
  }

  std::string known_leader_text(const view::RibbonPiece& piece) const {
    if (!names_node(piece)) return "knows no leader";
    return fmt::format("leader: {}", file_.node_name(NodeId{static_cast<std::uint32_t>(piece.value)}));
  }

  std::string candidate_text(NodeId node, Instant time) const {
    std::string text = candidacies_.roleText(node, time);
    if (const std::string lease = candidacies_.leaseText(node, time); !lease.empty()) text += "; lease " + lease;
    if (const view::RibbonPiece* known = view::pieceAt(candidacies_.knownLeaders().of(node), time))
      text += "; " + known_leader_text(*known);
    return text;
  }

  void add_roles(Lane& lane, const Axis& axis, NodeId node, bool is_candidate) const {
    for (const view::RibbonPiece& piece : view::piecesBetween(roles_.of(node), axis.from(), axis.to())) {
      const std::string word = is_candidate ? candidacies_.roleText(node, piece.from) : role_word(piece);
      if (Shape* shape = axis.add_state(lane, piece.from, piece.to, kUpper, piece.standing, word)) {
        shape->tip = fmt::format("{} since {}", word, view::instantText(piece.from));
        shape->event = piece.event;
      }
    }
  }

  // The time left, as a sawtooth. Renewals within two pixels of the previous tooth are skipped.
  static void add_lease(Lane& lane, const Axis& axis, const view::CandidateLease& lease) {
    Shape teeth{.form = Form::series, .fill = {Ink::serving, 0, 0.4}, .stroke = {Ink::serving}};
    const Instant last = std::min(lease.ended, axis.to());
    for (std::size_t i = 0; i < lease.renewals.size(); ++i) {
      const view::LeaseRenewal& renewal = lease.renewals[i];
      const bool is_replaced = i + 1 < lease.renewals.size();
      const Instant from = std::max(axis.from(), renewal.time);
      const Instant to = std::min({is_replaced ? lease.renewals[i + 1].time : last, renewal.expires, last});
      if (to <= from) continue;
      const auto point_at = [&](Instant time) {
        const double share = (renewal.expires - time).seconds() / (renewal.expires - renewal.time).seconds();
        return Point{axis.x(time), kLower.bottom() - share * kLower.height};
      };
      if (!teeth.points.empty() && is_replaced && axis.x(to) - teeth.points.back().x < 2 * axis.pixel()) continue;
      if (teeth.points.empty() || teeth.points.back().y == kLower.bottom())
        teeth.points.push_back({axis.x(from), kLower.bottom()});
      teeth.points.insert(teeth.points.end(), {point_at(from), point_at(to)});
    }
    if (teeth.points.empty()) return;
    teeth.points.push_back({teeth.points.back().x, kLower.bottom()});
    lane.shapes.push_back(std::move(teeth));
  }

  void add_candidacy(Lane& lane, const Axis& axis, const view::Contest& contest, NodeId node) const {
    for (const auto& piece : view::piecesBetween(candidacies_.knownLeaders().of(node), axis.from(), axis.to()))
      if (names_node(piece))
        if (Shape* shape = axis.add_span(lane, piece.from, piece.to, kLower, {Ink::owner, piece.value, 0.3}))
          shape->text = known_leader_text(piece);
    for (const view::CandidateLease* lease : candidacies_.leasesOf(node)) add_lease(lane, axis, *lease);
    for (const view::Contest::Overlap& split : contest.splitBrains)
      for (const view::RibbonPiece& piece : view::piecesBetween(roles_.of(node), split.from, split.to)) {
        const Instant from = std::max(split.from, piece.from), to = std::min(split.to, piece.to);
        if (piece.standing != Standing::in_charge || to <= from) continue;
        if (Shape* frame = axis.add_span(lane, from, to, {1.5, kHeight - 3}, {Ink::refusing, 0, 0.2})) {
          frame->stroke = {Ink::refusing};
          frame->stroke_width = 2.5;
        }
      }
  }

  // A diamond at the voter, and a line from there to the candidate, which has a segment in each lane that it crosses.
  void add_votes(std::vector<Lane>& lanes, const Axis& axis) const {
    constexpr std::size_t kLongestLine = 12;
    std::map<NodeId, std::size_t> row_of;
    for (std::size_t row = 0; row < rows_.size(); ++row) row_of[rows_[row].node] = row;
    std::set<std::pair<std::size_t, std::int64_t>> drawn;
    for (const Record& vote : model_.votes_between(axis.from(), axis.to())) {
      const auto granted = election::kVoteGranted.of(vote);
      if (!row_of.contains(vote.node) || !row_of.contains(granted.candidate)) continue;
      const std::size_t voter = row_of[vote.node], candidate = row_of[granted.candidate];
      const double x = axis.x(vote.time), y = kUpper.middle();
      if (!drawn.emplace(voter, static_cast<std::int64_t>(x / axis.pixel() / 3)).second) continue;
      const auto [top, bottom] = std::minmax(voter, candidate);
      if (top != bottom && bottom - top <= kLongestLine)
        for (std::size_t row = top; row <= bottom; ++row)
          lanes[row].shapes.push_back(
              line_through({{x, row == top ? y : 0}, {x, row == bottom ? y : kHeight}}, {Ink::quiet}));
      Shape& diamond =
          lanes[voter].shapes.emplace_back(marker_at({x, y}, Symbol::diamond, 5, {Ink::term, granted.term}));
      diamond.stroke = {Ink::text};
      diamond.tip = fmt::format("{} votes for {} in term {}", file_.node_name(vote.node),
                                file_.node_name(granted.candidate), granted.term);
      diamond.event = vote.id;
    }
  }

  std::vector<Headline> status_of(const view::Contest& contest, Instant time) const {
    const bool is_split = candidacies_.leadersAt(contest, time).size() > 1;
    std::vector<Headline> lines{{candidacies_.leadersText(contest, time), is_split}};
    if (std::string queue = candidacies_.queueText(contest, time); !queue.empty())
      lines.push_back({std::move(queue), is_split});
    return lines;
  }

  // Of several elections, that of the selected node, or else one with split brain.
  std::vector<Headline> headlines(Instant time) const {
    const std::vector<view::Contest>& all = candidacies_.contests();
    if (all.empty()) return {};
    auto shown =
        std::ranges::find_if(all, [&](const auto& one) { return std::ranges::count(one.nodes, selected_) > 0; });
    if (shown == all.end())
      shown = std::ranges::find_if(all, [&](const auto& one) { return candidacies_.leadersAt(one, time).size() > 1; });
    return status_of(shown == all.end() ? all.front() : *shown, time);
  }

  Lane log_lane(NodeId node, RecordId now, std::int64_t first, std::size_t columns, double width) const {
    const RaftModel::Log log = model_.log(node, now);
    Lane lane = node_lane(file_, node, 17);
    for (std::size_t column = 0; column < columns; ++column) {
      const std::int64_t entry = first + static_cast<std::int64_t>(column), term = model_.term_of(log, entry);
      if (entry > log.last) break;
      const double left = 4 + width * static_cast<double>(column);
      const Colour hue = term > 0 ? Colour{Ink::term, term} : Colour{Ink::hairline};
      Shape& cell = lane.shapes.emplace_back(
          cell_between(left, left + width - 3, {1, 14}, entry <= log.applied ? hue : Colour{Ink::surface}));
      cell.stroke = hue;
      cell.text = std::to_string(entry);
      cell.text_size = 10;
      cell.align = Align::centre;
    }
    const double end = width * static_cast<double>(lane.shapes.size());
    lane.shapes.push_back(label_at({end + (end > 0 ? 10 : 4), 8},
                                   log.last > 0 ? fmt::format("applied {} of {}", log.applied, log.last) : "empty",
                                   Ink::quiet));
    return lane;
  }

  // The number of logs is limited. The selected node's are always shown.
  std::vector<Lane> log_lanes(RecordId event, double pixels) const {
    constexpr std::size_t kMostLogs = 15;
    constexpr double kEntryWidth = 36;
    if (clusters_.empty()) return {};
    std::vector<Lane> all{{.label = "Raft logs", .height = 20, .is_heading = true}};
    all[0].shapes = {
        label_at({4, 10}, "Entries have the colour of their term, and are filled once applied.", Ink::quiet)};
    std::vector<std::vector<NodeId>> clusters = clusters_;
    const auto has_selected = [&](const auto& nodes) { return std::ranges::count(nodes, selected_) > 0; };
    if (rows_.size() > kMostLogs) std::ranges::stable_partition(clusters, has_selected);
    const auto columns = static_cast<std::size_t>(std::clamp((pixels - 140) / kEntryWidth, 1.0, 30.0));
    for (std::vector<NodeId>& cluster : clusters) {
      const std::size_t room = kMostLogs + 1 - all.size();
      if (cluster.size() > room) {
        std::ranges::stable_partition(cluster, [&](NodeId node) { return node == selected_; });
        cluster.resize(room);
        all[0].shapes[0].text = "Only some logs are shown. Select a server to see its log.";
      }
      std::int64_t first = 1;
      for (const NodeId node : cluster)
        first = std::max(first, model_.log(node, event).last - static_cast<std::int64_t>(columns) + 1);
      for (const NodeId node : cluster) all.push_back(log_lane(node, event, first, columns, kEntryWidth));
    }
    return all;
  }

  const run_file::RunFile& file_;
  view::Ribbons roles_, terms_;
  view::Outages outages_;
  view::Candidacies candidacies_;
  RecordFeed feed_;
  RaftModel model_;
  std::vector<std::vector<NodeId>> clusters_;  // the Raft servers
  std::vector<Row> rows_;
  NodeId selected_ = kNoNode;
};

}  // namespace

PanelKind election_panel() { return {"election", "Election", ElectionPanel::applies, make_source<ElectionPanel>}; }

}  // namespace orrery::picture::panels
