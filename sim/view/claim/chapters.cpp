#include "view/claim/chapters.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "run/fault_names.h"
#include "run/run_file/instances.h"

namespace orrery::scene {

namespace {

constexpr std::size_t kChaptersMax = 12;

std::string victims_name(const run_file::RunFile& file, const std::set<NodeId>& hit, RecordId now) {
  const auto& nodes = file.info().nodes;
  const std::string& group = nodes[index(*hit.begin())].group;
  bool is_group = true;
  for (std::uint32_t i = 0; is_group && i < nodes.size(); ++i)
    is_group = hit.contains(NodeId{i}) == (nodes[i].group == group) || run_file::is_vacant(file, NodeId{i}, now);
  if (is_group) return group;
  return hit.size() == 1 ? nodes[index(*hit.begin())].name : fmt::format("{} nodes", hit.size());
}

// A command to a rollout is named after its effect on the route, and not after the controller that gets it.
void name_route_command(const view::FaultSpan& span, FaultBar& bar) {
  const std::string route = span.option("route"), stage = span.option("state");
  if (route.empty() || bar.tip != span.text) {
    bar.label = bar.noun = "route change";
    return;
  }
  bar.noun = stage.empty()        ? "resumed rollout"
             : stage == "legacy"  ? "rollback"
             : stage == "primary" ? "cutover"
             : stage == "retired" ? "completed migration"
                                  : stage + " release";
  bar.label = fmt::format("{} of {}", bar.noun, route);
}

std::vector<Chapter> fault_chapters(const run_file::RunFile& file, const view::Marks& marks) {
  const std::vector<FaultBar> bars = fault_bars(file, marks, Instant::max());
  if (bars.empty()) return {};
  const bool has_early_harm = std::ranges::any_of(marks.findings(), [&](const RunFinding& one) {
    return !one.is_minor && !one.episodes.empty() && one.episodes.front().begin < bars.front().from;
  });
  const std::string calm = has_early_harm ? "before the " + bars.front().noun : "normal";
  std::set<Instant> cuts{Instant::start()};
  for (const FaultBar& bar : bars) cuts.insert({bar.from, bar.to});
  if (cuts.size() > kChaptersMax)
    return {{Instant::start(), calm}, {bars.front().from, "repeated faults"}, {*cuts.rbegin(), "after the faults"}};
  std::vector<Chapter> chapters;
  for (const Instant cut : cuts) {
    std::string name = calm;
    for (const FaultBar& bar : bars)
      if (bar.to == cut) name = fmt::format("after the {}", bar.noun);
    for (const FaultBar& bar : bars)
      if (bar.from == cut || (bar.from < cut && cut < bar.to && bar.to < file.info().end)) name = bar.noun;
    if (chapters.empty() || chapters.back().name != name) chapters.push_back({cut, name});
  }
  return chapters;
}

// A pattern's chapter lasts until its next one. Only once it has settled do faults begin chapters again.
void add_milestones(std::vector<Chapter>& chapters, const std::vector<view::Mark>& reached) {
  if (reached.empty() || reached.size() > 3 * kChaptersMax) return;
  // Those of several nodes would interleave.
  if (std::ranges::count(reached, reached.front().node, &view::Mark::node) < std::ssize(reached)) return;
  if (chapters.empty()) chapters.push_back({Instant::start(), "start"});
  for (std::size_t i = 0; i < reached.size(); ++i) {
    const view::Mark& mark = reached[i];
    const Instant end = mark.tone == Tone::serving ? mark.time
                        : i + 1 < reached.size()   ? reached[i + 1].time
                                                   : Instant::max();
    std::erase_if(chapters, [&](const Chapter& chapter) { return mark.time <= chapter.from && chapter.from <= end; });
    chapters.push_back({mark.time, mark.text});
  }
  std::ranges::stable_sort(chapters, {}, &Chapter::from);
  chapters.erase(std::ranges::unique(chapters, {}, &Chapter::name).begin(), chapters.end());
}

}  // namespace

std::vector<FaultBar> fault_bars(const run_file::RunFile& file, const view::Marks& marks, Instant seen) {
  std::vector<FaultBar> bars;
  std::set<NodeId> hit;
  const view::FaultSpan* previous = nullptr;
  for (const view::FaultSpan& span : marks.faults()) {
    if (span.from > seen) break;
    if (previous != nullptr && previous->verb == span.verb && previous->from == span.from && previous->to == span.to) {
      bars.back().tip.append("\n").append(span.text);
    } else {
      bars.push_back({span.from, span.to.value_or(file.info().end), {}, {}, span.text, span.began});
      hit.clear();
    }
    previous = &span;
    hit.insert(span.hit.begin(), span.hit.end());

    FaultBar& bar = bars.back();
    const FaultVerb* verb = find_fault_verb(file.name(span.verb));
    bar.is_command = verb == nullptr || is_admin_command(*verb);
    std::string told(verb != nullptr ? verb->told.text() : "");
    bar.noun = told.empty() ? std::string(file.name(span.verb)) : noun_of(*verb);
    if (told.empty()) {
      std::ranges::replace(bar.noun, '-', ' ');
      told = bar.noun + ":";
    }
    if (span.option("disk") == "lose") told = (bar.noun = "disk loss") + " of";
    const bool is_zone = !span.hitZone.empty() && hit.size() == span.hit.size();
    // The endpoint is not the node that gets the command.
    bar.label =
        hit.empty() || (verb != nullptr && verb->options != nullptr && verb->options->find("endpoint") != nullptr)
            ? bar.noun
            : fmt::format("{} {}", told, is_zone ? span.hitZone : victims_name(file, hit, span.began));
    if (span.verb == name_id("set-route") || span.verb == name_id("release-route")) name_route_command(span, bar);
  }
  return bars;
}

std::vector<Chapter> chapters_of(const run_file::RunFile& file, const view::Marks& marks, Instant seen) {
  std::vector<Chapter> chapters = fault_chapters(file, marks);
  add_milestones(chapters, marks.reached());
  // A run in which little else happens is divided by the changes of role.
  if (chapters.empty() && marks.all().size() < kChaptersMax) {
    std::vector<view::Mark> roles = marks.all();
    std::erase_if(roles, [](const view::Mark& mark) {
      return mark.kind != view::MarkKind::role || mark.time == Instant::start();
    });
    add_milestones(chapters, roles);
  }
  std::erase_if(chapters,
                [&](const Chapter& chapter) { return chapter.from > seen || chapter.from >= file.info().end; });
  for (Chapter& chapter : chapters) chapter.name = sentence_case(file, chapter.name);
  return chapters;
}

std::string sentence_case(const run_file::RunFile& file, std::string text) {
  if (text.empty() || text[0] < 'a' || text[0] > 'z') return text;
  const std::string word = text.substr(0, text.find_first_of(" ,:'"));
  const auto is_named = [&](const RunInfo::NodeInfo& node) { return node.name == word || node.group == word; };
  if (std::ranges::none_of(file.info().nodes, is_named)) text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text;
}

}  // namespace orrery::scene
