#include "teaching/exercise/grade_report.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "base/text/safe_text.h"
#include "study/experiment/report/report.h"

namespace orrery::exercise {

namespace {

std::string watch_command(const StageGrade& graded, const std::string& example, const Unpacked& unpacked) {
  Stage stage = *graded.stage;
  std::erase_if(stage.parts, [](const Part& part) { return part.group.empty(); });
  for (Part& part : stage.parts)
    if (unpacked.programs.contains(part.file)) part.file = unpacked.programs.at(part.file);
  return fmt::format("orrery gui {} --seed {}{}{}", experiment::shell_word(example), graded.seed.value_or(1),
                     node_options(stage, unpacked.home),
                     graded.request ? " --request " + experiment::shell_word(graded.request->argument()) : "");
}

std::string indented_lines(const std::string& text) {
  std::string out = "      ";
  for (const char c : text) {
    out += c;
    if (c == '\n') out += "      ";
  }
  return out + "\n";
}

std::string student_output(const StageGrade& graded, bool is_design) {
  if (graded.is_packaging_problem) return fmt::format("Not graded: {}. Correct this and submit again.", graded.reason);
  if (graded.verdict == Verdict::held) return "Passed at every seed.";
  if (graded.verdict == Verdict::undecided)
    return "Undecided: the run did not finish. Ask your lecturer to grade it again.";
  if (graded.is_private)
    return fmt::format("Passed at the public seeds, but failed at a private one. Try more seeds with {}.",
                       is_design ? "`orrery grade --private-seeds`" : "--seeds");
  if (!graded.example) return graded.reason;
  if (is_design)
    return graded.reason +
           "\n\nTo see the failure, open the challenge with your design, and choose Check and then Watch.";
  if (graded.example->scenario.text == graded.stage->text.text)
    return fmt::format("{}\n\nTo watch the failure, run this in the folder that `orrery exercise` wrote:\n{}",
                       graded.reason, watch_command(graded, graded.stage->file, {}));
  // Beside the stage, where it finds the files that the stage reads.
  const std::string file = graded.stage->file.parent_path() / (graded.stage->id + "-failure.yaml");
  return fmt::format(
      "{}\n\nTo watch the failure, save the scenario below as {} in the folder that `orrery exercise` wrote, and "
      "run:\n{}\n\n{}",
      graded.reason, file, watch_command(graded, file, {}), graded.example->scenario.text);
}

const char* status_word(Verdict verdict, bool is_packaging_problem) {
  if (is_packaging_problem) return "packaging";
  return verdict == Verdict::held ? "passed" : verdict == Verdict::failed ? "failed" : "undecided";
}

std::string design_lines(const DesignReport& design) {
  std::string text = fmt::format("  Price {}, budget {}\n{}", design.price, design.budget, design.problems_text);
  for (const std::string& note : design.notes) text += fmt::format("  {}\n", note);
  return design.without_forbidden.empty() ? text : fmt::format("{}  {}\n", text, design.without_forbidden);
}

nlohmann::ordered_json design_json(const DesignReport& design) {
  nlohmann::ordered_json problems = nlohmann::ordered_json::array();
  for (const challenge::Problem& one : design.problems)
    problems.push_back({{"line", one.line}, {"column", one.column}, {"text", one.text}});
  nlohmann::ordered_json json{
      {"price", design.price}, {"budget", design.budget}, {"problems", problems}, {"notes", design.notes}};
  if (!design.without_forbidden.empty()) json["withoutForbidden"] = design.without_forbidden;
  return json;
}

std::string student_heading(const Exercise& exercise, const Grade& graded) {
  if (graded.is_packaging_problem()) return "This score is no grade: the submission has a packaging problem.";
  if (graded.verdict() == Verdict::undecided) return "This score is provisional.";
  return graded.design ? fmt::format("{}\n{}", exercise.title, design_lines(*graded.design)) : exercise.title;
}

}  // namespace

const char* status_of(const StageGrade& one) { return status_word(one.verdict, one.is_packaging_problem); }

const char* status_of(const Grade& graded) { return status_word(graded.verdict(), graded.is_packaging_problem()); }

std::string progress_text(const Exercise& exercise, const Grade& graded) {
  const std::size_t count = graded.stages.size();
  const StageGrade& one = graded.stages.back();
  const std::string name = single_line(graded.submission.name), &note = graded.unpacked.note;
  std::string text = count > 1 ? "" : fmt::format("{}{}\n", name, note.empty() ? "" : " (" + note + ")");
  if (count == 1 && graded.design) text += design_lines(*graded.design);
  const std::string seed = one.seed ? fmt::format(" at {}seed {}", one.is_private ? "private " : "", *one.seed) : "";
  text += fmt::format("  {:>3}/{:<3} {}: {} ({}{})\n", one.is_packaging_problem ? "-" : std::to_string(one.points()),
                      one.stage->points, one.stage->id, one.stage->title, status_of(one), seed);
  if (!one.reason.empty())
    text += indented_lines(count > 1 && graded.stages[count - 2].reason == one.reason ? "as above" : one.reason);
  else if (!one.summary.empty())
    text += indented_lines(one.summary);
  if (count < exercise.stages.size()) return text;
  if (graded.is_packaging_problem()) return text + name + ": no grade; correct the packaging and grade it again\n";
  return text + fmt::format("{}: {} of {} points{}\n", name, graded.points(), graded.points_max(),
                            graded.verdict() == Verdict::undecided ? " so far; grade it again" : "");
}

std::string watch_text(const Grade& graded) {
  std::string text;
  for (const StageGrade& one : graded.stages)
    if (!one.example_file.empty())
      text += fmt::format("  Watch {}: {}\n", one.stage->id, watch_command(one, one.example_file, graded.unpacked));
  return text;
}

nlohmann::ordered_json grade_json(const Grade& graded) {
  using Json = nlohmann::ordered_json;
  const auto points = [](Verdict verdict, std::int64_t sum) {
    return verdict == Verdict::undecided ? Json() : Json(sum);
  };
  Json stages = Json::array();
  for (const StageGrade& one : graded.stages)
    stages.push_back({{"id", one.stage->id},
                      {"status", status_of(one)},
                      {"points", points(one.verdict, one.points())},
                      {"points_max", one.stage->points},
                      {"seed", one.seed ? Json(*one.seed) : Json()},
                      {"private", one.is_private},
                      {"reason", one.reason},
                      {"example", one.example_file.string()},
                      {"summary", one.summary},
                      {"why", one.why},
                      {"cause", one.cause},
                      {"watchable", one.is_watchable()}});
  Json json{{"submission", graded.submission.name},
            {"student", graded.submission.student},
            {"student_id", graded.submission.student_id},
            {"note", graded.unpacked.note},
            {"status", status_of(graded)},
            {"points", points(graded.verdict(), graded.points())},
            {"points_max", graded.points_max()},
            {"stages", stages}};
  if (graded.design) json.update(design_json(*graded.design));
  return json;
}

std::string gradescope_json(const Exercise& exercise, const Grade& graded) {
  using Json = nlohmann::ordered_json;
  Json tests = Json::array();
  for (const StageGrade& one : graded.stages) {
    Json test{{"name", one.stage->title},       {"number", std::to_string(tests.size() + 1)},
              {"max_score", one.stage->points}, {"output", student_output(one, graded.design.has_value())},
              {"output_format", "text"},        {"visibility", "visible"}};
    if (one.verdict != Verdict::undecided) {
      test["score"] = one.points();
      test["status"] = status_of(one);
    }
    tests.push_back(std::move(test));
  }
  const Json results{
      {"score", graded.points()},      {"output", student_heading(exercise, graded)},   {"output_format", "text"},
      {"stdout_visibility", "hidden"}, {"extra_data", {{"status", status_of(graded)}}}, {"tests", tests}};
  return dump_json(results, 2) + "\n";
}

}  // namespace orrery::exercise
