#include "study/experiment/planning/experiment_file.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/fields.h"
#include "scenario/language/language.h"
#include "scenario/migration/migration.h"
#include "study/experiment/planning/factor_label.h"
#include "study/experiment/planning/target.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

class QuestionReader {
 public:
  QuestionReader(LoadContext& load, const YamlNode& root, std::string file, bool is_tuned)
      : load_(load),
        file_(std::move(file)),
        fields_(load, root, language::experiment, "this experiment", root.place),
        is_tuned_(is_tuned) {}

  Question read() {
    if (!fields_.is_map()) return {};
    check_version();
    out_.title = text("title");
    out_.story = text("story");
    while (out_.story.ends_with('\n')) out_.story.pop_back();
    out_.source = text("source");
    while (out_.source.ends_with('\n')) out_.source.pop_back();
    out_.scenario = scenario_beside(load_.directory, text("scenario"));
    out_.file = file_;
    out_.baseline = text("baseline");
    if (const auto every = fields_.value<Duration>("every")) out_.every = duration_text(*every);
    out_.variant = text("variant");
    out_.precision = fields_.value<double>("precision");
    out_.is_judged = fields_.value<bool>("judged").value_or(true);
    for (const auto& [word, place] : fields_.words("measures")) out_.measures.push_back(word);
    for (const auto& [word, place] : fields_.words("histograms")) out_.histograms.push_back(word);
    read_overrides();
    read_warm_up();
    read_seeds_key();
    read_objectives();
    for (const YamlNode* item : fields_.items("vary")) read_factor_item(*item);
    for (const YamlNode* item : fields_.items("published")) read_published(*item);
    for (const YamlNode* item : fields_.items("target"))
      out_.target.push_back(read_condition_node(load_, *item, place_text(item->place)));
    out_.find = text("find");
    return std::move(out_);
  }

 private:
  std::string text(std::string_view key) const { return fields_.value<std::string>(key).value_or(""); }
  std::string place_text(Place place) const { return fmt::format("{}:{}:{}", file_, place.line, place.column); }

  void check_version() {
    const auto version = fields_.value<std::int64_t>("experiment");
    if (version && *version != language::kVersion)
      load_.reporter.error(
          fields_.place_of("experiment"),
          fmt::format("this file has format version {}; this program reads version {}", *version, language::kVersion));
  }

  // Fields::entries() would leave out an override whose value is `none`.
  void read_overrides() {
    const YamlNode* set = fields_.node("set");
    if (set == nullptr) return;
    if (!set->is_map())
      load_.reporter.error(set->place, "set: expected a map from names to settings, found " + found_text(*set));
    for (const YamlEntry& entry : set->entries) out_.set.emplace_back(entry.key, override_text(entry.value));
  }

  void read_warm_up() {
    const auto warm_up = fields_.value<Duration>("warm_up");
    if (!warm_up) return;
    if (std::ranges::any_of(out_.set, [](const auto& set) { return set.first == "warm_up"; }))
      load_.reporter.error(fields_.place_of("warm_up"), "warm_up is also given in 'set'; remove one of them");
    out_.set.emplace_back("warm_up", duration_text(*warm_up));
  }

  void read_objectives() {
    for (const std::string_view key : {"minimise", "minimize", "maximise", "maximize"})
      for (const auto& [word, place] : fields_.words(key)) out_.objectives.push_back({word, key.starts_with("max")});
    out_.budget = fields_.value<std::int64_t>("budget");
  }

  void read_seeds_key() {
    std::string given;
    for (const auto& [word, place] : fields_.words("seeds")) given += (given.empty() ? "" : ",") + word;
    if (fields_.node("seeds") == nullptr) given = "1..100";
    if (const auto seeds = experiment::read_seeds(given))
      out_.seeds = *seeds;
    else
      load_.reporter.error(fields_.place_of("seeds"),
                           fmt::format("seeds: expected {}, found {}", kSeedsForm, in_quotes(given)));
  }

  // `{ system.server.count: [3, 5, 7] }`; of several paths, the values that stand in one place belong together.
  void read_factor_item(const YamlNode& item) {
    if (!item.is_map() || item.entries.empty())
      return load_.reporter.error(
          item.place,
          fmt::format("vary: expected a map such as {{ system.server.count: [3, 5, 7] }}, found {}", found_text(item)));
    if (levels_ > kMaxLevels) return;  // already reported
    Factor factor;
    factor.directory = load_.directory;
    for (const YamlEntry& entry : item.entries) {
      const auto labelled = read_labelled_path(entry.key);
      if (!labelled) return load_.reporter.error(entry.key_place, labelled.error());
      const std::vector<std::string> values = read_values(labelled->path, entry.value);
      if (values.empty()) return;
      if (factor.paths.empty()) {
        factor.rows.resize(values.size());
        factor.name = labelled->name;
        factor.unit = labelled->unit;
      } else if (!labelled->name.empty()) {
        return load_.reporter.error(entry.key_place, "paths in one item are one factor, so only the first has a name");
      }
      if (values.size() != factor.rows.size())
        return load_.reporter.error(
            entry.key_place,
            fmt::format("{} has {} values but {} has {}; paths in one item need equally many", labelled->path,
                        values.size(), factor.paths.front(), factor.rows.size()),
            "to run every combination, put each path in a separate item");
      factor.paths.push_back(labelled->path);
      factor.places.push_back(place_text(entry.key_place));
      for (std::size_t i = 0; i < values.size(); ++i) factor.rows[i].push_back(values[i]);
    }
    if (out_.objectives.empty() && !is_tuned_) levels_ *= factor.rows.size();
    if (const auto allowed = check_totals(levels_, 1); !allowed) load_.reporter.error(item.place, allowed.error());
    out_.vary.push_back(std::move(factor));
  }

  // Reports, and gives nothing, where there is none.
  std::vector<std::string> read_values(const std::string& path, const YamlNode& list) {
    std::vector<YamlNode> given = list.items;
    if (list.is_text()) given.push_back(list);
    std::vector<std::string> values;
    for (const YamlNode& one : given) {
      const std::string item = with_range_spelled(out_, path, override_text(one));
      if (const auto added = append_values(values, item); !added) {
        load_.reporter.error(one.place, added.error());
        return {};
      }
    }
    if (values.empty())
      load_.reporter.error(
          list.place, fmt::format("{}: expected a list of values such as [3, 5, 7], found {}", path, found_text(list)));
    return values;
  }

  void read_published(const YamlNode& item) {
    const Fields fields(load_, item, language::published, "this published figure", item.place);
    if (!fields.is_map()) return;
    const auto word = [&](std::string_view key) { return fields.value<std::string>(key).value_or(""); };
    const auto bound = [&](std::string_view key) {
      const YamlNode* node = fields.node(key);
      return node == nullptr ? std::string() : read_scalar(load_, *node, "a value", key).value_or("");
    };
    out_.published.push_back({word("level"), word("measure"), word("stat"), bound("is"), bound("within"),
                              word("because"), place_text(item.place)});
  }

  LoadContext& load_;
  const std::string file_;
  const Fields fields_;
  const bool is_tuned_;
  Question out_;
  std::uint64_t levels_ = 1;
};

}  // namespace

tl::expected<ConditionText, std::string> read_condition(const std::string& text) {
  const bool is_map = text.starts_with('{') || find_unquoted(text, ":") < find_unquoted(text, " of ");
  const std::string written = !is_map || text.starts_with('{') ? text : fmt::format("{{ {} }}", text);
  Reporter reporter;
  const int source = reporter.add_source("--target", written, true);
  const auto root = is_map ? parse_yaml(written, reporter, source) : text_node(written, {source, 1, 1});
  LoadContext load{reporter, "."};
  const ConditionText condition = root ? read_condition_node(load, *root, "--target") : ConditionText();
  if (reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  return condition;
}

tl::expected<Question, std::string> read_experiment(const std::string& path, bool is_tuned) {
  const auto text = read_text_file(path);
  if (!text) {
    const TextFault& fault = text.error();
    return tl::unexpected(fmt::format(
        "{}{}: error: {}\n", path, fault.line > 0 ? fmt::format(":{}:{}", fault.line, fault.column) : "", fault.text));
  }
  Reporter reporter;
  reporter.add_source(path, *text);
  auto root = parse_yaml(*text, reporter);
  if (!root) return tl::unexpected(reporter.errors().str());
  const fs::path parent = fs::path(path).parent_path();
  LoadContext load{reporter, parent.empty() ? "." : parent.string()};
  migration::migrate(*root, load.directory);
  Question question = QuestionReader(load, *root, path, is_tuned).read();
  if (reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  const fs::path stem = fs::path(path).stem();
  question.name = (stem.extension() == ".experiment" ? stem.stem() : stem).string();
  return question;
}

}  // namespace orrery::experiment
