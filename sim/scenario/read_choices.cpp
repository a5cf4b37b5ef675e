#include "scenario/read_choices.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/input/data_files.h"
#include "parts/calls/breaker/counting_breaker.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/apply_presets.h"
#include "scenario/migration/old_names.h"
#include "scenario/picture_name.h"

namespace orrery {
namespace {

CardPlaces read_places(LoadContext& load, const Fields& show, const std::vector<Group>& groups) {
  std::vector<std::string_view> names(groups.size());
  std::ranges::transform(groups, names.begin(), &Group::name);
  const bool knows_groups = !load.reporter.has_errors();
  CardPlaces places;
  for (const YamlEntry* entry : show.entries("places")) {
    if (knows_groups && std::ranges::count(names, entry->key) == 0)
      load.reporter.error(entry->key_place, fmt::format("show.places: there is no group {}; expected {}",
                                                        in_quotes(entry->key), one_of(names)));
    else if (const auto place = read_card_place(entry->value.text))
      places[entry->key] = *place;
    else
      load.reporter.error(entry->key_place,
                          fmt::format("show.places: expected two percentages from 0% to 100%, from the left and from "
                                      "the top, such as '40% 25%'; found {}", found_text(entry->value)));
  }
  return places;
}

std::optional<ReadVariant> read_variant(LoadContext& load, const YamlNode& item) {
  const Fields fields(load, item, language::variant, "this variant", item.place);
  const auto id = fields.value<std::string>("id");
  if (!id) return std::nullopt;
  ReadVariant out;
  out.variant.id = *id;
  out.variant.title = fields.value<std::string>("title").value_or("");
  const YamlNode* set = fields.node("set");
  if (set == nullptr) return out;
  if (!set->is_map()) {
    load.reporter.error(
        set->kind == YamlNode::Kind::nothing ? fields.place_of("set") : set->place,
        fmt::format("set: expected a map such as {{ system.server.count: 7 }}, found {}", found_text(*set)));
    return out;
  }
  for (const YamlEntry& change : set->entries) {
    out.variant.set.emplace_back(change.key, override_text(change.value));
    out.changes.push_back({change.key, change.key_place, change.value});
  }
  return out;
}

class KnobReader {
 public:
  KnobReader(LoadContext& load, const YamlNode& item, const YamlNode& root)
      : load_(load), root_(root), fields_(load, item, language::knob, "this knob", item.place) {}

  std::optional<Knob> read() {
    if (!fields_.is_map()) return std::nullopt;
    const std::size_t errors_before = load_.reporter.error_count();
    read_path();
    out_.label = fields_.value<std::string>("label").value_or(out_.path);
    if (fields_.exactly_one_of({"values", "range"})) {
      read_values();
      read_range();
    }
    if (load_.reporter.error_count() != errors_before) return std::nullopt;
    return std::move(out_);
  }

 private:
  void read_path() {
    const YamlNode* node = fields_.node("path");
    if (node == nullptr) return;
    const auto text = read_scalar(load_, *node, "a path such as system.server.count");
    if (!text) return;
    out_.path = *text;
    out_.line = node->place.line;
    out_.column = node->place.column;
    const auto setting = find_setting(root_, out_.path);
    if (!setting) {
      Place place = node->place;
      if (!node->is_quoted) place.column += static_cast<int>(setting.error().offset);
      load_.reporter.error(place, setting.error().text, setting.error().note);
    } else if (setting->parameter == nullptr && !setting->is_of_unknown_kind) {
      load_.reporter.error(node->place,
                           fmt::format("a knob needs a setting with a single value, found {}", in_quotes(out_.path)));
    } else {
      parameter_ = setting->parameter;
    }
  }

  void read_values() {
    const YamlNode* values = fields_.node("values");
    if (values == nullptr) return;
    if (!values->is_list() || values->items.empty()) {
      load_.reporter.error(values->place,
                           fmt::format("values: expected a list such as [3, 5, 7], found {}", found_text(*values)));
      return;
    }
    for (YamlNode value : values->items) {
      out_.values.push_back(override_text(value));
      value.text = without_product_syntax(parameter_, value.text);
      if (parameter_ != nullptr) read_value(load_, *parameter_, value);
    }
  }

  void read_range() {
    const YamlNode* range = fields_.node("range");
    if (range == nullptr) return;
    const auto text = read_scalar(load_, *range, "a range such as 1s..30s");
    if (!text) return;
    const std::size_t dots = text->find("..");
    if (dots == std::string::npos) {
      load_.reporter.error(range->place,
                           fmt::format("range: expected a range such as 1s..30s, found {}", in_quotes(*text)));
      return;
    }
    out_.low = without_product_syntax(parameter_, text->substr(0, dots));
    out_.high = without_product_syntax(parameter_, text->substr(dots + 2));
    if (parameter_ == nullptr) return;
    const auto low = read_parameter(*parameter_, out_.low, DataFiles(load_.directory));
    const auto high = read_parameter(*parameter_, out_.high, DataFiles(load_.directory));
    for (const auto* end : {&low, &high})
      if (!*end) load_.reporter.error(range->place, fmt::format("range: {}", end->error().text));
    if (low && high) check_order(*low, *high, *range);
  }

  void check_order(const ParameterValue& low, const ParameterValue& high, const YamlNode& range) {
    if (low.index() != high.index())
      return load_.reporter.error(range.place, "range: the ends must both be counts or both be percentages");
    const auto ordered = [&]<class T>(const T& below) { return below < std::get<T>(high); };
    bool is_ordered = false;
    if (const auto* whole = std::get_if<std::int64_t>(&low)) {
      is_ordered = ordered(*whole);
    } else if (const auto* number = std::get_if<double>(&low)) {
      is_ordered = ordered(*number);
    } else if (const auto* duration = std::get_if<Duration>(&low)) {
      is_ordered = ordered(*duration);
    } else {
      load_.reporter.error(
          range.place, fmt::format("range: {} has no order: list its 'values' instead", a_type_text(parameter_->type)));
      return;
    }
    if (!is_ordered)
      load_.reporter.error(range.place,
                           fmt::format("range: expected the lower bound first, found {}", in_quotes(range.text)));
  }

  LoadContext& load_;
  const YamlNode& root_;
  const Fields fields_;
  const Parameter* parameter_ = nullptr;
  Knob out_;
};

std::vector<std::string> texts(std::vector<std::pair<std::string, Place>> words) {
  std::vector<std::string> out;
  for (auto& [word, place] : words) out.push_back(std::move(word));
  return out;
}

// What the scenario lacks for the picture to exist; empty if it lacks nothing.
std::string missing_for_picture(std::string_view picture, const std::vector<Group>& groups) {
  constexpr std::pair<std::string_view, std::string_view> kPatternOf[] = {{"ambassador", "ambassador"},
                                                                          {"cqrs", "cqrs"},
                                                                          {"event-sourcing", "event-sourcing"},
                                                                          {"events", "event-sourcing"},
                                                                          {"sharding", "sharding"},
                                                                          {"strangler-fig", "strangler-fig"},
                                                                          {"migration", "strangler-fig"},
                                                                          {"topics", "publish-subscribe"},
                                                                          {"publish-subscribe", "publish-subscribe"}};
  const auto has = [&](auto is_wanted) {
    return std::ranges::any_of(groups, [&](const Group& group) { return group.kind != nullptr && is_wanted(group); });
  };
  for (const auto& row : kPatternOf)
    if (row.first == picture && !has([&](const Group& group) { return group.kind->pattern == row.second; }))
      return fmt::format("a node kind of the {} pattern", row.second);
  if (picture == "breaker" && !has([](const Group& group) { return !group.values.calls().empty(); }))
    return "a group that makes calls";
  if (picture == "circuit-breaker" &&
      !has([&](const Group& group) { return std::ranges::any_of(group.values.calls(), has_counting_breaker); }))
    return "a resilience4j breaker with `per: target` and a window of calls";
  const auto votes = [](const Group& group) {
    return std::ranges::count(group.kind->fields, std::string_view("voted_for"), &Field::text) > 0;
  };
  if (picture == "leader-election" && !has(votes)) return "a group of kind raft";
  if (picture == "election" && !has([](const Group& group) { return can_lead(*group.kind); }))
    return "a group that elects a leader";
  return {};
}

}  // namespace

std::vector<ReadVariant> read_variants(LoadContext& load, const Fields& scenario) {
  std::vector<ReadVariant> out;
  std::set<std::string> ids;
  for (const YamlNode* item : scenario.items("variants")) {
    std::optional<ReadVariant> variant = read_variant(load, *item);
    if (!variant) continue;
    if (!ids.insert(variant->variant.id).second)
      load.reporter.error(item->find("id")->value.place, fmt::format("duplicate variant '{}'", variant->variant.id));
    out.push_back(std::move(*variant));
  }
  return out;
}

std::vector<Knob> read_knobs(LoadContext& load, const Fields& scenario, const YamlNode& root) {
  std::vector<Knob> out;
  for (const YamlNode* item : scenario.items("knobs"))
    if (std::optional<Knob> knob = KnobReader(load, *item, root).read()) out.push_back(std::move(*knob));
  return out;
}

std::optional<CardPlaces::mapped_type> read_card_place(std::string_view text) {
  const std::size_t space = text.find(' '), second = text.find_first_not_of(' ', space);
  if (second == std::string_view::npos) return std::nullopt;
  const auto x = read_percent(text.substr(0, space)), y = read_percent(text.substr(second));
  return x && y ? std::optional(std::pair(*x, *y)) : std::nullopt;
}

Show read_show(LoadContext& load, const Fields& scenario, const std::vector<Group>& groups) {
  const YamlNode* given = scenario.node("show");
  if (given == nullptr) return {};
  const Fields fields(load, *given, language::show, "show", scenario.place_of("show"));
  if (!fields.is_map()) return {};
  std::vector<std::string> events = texts(fields.words("slow_motion"));
  for (const auto& [event, place] : fields.words("slow_motion"))
    if (migration::find_rename(migration::NameKind::event, event) != nullptr)
      load.reporter.error(place, "show.slow_motion: " + migration::renaming_note(event));
  const std::string picture = fields.value<std::string>("picture").value_or("");
  if (!load.reporter.has_errors())
    if (const std::string missing = missing_for_picture(panel_id(diagram_id(picture)), groups); !missing.empty())
      load.reporter.error(fields.place_of("picture"),
                          fmt::format("show.picture: {} needs {}", in_quotes(picture), missing));
  return {fields.value<std::string>("layout").value_or(""), texts(fields.words("hide")), std::move(events),
          diagram_id(picture), {}, read_places(load, fields, groups)};
}

}  // namespace orrery
