#include "view/patterns/event_cards.h"

#include <algorithm>
#include <deque>

#include <fmt/format.h>

#include "run/run_file/looks.h"
#include "view/claim/damage.h"
#include "view/patterns/cqrs/projection_model.h"
#include "view/patterns/event_sourcing/log_model.h"
#include "view/patterns/publish_subscribe/topic_model.h"
#include "view/record_feed.h"

namespace orrery::scene::events {

namespace {

using picture::diagrams::LogModel;
using picture::diagrams::ProjectionModel;
using picture::diagrams::TopicModel;

class EventCards final : public Contributor {
 public:
  explicit EventCards(const RunInput& input) : input_(input) {
    const RunInfo& info = input.file.info();
    for (const GroupSpec& group : input.system.groups()) {
      if (has_event_log(*group.kind)) logs_.emplace_back(input.system, info, group);
      if (group.linked(LinkType::reads) != nullptr && (is_view(*group.kind) || group.kind->name == "relay"))
        projections_.emplace_back(input.system, info, group);
    }
    for (const auto& [broker, topic] : picture::diagrams::modelled_topics(input.system))
      topics_.emplace_back(input.system, info, *broker, topic);
    std::vector<Name> names;
    if (!logs_.empty()) names = LogModel::events();
    if (!projections_.empty()) std::ranges::copy(ProjectionModel::events(), std::back_inserter(names));
    if (!topics_.empty()) std::ranges::copy(TopicModel::events(), std::back_inserter(names));
    std::vector<RecordKind> kinds = TopicModel::kinds();
    kinds.push_back(RecordKind::ordered);
    if (!names.empty()) feed_.emplace(input.file, names, kinds);
  }

  void refresh() override {
    if (feed_) feed_->read_all([&](const run_file::Event& event) { follow(event.record); });
    if (input_.file.completeness() != run_file::Completeness::complete || std::exchange(is_complete_, true)) return;
    for (TopicModel& topic : topics_) topic.find_lost(input_.file.last(), input_.file.reached());
  }

  void add(const run_file::Frame& frame, Content& content) override {
    // Not a share of the recording, or a run that stops early would describe the same moment differently.
    const Instant earlier = frame.time - input_.scenario.run_for / 12;
    const CardWriter out{input_, frame, content, frame.event,
                         earlier > Instant::start() ? input_.file.last_until(earlier) : RecordId{}};
    for (const ProjectionModel& model : projections_)
      if (is_view(*model.group().kind)) add_projection_cards(out, model);
    for (const ProjectionModel& model : projections_)
      if (!is_view(*model.group().kind)) add_projection_cards(out, model);
    for (const LogModel& model : logs_) add_log_cards(out, model);
    for (const TopicModel& model : topics_) add_consumer_cards(out, model);
    for (auto model = topics_.rbegin(); model != topics_.rend(); ++model) add_broker_cards(out, *model);
  }

 private:
  void follow(const Record& record) {
    for (LogModel& model : logs_) model.follow(record);
    for (ProjectionModel& model : projections_) model.follow(record);
    for (TopicModel& model : topics_) model.follow(record);
  }

  const RunInput input_;
  std::optional<picture::RecordFeed> feed_;
  std::deque<LogModel> logs_;
  std::deque<ProjectionModel> projections_;
  std::deque<TopicModel> topics_;
  bool is_complete_ = false;
};

}  // namespace

bool CardWriter::is_up(Nodes nodes) const {
  return std::ranges::any_of(nodes, [&](NodeId node) { return frame.state.nodes[index(node)].up; });
}

bool CardWriter::is_disk_stalled(const GroupSpec& store) const {
  return std::ranges::any_of(run.marks.inForce(now), [&](const view::FaultSpan* fault) {
    return fault->verb == name_id("stall") && std::ranges::includes(fault->hit, store.nodes);
  });
}

std::int64_t CardWriter::value(const Field& field, Nodes nodes) const {
  std::int64_t sum = 0;
  for (const NodeId node : nodes)
    if (const run_file::ShownField* shown = frame.state.nodes[index(node)].field(field.id())) sum += shown->value;
  return sum;
}

std::string CardWriter::name(Nodes nodes) const {
  const GroupSpec* group = run.system.group_of(nodes.front());
  if (group != nullptr && group->nodes.size() == nodes.size()) return group->name;
  return std::string(run.file.node_name(nodes.front()));
}

void CardWriter::show(const GroupSpec& group, const std::function<Parts(Nodes, Card&)>& parts) const {
  const auto fill = [&](Nodes nodes, Card& card) {
    Parts added = parts(nodes, card);
    std::erase_if(added, [](const Part& part) { return part.label.text.empty() && part.items.empty(); });
    card.parts.insert(card.parts.begin(), std::move_iterator(added.begin()), std::move_iterator(added.end()));
  };
  for (const NodeId& node : group.nodes) fill({&node, 1}, content.nodes[index(node)]);
  if (group.nodes.size() > 1) fill(group.nodes, content.groups[group.name]);
}

void CardWriter::hide(const Field& load, Card& card) const {
  std::erase_if(card.parts, [&](const Part& part) {
    return part.label.text == run_file::caption_of(run.file.info(), load, static_cast<std::int64_t>(part.value));
  });
}

void CardWriter::name_link(const GroupSpec& from, const GroupSpec& to, std::string label) const {
  const bool is_failing = std::ranges::any_of(content.traffic, [&](const Traffic& one) {
    return one.failing > 0 && std::ranges::binary_search(from.nodes, one.from) &&
           std::ranges::binary_search(to.nodes, one.to);
  });
  if (!is_failing && is_up(from.nodes) && is_up(to.nodes))
    content.links.push_back({from.name, to.name, {std::move(label), Ink::serving}});
}

void CardWriter::say(Rank rank, const GroupSpec& group, std::string text) const {
  content.conditions.push_back({rank, std::move(text), group.name});
}

Part count_part(std::int64_t count, std::string_view noun, std::string_view rest, Ink ink) {
  if (count <= 0) return {};
  return {.label = {fmt::format("{} {}", noun.empty() ? std::to_string(count) : counted(count, noun), rest), ink}};
}

Part log_part(Text label, std::int64_t end, const std::function<Item(std::int64_t)>& cell) {
  Part part{Part::Type::log, std::move(label)};
  part.items.reserve(kCellsMax);
  for (std::int64_t n = std::max<std::int64_t>(0, end - kCellsMax); n < end; ++n) part.items.push_back(cell(n));
  return part;
}

Part lost_part(std::string label, std::int64_t count) {
  if (count <= 0) return {};
  return log_part({std::move(label), Ink::refusing}, count,
                  [](std::int64_t) { return Item{.style = Item::Style::lost}; });
}

std::unique_ptr<Contributor> make_contributor(const RunInput& input) { return std::make_unique<EventCards>(input); }

}  // namespace orrery::scene::events

namespace orrery::scene {

std::vector<Damage> damage_of(const run_file::RunFile& file, const SystemGraph& system) {
  using picture::diagrams::LogModel;
  using picture::diagrams::ProjectionModel;
  static constexpr Metric kWrong{.name = "changes_wrong",
                                 .unit = MetricUnit::count,
                                 .help = "Changes that a read model has missed, applied again or applied out of order",
                                 .caption = {"change~ missed or wrongly applied", Aggregation::total, Better::zero}},
      kTwice{.name = "events_duplicated",
             .unit = MetricUnit::count,
             .help = "Events that their command had already stored",
             .caption = {"event~ stored twice", Aggregation::total, Better::zero}},
      kInvalid{.name = "events_invalid",
               .unit = MetricUnit::count,
               .help = "Events after which their aggregate is invalid",
               .caption = {"event~ made the state invalid", Aggregation::total, Better::zero}};
  const auto read = [&](auto model) {
    picture::RecordFeed(file, model->events(), picture::diagrams::TopicModel::kinds())
        .read_all([&](const run_file::Event& event) { model->follow(event.record); });
    return model;
  };
  std::vector<Damage> all;
  for (const GroupSpec& group : system.groups()) {
    if (has_event_log(*group.kind)) {
      const auto log = read(std::make_shared<LogModel>(system, file.info(), group));
      all.push_back({&kInvalid, [log](RecordId now) { return std::ssize(log->invalid().until(now)); }});
      all.push_back({&kTwice, [log](RecordId now) { return std::ssize(log->duplicates().until(now)); }});
    }
    if (group.linked(LinkType::reads) == nullptr || !is_view(*group.kind)) continue;
    all.push_back({&kWrong,
                   [view = read(std::make_shared<ProjectionModel>(system, file.info(), group))](RecordId now) {
                     std::int64_t most = 0;
                     for (const ProjectionModel::Follower& one : view->followers()) {
                       const ProjectionModel::Progress progress = one.progress.at(now);
                       most = std::max(most, progress.missed + progress.repeated + progress.late);
                     }
                     return most;
                   },
                   group.name});
  }
  return all;
}

}  // namespace orrery::scene
