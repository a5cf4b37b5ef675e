// A read model beside the write model that feeds it: the versions of one key on both sides, and the latest commands
// and queries. A query is stale by the definition of the metric stale_reads.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "kit/client_records.h"
#include "kit/node_kind.h"
#include "patterns/cqrs/cqrs_events.h"
#include "patterns/publish_subscribe/broker_events.h"
#include "presentation/patterns/diagrams/recorded_diagram.h"
#include "services/calls/call_events.h"
#include "services/data/commit_history.h"
#include "services/metrics/read_ages.h"
#include "services/protocol/service_events.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kCommandCard{1, kTop, 260, 62}, kQueryCard{364, kTop, 275, 62};
constexpr Box kWriteSide{1, kTop + 86, 260, 138}, kReadSide{364, kTop + 86, 275, 138};
constexpr double kOperationsTop = kWriteSide.y + kWriteSide.height + 6;
constexpr std::size_t kViewsMax = 5, kRecentOperations = 8;

std::vector<Name> cqrs_events() {
  std::vector<Name> events = CommitHistory::write_and_recovery_events();
  events.insert(events.end(),
                {cqrs::kProjected, cqrs::kProjectedAnew, cqrs::kRecovered, cqrs::kRebuildBegan, cqrs::kRebuildEnded,
                 calls::kAttempted, service::kEffectApplied, pubsub::kMessageStored});
  return events;
}

// The version of every key on one side.
class KeyVersions {
 public:
  void set(std::int64_t key, std::int64_t version, RecordId event) {
    Timeline<std::int64_t>& versions = by_key_[key];
    if (version == versions.latest()) return;
    sum_.change(event) += version - versions.latest();
    versions.set(event, version);
  }
  void replace(const std::map<std::int64_t, std::int64_t>& versions, RecordId event) {
    for (const auto& [key, known] : by_key_)
      if (!versions.contains(key)) set(key, 0, event);
    for (const auto& [key, version] : versions) set(key, version, event);
  }
  std::int64_t at(std::int64_t key, RecordId event) const { return value_at(by_key_, key, event); }
  std::int64_t changes(RecordId event) const { return sum_.at(event); }

 private:
  std::map<std::int64_t, Timeline<std::int64_t>> by_key_;
  Timeline<std::int64_t> sum_;
};

class CqrsDiagram final : public RecordedDiagram {
 public:
  CqrsDiagram(const DiagramInput& input, const GroupSpec& views);

 private:
  struct Completed {
    RecordId event{};  // 0: none
    Instant time = {};
    Invocation invoked = {};
    std::int64_t version = 0;
    std::int64_t newest = 0;  // on the write side, when a query ended
    NodeId server = kNoNode;  // of a query
    bool is_query = false, is_stale = false;
  };
  struct View {
    KeyVersions versions;
    std::map<std::int64_t, std::int64_t> rebuilt;  // versions by key, not served yet
    Timeline<bool> is_rebuilding;
  };

  bool follow(const Record& record) override;
  bool follow_write(const Record& record);
  void write(std::int64_t key, std::int64_t version, const Record& record);
  bool follow_view(const Record& record);
  bool follow_outcome(const Record& record);
  bool is_source(NodeId node) const {
    return std::ranges::any_of(sources_, [&](const GroupSpec* group) { return contains(*group, node); });
  }

  void draw(Canvas& canvas, RecordId now) const override;
  void draw_command(Canvas& canvas, RecordId now) const;
  void draw_query(Canvas& canvas, RecordId now) const;
  void draw_write_side(Canvas& canvas, std::int64_t key, RecordId now) const;
  void draw_read_side(Canvas& canvas, std::int64_t key, RecordId now) const;
  void draw_operations(Canvas& canvas, RecordId now) const;

  const GroupSpec& view_group_;
  const SystemGraph::Groups sources_;  // stores, or publishers
  KeyVersions written_;
  CommitHistory history_;
  std::map<std::pair<std::int64_t, std::int64_t>, Instant> written_at_;  // by key and version
  std::vector<View> views_;
  Timeline<Duration> delay_;  // of the latest change that a view applied
  ReadAges ages_;
  std::unordered_map<std::int64_t, NodeId> servers_;  // by open operation: the side that it reached last
  Timeline<Completed> operations_, command_, query_;  // all, and the samples that are shown
  Timeline<std::int64_t> key_;
  Tally queries_, stale_;
};

// The last versions of a key, up to `newest`; those above `present` are missing.
void draw_versions(Canvas& canvas, const Box& strip, std::int64_t present, std::int64_t newest, Ink ink) {
  const double pitch = newest < 100 ? 36 : newest < 10'000 ? 52 : 72;
  const auto room = static_cast<std::int64_t>(strip.width / pitch);
  double x = strip.x;
  for (std::int64_t version = std::max<std::int64_t>(1, newest - room + 1); version <= newest; ++version) {
    const bool is_there = version <= present;
    Shape& shape = canvas.cell({x, strip.y, pitch - 4, strip.height}, is_there ? Colour{ink, 0, 0.55} : Colour{},
                               {is_there ? ink : Ink::refusing}, fmt::format("v{}", version));
    shape.is_dashed = !is_there;
    if (!is_there) shape.text_colour = {Ink::refusing};
    x += pitch;
  }
}

CqrsDiagram::CqrsDiagram(const DiagramInput& input, const GroupSpec& views)
    : RecordedDiagram(input, cqrs_events(),
                      {RecordKind::invoked, RecordKind::ok, RecordKind::failed, RecordKind::info}),
      view_group_(views),
      sources_(system().producers_for(views)),
      views_(views.nodes.size()) {
  history_.on_start(file().info().nodes);
  key_.set({}, 1);
}

bool CqrsDiagram::follow(const Record& record) {
  if (record.kind == RecordKind::crashed) return false;
  if (record.kind != RecordKind::event && record.kind != RecordKind::restarted) return follow_outcome(record);
  if (record.name == calls::kAttempted.id()) {
    const Invocation* invoked = invocation(record.a);
    if (invoked == nullptr || invoked->name != client_history::kGet.id()) return false;
    // A router that rejects a stale view asks the write side next.
    const bool is_rerouted = servers_.contains(record.a) && is_kind(*system().group_of(record.node), "query-router");
    if (contains(view_group_, record.peer) || is_source(record.peer) || is_rerouted) servers_[record.a] = record.peer;
    return false;
  }
  if (contains(view_group_, record.node)) return follow_view(record);
  return follow_write(record);
}

bool CqrsDiagram::follow_write(const Record& record) {
  if (record.name == pubsub::kMessageStored.id()) {
    // The messages of a publisher have no versions; they are numbered for each key.
    const Invocation* invoked = invocation(record.a);
    if (invoked == nullptr || !is_source(invoked->client) || !servers_.emplace(record.a, record.node).second)
      return false;
    write(invoked->key, written_.at(invoked->key, record.id) + 1, record);
    return true;
  }
  if (!is_source(record.node)) return false;
  if (record.name == service::kEffectApplied.id()) servers_[record.a] = record.node;
  const std::optional<Commit> reported = reported_write(record);
  if (reported && reported->form != Commit::Form::event) servers_[reported->origin.operation] = record.node;
  const CommitHistory::Update update = history_.follow(record);
  if (update.kind == CommitHistory::Update::appended) {
    // Shards can report the versions of a moved key out of order.
    const Commit& commit = history_.commits().back();
    if (commit.form != Commit::Form::replicated || commit.version > written_.at(commit.entity, record.id))
      write(commit.entity, commit.version, record);
  }
  if (update.kind != CommitHistory::Update::recovered) return reported.has_value();
  for (const Commit& commit : history_.commits())
    if (commit.store == record.node)
      written_.set(commit.entity, history_.version_of(commit.store, commit.entity), record.id);
  return true;
}

void CqrsDiagram::write(std::int64_t key, std::int64_t version, const Record& record) {
  written_.set(key, version, record.id);
  written_at_[{key, version}] = record.time;
}

bool CqrsDiagram::follow_view(const Record& record) {
  View& view = views_[index(record.node) - index(view_group_.nodes.front())];
  const auto version_after = [&](std::int64_t before) { return record.c > 0 ? record.c : before + 1; };
  if (record.kind == RecordKind::restarted) {
    if (record.a == 0) view.versions.replace({}, record.id);
    if (record.a == 0) view.is_rebuilding.set(record.id, false);
  } else if (record.name == cqrs::kProjected.id() || (record.name == cqrs::kRecovered.id() && record.c > 0)) {
    const std::int64_t version = version_after(view.versions.at(record.b, record.id));
    view.versions.set(record.b, version, record.id);
    // A version that is recovered from the disk was applied earlier.
    if (const auto written = written_at_.find({record.b, version});
        written != written_at_.end() && record.name == cqrs::kProjected.id())
      delay_.set(record.id, record.time - written->second);
  } else if (record.name == cqrs::kProjectedAnew.id()) {
    view.rebuilt[record.b] = version_after(view.rebuilt[record.b]);
    return false;
  } else if (record.name == cqrs::kRebuildBegan.id() || record.name == cqrs::kRebuildEnded.id()) {
    if (record.name == cqrs::kRebuildEnded.id()) view.versions.replace(view.rebuilt, record.id);
    view.is_rebuilding.set(record.id, record.name == cqrs::kRebuildBegan.id());
    view.rebuilt.clear();
  } else {
    return false;
  }
  return true;
}

bool CqrsDiagram::follow_outcome(const Record& record) {
  const std::optional<ReadAge> age = ages_.follow(record);
  if (record.kind == RecordKind::invoked) return false;
  const auto server = servers_.extract(record.a);
  const Invocation* invoked = invocation(record.a);
  if (server.empty() || invoked == nullptr || record.kind != RecordKind::ok) return false;
  const Completed done{.event = record.id,
                       .time = record.time,
                       .invoked = *invoked,
                       .version = record.b,
                       .newest = written_.at(invoked->key, record.id),
                       .server = server.mapped(),
                       .is_query = invoked->name == client_history::kGet.id(),
                       .is_stale = age && age->versions > 0};
  operations_.set(record.id, done);
  if (done.is_query) queries_.add(record.id);
  if (done.is_stale) stale_.add(record.id);

  Timeline<Completed>& sample = done.is_query ? query_ : command_;
  const Completed shown = sample.latest();
  if (sample.is_empty() || record.time - shown.time >= hold_time() || (done.is_stale && !shown.is_stale)) {
    sample.set(record.id, done);
    // The sides show the key of the query, unless that has no versions or queries have paused.
    const bool has_query = query_.latest().newest > 0 && record.time - query_.latest().time < hold_time() * 2;
    if (done.is_query ? done.newest > 0 : !has_query) key_.set(record.id, invoked->key);
  }
  return true;
}

void CqrsDiagram::draw(Canvas& canvas, RecordId now) const {
  canvas.title("CQRS: commands change the write side, queries read a copy that follows it");
  draw_command(canvas, now);
  draw_query(canvas, now);
  draw_write_side(canvas, key_.at(now), now);
  draw_read_side(canvas, key_.at(now), now);
  draw_operations(canvas, now);
}

void CqrsDiagram::draw_command(Canvas& canvas, RecordId now) const {
  const Completed command = command_.at(now);
  Card card{.title = "Commands (writes)", .colour = {Ink::in_charge}, .subject = {.node = command.invoked.client}};
  if (command.event != RecordId{}) {
    card.title = fmt::format("Command at {}", time_text(command.time));
    card.lines.push_back({fmt::format("{}: {} key {}", name_of(command.invoked.client),
                                      file().name(command.invoked.name), command.invoked.key)});
    if (command.version > 0) card.lines.push_back({fmt::format("wrote v{}", command.version)});
  }
  canvas.card(kCommandCard, card);
  const double x = kCommandCard.centre().x;
  canvas.arrow({{x, kCommandCard.bottom()}, {x, kWriteSide.y}}, {Ink::in_charge}, 6);
}

void CqrsDiagram::draw_query(Canvas& canvas, RecordId now) const {
  const Completed query = query_.at(now);
  Card card{.title = "Queries (reads)",
            .colour = {query.is_stale ? Ink::refusing : Ink::serving},
            .subject = {.node = query.invoked.client}};
  const bool is_from_write_side = query.event != RecordId{} && !contains(view_group_, query.server);
  if (query.event != RecordId{}) {
    card.title = fmt::format("Query at {}{}", time_text(query.time), query.is_stale ? ": STALE READ" : "");
    card.lines.push_back({fmt::format("{}: get key {}", name_of(query.invoked.client), query.invoked.key)});
    const std::string got = query.version > 0 ? fmt::format("got v{}", query.version) : "got nothing";
    if (query.is_stale)
      card.lines.push_back({fmt::format("{}, but v{} was written", got, query.newest), Ink::refusing});
    else
      card.lines.push_back({fmt::format("{}{}", got, is_from_write_side ? " from the write side" : ", up to date")});
  }
  canvas.card(kQueryCard, card);
  const double x = kQueryCard.centre().x;
  const Point from = is_from_write_side ? Point{kWriteSide.right(), kWriteSide.y + 4} : Point{x, kReadSide.y};
  canvas.arrow({from, is_from_write_side ? kQueryCard.left_middle() : Point{x, kQueryCard.bottom()}}, card.colour, 3)
      .is_dashed = true;
}

void CqrsDiagram::draw_write_side(Canvas& canvas, std::int64_t key, RecordId now) const {
  std::vector<std::string_view> names;
  std::vector<NodeId> nodes;
  for (const GroupSpec* source : sources_) {
    names.emplace_back(source->name);
    nodes.insert(nodes.end(), source->nodes.begin(), source->nodes.end());
  }
  const std::int64_t version = written_.at(key, now);
  canvas.card(kWriteSide, {.title = fmt::format("Write side: {}", fmt::join(names, ", ")),
                           .condition = condition_of(nodes, now),
                           .lines = {{version > 0 ? fmt::format("key {} is at v{}", key, version)
                                                  : fmt::format("key {} is not written yet", key)},
                                     {fmt::format("{} in all", counted(written_.changes(now), "change")), Ink::quiet}},
                           .colour = {Ink::in_charge},
                           .subject = {.node = nodes.empty() ? kNoNode : nodes.front()}});
  draw_versions(canvas, {kWriteSide.x + 8, kWriteSide.bottom() - 44, kWriteSide.width - 12, 30}, version, version,
                Ink::in_charge);
}

void CqrsDiagram::draw_read_side(Canvas& canvas, std::int64_t key, RecordId now) const {
  const std::int64_t newest = written_.at(key, now);
  const std::size_t shown = std::min(views_.size(), kViewsMax);
  std::int64_t behind_max = 0;
  for (const View& view : views_) behind_max = std::max(behind_max, written_.changes(now) - view.versions.changes(now));
  const double y = kWriteSide.centre().y;
  const Box gap{kWriteSide.right(), y - 26, kReadSide.x - kWriteSide.right()};
  canvas.text(gap, "projection", Ink::quiet, Align::centre);
  canvas.arrow({{gap.x, y}, {gap.right(), y}}, {behind_max > 0 ? Ink::refusing : Ink::quiet}, 3);
  canvas
      .statement({gap.x, y + 8, gap.width}, behind_max > 0 ? fmt::format("{} behind", behind_max) : "caught up",
                 behind_max > 0 ? Ink::refusing : Ink::quiet)
      .align = Align::centre;
  if (!delay_.until(now).empty()) {
    canvas.text({gap.x, y + 8 + kLine, gap.width}, "last delay", Ink::quiet, Align::centre);
    canvas.text({gap.x, y + 8 + 2 * kLine, gap.width}, to_text(delay_.at(now)), Ink::text, Align::centre);
    canvas.say(fmt::format("The last change was applied after {}", to_text(delay_.at(now))));
  }

  Card side{.title = fmt::format("Read side: {}", view_group_.name), .colour = {Ink::serving}};
  if (shown < views_.size()) side.title += fmt::format(" ({} of {})", shown, views_.size());
  if (shown > 1) canvas.card(kReadSide, side);
  for (std::size_t n = 0; n < shown; ++n) {
    const NodeId node = view_group_.nodes[n];
    const std::int64_t version = views_[n].versions.at(key, now);
    const std::string condition = condition_of({&node, 1}, now);
    const bool is_rebuilding = views_[n].is_rebuilding.at(now);
    const Subject subject{"projection", name_of(node), node};
    const std::string held =
        version > 0 ? fmt::format("key {} is at v{}", key, version) : fmt::format("key {} is not there yet", key);
    if (shown == 1) {
      side.condition = condition;
      side.subject = subject;
      side.lines.push_back({held, version < newest ? Ink::refusing : Ink::text});
      if (is_rebuilding)
        side.lines.push_back({"rebuilding a second view"});
      else if (version < newest)
        side.lines.push_back({fmt::format("v{} is not applied yet", newest), Ink::refusing});
      canvas.card(kReadSide, side);
      draw_versions(canvas, {kReadSide.x + 8, kReadSide.bottom() - 44, kReadSide.width - 12, 30}, version, newest,
                    Ink::serving);
      continue;
    }
    const Box row =
        row_of({kReadSide.x + 4, kReadSide.y + kLine + 5, 150, kReadSide.height - kLine - 10}, n, shown, 32, 3);
    const std::string state = !condition.empty() ? condition : is_rebuilding ? "rebuilding" : "";
    Shape& label =
        canvas.text(row, fmt::format("{}: {}", name_of(node), state.empty() ? fmt::format("v{}", version) : state),
                    condition.empty() ? Ink::text : Ink::refusing);
    label.subject = subject;
    label.tip = fmt::format("{}: {}{}{}", name_of(node), state, state.empty() ? "" : ", ", held);
    canvas.say(label.tip);
    draw_versions(canvas, {row.right(), row.y, kReadSide.right() - row.right() - 2, row.height}, version, newest,
                  Ink::serving);
  }
}

void CqrsDiagram::draw_operations(Canvas& canvas, RecordId now) const {
  const auto recent = operations_.last(kRecentOperations, now);
  if (recent.empty()) return;
  canvas.statement(
      {0, kOperationsTop, kWidth},
      fmt::format("Latest operations, oldest first. Stale queries so far: {} of {}", stale_.at(now), queries_.at(now)),
      Ink::quiet);
  constexpr double kPitch = kWidth / kRecentOperations;
  double x = 1;
  for (const auto& [event, done] : recent) {
    const Box box{x, kOperationsTop + kLine + 2, kPitch - 4, 3 * kLine};
    const Ink ink = done.is_stale ? Ink::refusing : done.is_query ? Ink::serving : Ink::in_charge;
    Shape& shape = canvas.cell(box, tint(ink), {ink});
    shape.size = done.is_query ? 14 : 0;
    shape.stroke_width = done.is_stale ? 2.5 : 1.5;
    shape.event = event;
    const auto line = [&](int n, std::string text, Ink text_ink) {
      canvas.text({box.x, box.y + n * kLine, box.width}, std::move(text), text_ink, Align::centre);
    };
    line(0, done.is_query ? "query" : "command", Ink::text);
    const std::string_view verb = done.version >= 100 ? "" : done.is_query ? "read " : "wrote ";
    line(1,
         done.version > 0 ? fmt::format("{}v{}", verb, done.version)
         : done.is_query  ? "no value"
                          : "done",
         Ink::text);
    line(2, done.is_stale ? "STALE" : fmt::format("key {}", done.invoked.key),
         done.is_stale ? Ink::refusing : Ink::quiet);
    x += kPitch;
  }
}

}  // namespace

std::vector<NamedDiagram> cqrs_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const GroupSpec& group : input.system->groups())
    if (is_kind(group, "read-model")) made.push_back({group.name, std::make_unique<CqrsDiagram>(input, group)});
  return made;
}

}  // namespace orrery::picture::diagrams
