#include "teaching/lesson/scenes.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/picture_name.h"
#include "teaching/lesson/highlight.h"
#include "view/requests/history_chart.h"
#include "view/scene/card_drawing.h"

namespace orrery::lesson {

namespace {

std::int64_t nanoseconds_of(Instant time) { return (time - Instant::start()).nanoseconds(); }

template <class Source>
Source* offered(const std::vector<picture::Offered<Source>>& pictures, std::string_view id) {
  const auto found = std::ranges::find(pictures, id, &picture::Offered<Source>::id);
  return found == pictures.end() ? nullptr : found->source.get();
}

// Runs `work`, unless it needs something that a lenient scene's run lacks.
template <class Work>
void unless_absent(bool lenient, const Work& work) {
  try {
    work();
  } catch (const Mistake& mistake) {
    if (!lenient || !mistake.is_absence) throw;
  }
}

void choose_view(Scene& scene, const RecordedRun& run, const std::vector<const YamlNode*>& view) {
  bool has_main = false;
  scene.panel.clear();
  for (const YamlNode* node : view) {
    const std::string& name = node->text;
    const std::string id = name == "nodes" ? "stage" : diagram_id(name);
    const std::string panel = panel_id(name.starts_with("panel ") ? name.substr(6) : name);
    const bool is_main = id == "stage" || offered(run.diagrams, id) != nullptr;
    if (is_main && !has_main) {
      scene.diagram = id == "stage" ? "" : id;
      has_main = true;
    } else if (offered(run.panels, panel) != nullptr && scene.panel.empty()) {
      scene.panel = panel;
    } else {
      std::vector<std::string> known{"stage"};
      for (const auto& one : run.diagrams) known.push_back(diagram_name(one.id));
      for (const auto& one : run.panels) known.push_back(panel_name(one.id));
      throw Mistake{node->place, fmt::format("cannot show the view {}", in_quotes(name)),
                    fmt::format("this run has {}; a step shows the stage or one diagram, and at most one panel",
                                one_of({known.begin(), known.end()}))};
    }
  }
}

void read_highlight(Scene& scene, const RunView& run, const YamlNode& node, const picture::Diagram& diagram) {
  const run_file::RunFile& file = run.recorded(node.place).file;
  for (const YamlNode* name : items_at(node, "nodes"))
    for (const NodeId id : run.nodes(*name)) scene.highlight.nodes.emplace_back(file.node_name(id));
  if (const YamlNode* moment = child(node, "event")) {
    const run_file::Event* event = run.moment(*moment).event;
    if (event == nullptr) throw Mistake{moment->place, "start and end cannot be highlighted"};
    scene.highlight.event = number(event->record.id);
  }
  for (const YamlNode* written : items_at(node, "labels")) {
    const Value value = run.value(*written);
    for (const std::string& label : value.items.empty() ? std::vector{value.text} : value.items) {
      scene.highlight.labels.push_back(label);
      if (!outlines(diagram, {{}, {label}, 0}, file.info()).empty()) continue;
      std::vector<std::string_view> labels;
      for (const picture::Shape& shape : diagram.shapes)
        if (!shape.text.empty()) labels.push_back(shape.text);
      throw Mistake{written->place, fmt::format("the diagram has no label {} at this stop", in_quotes(label)),
                    labels.empty() ? "this step shows no diagram" : fmt::format("it has {}", one_of(labels, 40))};
    }
  }
}

// The cards in words. It needs no layout, which would take longer than the run.
std::string stage_summary(RecordedRun& run, const run_file::Frame& frame) {
  constexpr std::ptrdiff_t kNodesMax = 9;  // a larger group is described as a whole
  if (run.cards == nullptr) run.cards = std::make_unique<scene::ContentReader>(run.file);
  run.cards->refresh();
  scene::Content content = run.cards->at(frame);
  const auto& nodes = run.file.info().nodes;
  std::string text = fmt::format("At {}:", to_text(frame.time));
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const std::string& group = nodes[i].group;
    if (std::ranges::count(nodes, group, &RunInfo::NodeInfo::group) <= kNodesMax)
      text += fmt::format(" {}.", scene::card_text(nodes[i].name, content.nodes[i]));
    else if (i == 0 || nodes[i - 1].group != group)
      text += fmt::format(" {}.", scene::card_text(group, content.groups[group]));
  }
  for (const view::FaultSpan* fault : run.cards->marks().inForce(frame.event))
    text += fmt::format(" Active fault: {}.", fault->text);
  return text;
}

// Adds what depends on the stop. `node` has the highlight and the figures.
void complete_scene(Scene& scene, const RunView& run, const YamlNode& node, bool lenient) {
  RecordedRun& recorded = run.recorded(node.place);
  run_file::FrameReader frames(recorded.file);
  const run_file::Frame& frame = frames.at(Instant::at(Duration::nanoseconds(scene.time_ns)));
  scene.event = number(frame.event);
  picture::Diagram diagram;
  if (picture::DiagramSource* source = offered(recorded.diagrams, scene.diagram)) {
    source->refresh();
    diagram = source->at(frame);
  }
  scene.summary = scene.diagram.empty() ? stage_summary(recorded, frame) : diagram.summary;
  if (picture::PanelSource* source = offered(recorded.panels, scene.panel)) {
    source->read(recorded.events.size() + 1);
    scene.summary = stripped(fmt::format("{} {}", scene.summary, source->summary(frame)));
  }
  if (const YamlNode* highlight = child(node, "highlight"))
    unless_absent(lenient, [&] { read_highlight(scene, run, *highlight, diagram); });
  if (const YamlNode* figures = child(node, "figures"))
    for (const YamlEntry& entry : figures->entries) {
      scene.figures.push_back({entry.key, "none"});
      unless_absent(true, [&] { scene.figures.back().value = run.value(entry.value).text; });
    }
}

}  // namespace

Scene scene_of(const RunView& run, const YamlNode& step, const Scene* previous, bool lenient) {
  const RecordedRun& recorded = run.recorded(step.place);
  Scene scene;
  scene.run = run.number();
  if (previous != nullptr) {
    scene.diagram = previous->diagram;
    scene.panel = previous->panel;
    scene.time_ns = previous->time_ns;
  } else if (recorded.diagrams.front().id != requests::kHistoryDiagram) {
    scene.diagram = recorded.diagrams.front().id;
  }
  if (child(step, "view") != nullptr) choose_view(scene, recorded, items_at(step, "view"));

  if (lenient) scene.time_ns = nanoseconds_of(recorded.file.reached());
  if (const YamlNode* stop = child(step, "stop"))
    unless_absent(lenient, [&] { scene.time_ns = nanoseconds_of(run.moment(*stop).time); });
  scene.from_ns = lenient ? 0 : std::min(scene.time_ns, previous == nullptr ? scene.time_ns : previous->time_ns);
  if (const YamlNode* from = child(step, "from")) {
    unless_absent(lenient, [&] { scene.from_ns = nanoseconds_of(run.moment(*from).time); });
    if (scene.from_ns > scene.time_ns) throw Mistake{from->place, "`from` is later than the step's stop"};
  }
  complete_scene(scene, run, step, lenient);
  return scene;
}

Scene revealed_scene(const RunView& run, const YamlNode& ask, const Scene& asked) {
  Scene scene = asked;
  scene.from_ns = asked.time_ns;
  if (const YamlNode* reveal = child(ask, "reveal")) {
    scene.time_ns = nanoseconds_of(run.moment(*reveal).time);
    if (scene.time_ns < asked.time_ns)
      throw Mistake{reveal->place, "`reveal` is earlier than the step's stop, so the answer would be visible"};
  }
  if (child(ask, "highlight") != nullptr || scene.time_ns != asked.time_ns) scene.highlight = {};
  if (child(ask, "figures") != nullptr || scene.time_ns != asked.time_ns) scene.figures.clear();
  complete_scene(scene, run, ask, false);
  return scene;
}

}  // namespace orrery::lesson
