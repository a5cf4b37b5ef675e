// A read model beside the write model that feeds it: the versions of one key on both sides, and the latest commands
// and queries.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "run/run_file/instances.h"
#include "view/patterns/cqrs/projection_model.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Box kCommandCard{1, kTop, 260, 62}, kQueryCard{364, kTop, 275, 62};
constexpr Box kWriteSide{1, kTop + 86, 260, 134}, kReadSide{364, kTop + 86, 275, 134};
constexpr double kOperationsTop = kWriteSide.y + kWriteSide.height + 12;
constexpr std::size_t kViewsMax = 5, kRecentOperations = 8;

class CqrsDiagram final : public RecordedDiagram {
 public:
  CqrsDiagram(const DiagramInput& input, const GroupSpec& views);

 private:
  using Completed = ProjectionModel::Completed;
  using Follower = ProjectionModel::Follower;

  bool follow(const Record& record) override;
  void draw(Canvas& canvas, RecordId now) const override;
  void draw_command(Canvas& canvas, RecordId now) const;
  void draw_query(Canvas& canvas, RecordId now) const;
  void draw_write_side(Canvas& canvas, std::int64_t key, RecordId now) const;
  void draw_read_side(Canvas& canvas, std::int64_t key, RecordId now) const;
  void draw_operations(Canvas& canvas, RecordId now) const;

  // The last versions of a key in a view, or on the write side if that is nullptr.
  void draw_versions(Canvas& canvas, const Box& strip, const Follower* view, std::int64_t key, RecordId now) const;

  ProjectionModel model_;
  Timeline<Completed> command_, query_;  // the samples that are shown
  Timeline<std::int64_t> key_;
};

void CqrsDiagram::draw_versions(Canvas& canvas, const Box& strip, const Follower* view, std::int64_t key,
                                RecordId now) const {
  using enum ProjectionModel::Fate;
  const std::int64_t newest = model_.newest(key, now);
  const Ink ink = view == nullptr ? Ink::in_charge : Ink::serving;
  const double pitch = newest < 100 ? 36 : newest < 10'000 ? 52 : 72;
  const auto room = static_cast<std::int64_t>(strip.width / pitch);
  double x = strip.x;
  for (std::int64_t version = std::max<std::int64_t>(1, newest - room + 1); version <= newest; ++version) {
    const auto fate = view == nullptr ? applied : model_.fate_of(*view, key, version, now);
    if (fate == missed) {
      canvas.line({{x, strip.bottom()}, {x + pitch - 4, strip.y}}, {Ink::refusing});
      canvas.say(fmt::format("v{} was missed", version));
    }
    Shape& shape = canvas.cell({x, strip.y, pitch - 4, strip.height}, fate == missed ? tint(Ink::refusing) : Colour{},
                               {fate == applied ? ink : Ink::refusing}, fmt::format("v{}", version));
    shape.is_dashed = fate == pending;
    if (fate == applied)
      shape.fill = {ink, 0, 0.55};
    else
      shape.text_colour = {Ink::refusing};
    x += pitch;
  }
}

CqrsDiagram::CqrsDiagram(const DiagramInput& input, const GroupSpec& views)
    : RecordedDiagram(input, ProjectionModel::events(),
                      {RecordKind::invoked, RecordKind::ok, RecordKind::failed, RecordKind::info}),
      model_(system(), file().info(), views) {
  key_.set({}, 1);
}

bool CqrsDiagram::follow(const Record& record) {
  if (!model_.follow(record)) return false;
  const Completed done = model_.operations().latest();
  if (done.event != record.id) return true;
  Timeline<Completed>& sample = done.is_query ? query_ : command_;
  const Completed shown = sample.latest();
  if (sample.is_empty() || record.time - shown.time >= hold_time() || (done.is_stale && !shown.is_stale)) {
    sample.set(record.id, done);
    // The sides show the key of the query, unless that has no versions or queries have paused.
    const bool has_query = query_.latest().newest > 0 && record.time - query_.latest().time < hold_time() * 2;
    if (done.is_query ? done.newest > 0 : !has_query) key_.set(record.id, done.key);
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
  Card card{.title = "Commands (writes)", .colour = {Ink::in_charge}, .subject = {.node = command.client}};
  if (command.event != RecordId{}) {
    card.title = fmt::format("Command at {}", time_text(command.time));
    card.lines.push_back(
        {fmt::format("{}: {} key {}", name_of(command.client), file().name(command.name), command.key)});
    if (command.version > 0) card.lines.push_back({fmt::format("wrote v{}", command.version)});
  }
  canvas.card(kCommandCard, card);
  const double x = kCommandCard.centre().x;
  canvas.arrow({{x, kCommandCard.bottom()}, {x, kWriteSide.y}}, {Ink::in_charge}, 3);
}

void CqrsDiagram::draw_query(Canvas& canvas, RecordId now) const {
  const Completed query = query_.at(now);
  Card card{.title = "Queries (reads)",
            .colour = {query.is_stale ? Ink::refusing : Ink::serving},
            .subject = {.node = query.client}};
  const bool is_from_write_side = query.event != RecordId{} && !contains(model_.group(), query.server);
  if (query.event != RecordId{}) {
    card.title = fmt::format("Query at {}{}", time_text(query.time), query.is_stale ? ": stale read" : "");
    card.lines.push_back({fmt::format("{}: get key {}", name_of(query.client), query.key)});
    const std::string got = query.version > 0 ? fmt::format("got v{}", query.version) : "got nothing";
    if (query.is_stale)
      card.lines.push_back({fmt::format("{}, but v{} was written", got, query.newest), Ink::refusing});
    else
      card.lines.push_back({fmt::format("{}{}", got, is_from_write_side ? " from the write side" : ", up to date")});
  }
  canvas.card(kQueryCard, card);
  const double x = kQueryCard.centre().x;
  const Point from = is_from_write_side ? Point{kWriteSide.right(), kWriteSide.y + 4} : Point{x, kReadSide.y};
  canvas.arrow({from, is_from_write_side ? kQueryCard.left_middle() : Point{x, kQueryCard.bottom()}}, card.colour, 3);
}

void CqrsDiagram::draw_write_side(Canvas& canvas, std::int64_t key, RecordId now) const {
  std::vector<std::string_view> names;
  std::vector<NodeId> nodes;
  for (const GroupSpec* source : model_.sources()) {
    names.emplace_back(source->name);
    nodes.insert(nodes.end(), source->nodes.begin(), source->nodes.end());
  }
  const std::int64_t version = model_.newest(key, now);
  canvas.card(kWriteSide, {.title = fmt::format("Write side: {}", fmt::join(names, ", ")),
                           .condition = condition_of(nodes, now),
                           .lines = {{version > 0 ? fmt::format("key {} is at v{}", key, version)
                                                  : fmt::format("key {} is not written yet", key)},
                                     {fmt::format("{} in all", counted(model_.written(now), "change")), Ink::quiet}},
                           .colour = {Ink::in_charge},
                           .subject = {.node = nodes.empty() ? kNoNode : nodes.front()}});
  draw_versions(canvas, {kWriteSide.x + 10, kWriteSide.bottom() - 44, kWriteSide.width - 12, 30}, nullptr, key, now);
}

void CqrsDiagram::draw_read_side(Canvas& canvas, std::int64_t key, RecordId now) const {
  const std::int64_t newest = model_.newest(key, now);
  const std::vector<NodeId> nodes = run_file::occupied(file(), model_.group().nodes, now);
  const std::size_t shown = std::min(nodes.size(), kViewsMax);
  const std::int64_t behind = model_.behind(model_.slowest(now), now);
  const Duration delay = model_.slowest(now).progress.at(now).delay;
  std::int64_t missed = 0;
  for (const Follower& view : model_.followers()) missed = std::max(missed, view.progress.at(now).missed);
  const double y = kWriteSide.centre().y;
  const Box gap{kWriteSide.right(), y - 26, kReadSide.x - kWriteSide.right()};
  canvas.text(gap, "projection", Ink::quiet, Align::centre);
  const Ink ink = behind + missed > 0 ? Ink::refusing : Ink::quiet;
  canvas.arrow({{gap.x, y}, {gap.right(), y}}, {ink}, 3);
  if (missed > 0)
    canvas.statement({gap.x, gap.y - kLine, gap.width}, fmt::format("≥ {} missed", missed), ink).align = Align::centre;
  canvas.statement({gap.x, y + 8, gap.width}, behind + missed > 0 ? fmt::format("{} behind", behind) : "caught up", ink)
      .align = Align::centre;
  if (delay > Duration()) {
    canvas.text({gap.x, y + 8 + kLine, gap.width}, "last delay", Ink::quiet, Align::centre);
    canvas.text({gap.x, y + 8 + 2 * kLine, gap.width}, to_text(delay), Ink::text, Align::centre);
    canvas.say(fmt::format("The last change was applied after {}", to_text(delay)));
  }

  Card side{.title = fmt::format("Read side: {}", model_.group().name), .colour = {Ink::serving}};
  if (shown < nodes.size()) side.title += fmt::format(" ({} of {})", shown, nodes.size());
  if (shown > 1) canvas.card(kReadSide, side);
  for (std::size_t n = 0; n < shown; ++n) {
    const NodeId node = nodes[n];
    const Follower& view = model_.follower_of(node);
    const std::int64_t version = value_at(view.versions, key, now);
    const std::string condition = condition_of({&node, 1}, now);
    const bool is_rebuilding = model_.rebuilt(node, now).has_value();
    const Subject subject{"projection", name_of(node), node};
    const std::string held =
        version > 0 ? fmt::format("key {} is at v{}", key, version) : fmt::format("key {} is not there yet", key);
    if (shown == 1) {
      side.condition = condition;
      side.subject = subject;
      side.lines.push_back({held, version < newest ? Ink::refusing : Ink::text});
      if (is_rebuilding)
        side.lines.push_back({"rebuilding a second view"});
      else if (version < newest && model_.fate_of(view, key, newest, now) == ProjectionModel::Fate::pending)
        side.lines.push_back({fmt::format("v{} is not applied yet", newest), Ink::refusing});
      canvas.card(kReadSide, side);
      draw_versions(canvas, {kReadSide.x + 10, kReadSide.bottom() - 44, kReadSide.width - 12, 30}, &view, key, now);
      continue;
    }
    const Box row =
        row_of({kReadSide.x + 7, kReadSide.y + kLine + 8, 147, kReadSide.height - kLine - 14}, n, shown, 32, 3);
    const std::string state = !condition.empty() ? condition : is_rebuilding ? "rebuilding" : "";
    Shape& label =
        canvas.text(row, fmt::format("{}: {}", name_of(node), state.empty() ? fmt::format("v{}", version) : state),
                    condition.empty() ? Ink::text : Ink::refusing);
    label.subject = subject;
    label.tip = fmt::format("{}: {}{}{}", name_of(node), state, state.empty() ? "" : ", ", held);
    canvas.say(label.tip);
    draw_versions(canvas, {row.right(), row.y, kReadSide.right() - row.right() - 2, row.height}, &view, key, now);
  }
}

void CqrsDiagram::draw_operations(Canvas& canvas, RecordId now) const {
  const auto recent = model_.operations().last(kRecentOperations, now);
  if (recent.empty()) return;
  canvas.statement({0, kOperationsTop, kWidth},
                   fmt::format("Latest operations, oldest first. Stale queries so far: {} of {}",
                               model_.reads().stale.at(now), model_.reads().all.at(now)),
                   Ink::quiet);
  constexpr double kPitch = kWidth / kRecentOperations;
  double x = 1;
  for (const auto& [event, done] : recent) {
    const Box box{x, kOperationsTop + kLine + 2, kPitch - 6, 3 * kLine - 2};
    const Ink ink = done.is_stale ? Ink::refusing : done.is_query ? Ink::serving : Ink::in_charge;
    canvas.cell(box, {ink, 0, 0.09}, {ink, 0, 0.8}).event = event;
    const auto line = [&](int n, std::string text, Ink text_ink) {
      canvas.text({box.x, box.y + 5 + n * 15, box.width, 15}, std::move(text), text_ink, Align::centre).is_bold =
          n == 0;
    };
    line(0, done.is_stale ? "stale" : done.is_query ? "query" : "command", done.is_stale ? ink : Ink::text);
    const std::string_view verb = done.version >= 100 ? "" : done.is_query ? "read " : "wrote ";
    line(1,
         done.version > 0 ? fmt::format("{}v{}", verb, done.version)
         : done.is_query  ? "no value"
                          : "done",
         Ink::text);
    line(2, fmt::format("key {}", done.key), Ink::quiet);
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
