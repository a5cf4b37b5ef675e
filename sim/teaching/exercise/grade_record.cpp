#include "teaching/exercise/grade_record.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/input/installation.h"
#include "base/output/digest.h"
#include "base/text/json.h"
#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/editing/knob_values.h"
#include "scenario/migration/migration.h"
#include "scenario/migration/stored_names.h"
#include "teaching/challenge/edits.h"
#include "teaching/exercise/design_file.h"
#include "teaching/exercise/feedback.h"
#include "teaching/exercise/grade_report.h"
#include "teaching/exercise/revision.h"

namespace orrery::exercise {

namespace {

using RecordJson = nlohmann::ordered_json;

constexpr std::string_view kSystem = "system.";

void add_setting_values(const YamlNode& map, const std::string& prefix, RecordJson& values) {
  for (const YamlEntry& entry : map.entries)
    if (entry.value.is_map())
      add_setting_values(entry.value, prefix + entry.key + ".", values);
    else
      values[prefix + entry.key] = flow_text(entry.value);
}

// A student who leaves a free setting out has chosen its default.
void add_chosen_defaults(const challenge::Challenge& challenge, const challenge::Design& design, RecordJson& values) {
  std::vector<editing::SettingField> fields = challenge::open_fields(challenge, design);
  for (const challenge::Placed& placed : design.placed)
    std::ranges::move(challenge::fields_of(design, placed), std::back_inserter(fields));
  for (const editing::SettingField& field : fields) {
    const std::string_view fallback = field.parameter.default_text;
    const std::string outer = field.path.substr(0, field.path.rfind('.'));
    // The settings of a section that is switched off have no value.
    if (field.value.empty() && !fallback.empty() && field.parameter.type != ParameterType::section &&
        field.path.starts_with(kSystem) && yaml_at(design.tree, keys_from_path(outer)) != nullptr)
      values[field.path.substr(kSystem.size())] = fallback;
  }
}

challenge::Design submitted_design(const challenge::Challenge& challenge, const Unpacked& unpacked) {
  return challenge::design_of(challenge, design_text(unpacked.files.at(unpacked.programs.at(challenge::kDesignFile))));
}

challenge::Design with_given_names(challenge::Design design) {
  const challenge::Names names = std::exchange(design.names, {});
  design.tree = names.given(design.tree);
  for (challenge::Placed& placed : design.placed) {
    placed.spot = {names.given(placed.spot.group), names.given(placed.spot.target)};
    for (std::string& path : placed.tunable) path = names.given_path(path);
  }
  return design;
}

RecordJson written_values(const challenge::Challenge& challenge, const challenge::Design& design) {
  RecordJson values = RecordJson::object();
  const YamlNode written = migration::current_tree(design.text);
  for (const challenge::OpenSetting& open : challenge.settings)
    if (const auto value = editing::givenValue(written, design.names.own_path(open.path));
        value && open.path.starts_with(kSystem))
      values[open.path.substr(kSystem.size())] = *value;
  return values;
}

RecordJson design_record(const challenge::Challenge& challenge, const Grade& graded, const DesignReport& report) {
  const challenge::Design submitted = submitted_design(challenge, graded.unpacked);
  const challenge::Design design = with_given_names(submitted);
  RecordJson placements = RecordJson::array(), values = RecordJson::object();
  for (const challenge::Placed& placed : design.placed)
    placements.push_back({{"part", placed.part->name}, {"spot", placed.spot.text()}});
  if (const YamlNode* system = child(design.tree, "system")) add_setting_values(*system, "", values);
  add_chosen_defaults(challenge, design, values);
  return {{"parts", report.parts},
          {"placements", placements},
          {"values", values},
          {"written", written_values(challenge, submitted)}};
}

RecordedDesign recorded_design(const RecordJson& json, const std::vector<challenge::Problem>& problems) {
  RecordedDesign design;
  json.at("parts").get_to(design.parts);
  // The tree has another value in place of each forbidden one. Version 0.5.0 recorded only the tree.
  design.has_unchecked_values = std::ranges::any_of(problems, [](const auto& one) { return one.line > 0; });
  (design.has_unchecked_values ? json.value("written", RecordJson::object()) : json.at("values")).get_to(design.values);
  for (const RecordJson& one : json.at("placements"))
    design.placements.push_back({one.at("part").get<std::string>(), one.at("spot").get<std::string>()});
  return design;
}

StageGrade restored_stage(const Stage& stage, const RecordJson& record) {
  StageGrade one{&stage};
  one.summary = record.value("summary", "");
  one.why = record.value("why", "");
  if (record.at("status") == "passed") return one;
  one.verdict = Verdict::failed;
  record.at("private").get_to(one.is_private);
  record.at("reason").get_to(one.reason);
  one.cause = record.value("cause", "");
  if (record.at("seed").is_null()) return one;
  fuzz::Shrunk example{.scenario = stage.text, .seed = record.at("seed").get<std::uint64_t>()};
  one.seed = example.seed;
  if (!record.value("watchable", true)) return one;
  record.at("scenario").get_to(example.scenario.text);
  record.at("can_shrink").get_to(one.can_shrink);
  one.request = read_request_name(record.value("request", ""));
  one.example = std::move(example);
  return one;
}

}  // namespace

challenge::Design anonymous_design(const challenge::Challenge& challenge, const Unpacked& unpacked) {
  return with_given_names(submitted_design(challenge, unpacked));
}

std::string record_text(const Exercise& exercise, const Grade& graded, const GradeRow& revision) {
  RecordJson record = grade_json(graded);
  for (const auto& [column, cell] : revision) record[column] = cell;
  record["submission_digest"] = submission_digest(graded.unpacked);
  for (std::size_t i = 0; i < graded.stages.size(); ++i) {
    const StageGrade& one = graded.stages[i];
    if (!one.example) continue;
    RecordJson& stage = record["stages"][i];
    stage["scenario"] = one.example->scenario.text;
    stage["can_shrink"] = one.can_shrink;
    stage["run"] = run_id(graded, one, revision);
    if (one.request) stage["request"] = one.request->argument();
  }
  if (graded.design) record["design"] = design_record(*exercise.challenge, graded, *graded.design);
  if (graded.unpacked.answers) record["answers"] = answers_json(*graded.unpacked.answers);
  record["feedback"] = feedback_text(gradescope_json(exercise, graded));
  record["attachment_id"] = graded.submission.attachment.id;
  record["attachment_name"] = graded.submission.attachment.name;
  return dump_json(record, 2) + "\n";
}

bool restore_stages(const Exercise& exercise, const std::string& text, Grade& graded) try {
  const RecordJson record = parse_json(text);
  if (record.at("points").is_null()) return false;
  std::vector<StageGrade> stages;
  stages.reserve(exercise.stages.size());
  for (const Stage& stage : exercise.stages)
    stages.push_back(restored_stage(stage, record.at("stages").at(stages.size())));
  graded.stages = std::move(stages);
  return true;
} catch (const RecordJson::exception&) {
  return false;
}

std::optional<GradeRecord> read_record(const std::filesystem::path& file, const GradeRow& row) try {
  const RecordJson json = parse_json(output::file_content(file).value_or(""));
  if ((json.at("points").is_null() ? "" : dump_json(json.at("points"))) != cell_in(row, "points")) return std::nullopt;
  GradeRecord record{.feedback = json.value("feedback", ""),
                     .attachment = {json.value("attachment_id", ""), json.value("attachment_name", "")},
                     .file = file};
  const bool is_current = json.value("orrery_version", "") == program_version();
  const auto sentence_at = [&](const RecordJson& stage, const char* key) {
    return is_current ? stage.value(key, "") : migration::migrated_sentence(stage.value(key, ""));
  };
  for (const RecordJson& stage : json.at("stages"))
    record.stages[stage.at("id").get<std::string>()] = {sentence_at(stage, "reason"), sentence_at(stage, "cause"),
                                                        stage.value("private", false), stage.value("run", "")};
  if (json.contains("problems"))
    for (const RecordJson& one : json.at("problems"))
      record.problems.push_back({one.value("line", 0), one.value("column", 0), one.value("text", "")});
  if (json.contains("design")) record.design = recorded_design(json.at("design"), record.problems);
  if (json.contains("answers")) record.answers = answers_in(json.at("answers"));
  return record;
} catch (const RecordJson::exception&) {
  return std::nullopt;
}

std::string run_id(const Grade& graded, const StageGrade& stage, const GradeRow& revision) {
  if (!stage.example) return {};
  std::string key = fmt::format("{} {} {}\n{}", submission_digest(graded.unpacked), stage.stage->id,
                                stage.example->seed, stage.example->scenario.text);
  for (const auto& [column, cell] : revision) key += cell;
  return short_digest(key);
}

std::string student_identity(const GradeRow& row) {
  const std::string platform = cell_in(row, "platform"), id = cell_in(row, "student_id");
  if (platform.empty()) return "/" + cell_in(row, "program");
  return platform + " " + (id.empty() ? cell_in(row, "student") : id);
}

std::vector<RecordedRow> one_row_each(std::vector<RecordedRow> rows) {
  const auto has_points = [](const RecordedRow& one) { return !cell_in(one.row, "points").empty(); };
  std::vector<RecordedRow> kept;
  std::map<std::string, std::size_t> positions;
  for (RecordedRow& one : rows) {
    const auto [entry, is_new] = positions.try_emplace(student_identity(one.row), kept.size());
    if (is_new)
      kept.push_back(std::move(one));
    else if (has_points(one) || !has_points(kept[entry->second]))
      kept[entry->second] = std::move(one);
  }
  return kept;
}

}  // namespace orrery::exercise
