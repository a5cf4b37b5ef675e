// player/lesson/types.js describes the data. Speaker notes and the lesson's path are not part of it.
#include "teaching/page/lesson_page.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include <fmt/format.h>

#include "teaching/page/page_parts.h"
#include "teaching/page/scene.h"
#include "view/page/player_page.h"
#include "view/patterns/emblems.h"
#include "view/scene/layout.h"

namespace orrery {

namespace {

using page::Json;

tl::expected<run_file::RunFile, std::string> open_lesson_run(const lesson::Lesson& lesson, const std::string& folder,
                                                             std::size_t run) {
  return run_file::RunFile::open((std::filesystem::path(folder) / lesson.runs.at(run).file).string());
}

// The steps, which refer to their scenes by index.
class StepWriter {
 public:
  // An attempt of a `try` step counts for less than a scene that everybody sees.
  struct PlannedScene {
    page::SceneOrder order;
    bool is_attempt = false;
    std::size_t weight() const { return is_attempt ? 1 : 2; }
  };

  Json write(const lesson::Step& step) {
    using lesson::StepType;
    Json json{{"title", step.title},    {"say", step.say},         {"points", step.points},
              {"table", Json::array()}, {"scenes", Json::array()}, {"explanation", step.explanation}};
    for (const std::vector<std::string>& row : step.table) json["table"].push_back(row);
    for (const lesson::Reading& reading : step.readings)
      json["readings"].push_back({{"title", reading.title}, {"url", reading.url}, {"about", reading.about}});
    has_form_ = step.type == StepType::ask || step.type == StepType::attempt;
    if (step.type != StepType::attempt) json["scenes"] = add(step.scenes, step.type == StepType::ask);
    if (step.type == StepType::ask) json["question"] = question_json(step.question);
    if (step.type == StepType::attempt) json["task"] = task_json(step.task);
    return json;
  }

  // Gives the stages of each comparison one arrangement.
  tl::expected<void, std::string> pair_layouts(const lesson::Lesson& lesson, const std::string& folder) {
    for (const std::size_t left : compared_) {
      std::array<scene::Survey, 2> surveys;
      for (std::size_t side = 0; side < surveys.size(); ++side) {
        const auto file = open_lesson_run(lesson, folder, scenes_[left + side].order.scene.run);
        if (!file) return tl::unexpected(file.error());
        scene::ContentReader reader(*file);
        reader.refresh();
        surveys[side] = scene::survey_of(reader);
      }
      const auto layouts =
          scene::paired_layouts(surveys[0], surveys[1], {page::kHalfSlideWidth, page::kHalfSlideHeight});
      for (std::size_t side = 0; side < layouts.size(); ++side)
        scenes_[left + side].order.layout = std::make_shared<scene::Layout>(layouts[side]);
    }
    return {};
  }

  const std::vector<PlannedScene>& scenes() const { return scenes_; }

 private:
  // What lesson.css leaves for the picture in a window of 1280 pixels.
  double width_of(const lesson::Scene& scene, std::size_t side_by_side) const {
    if (side_by_side > 1 || (!scene.panel.empty() && !has_form_)) return page::kHalfSlideWidth;
    return has_form_ ? 830 : 1210;
  }

  Json add(const std::vector<lesson::Scene>& scenes, bool is_question) {
    if (std::ranges::count(scenes, std::string(), &lesson::Scene::diagram) == 2) compared_.push_back(scenes_.size());
    Json indices = Json::array();
    for (const lesson::Scene& scene : scenes) {
      indices.push_back(scenes_.size());
      scenes_.push_back({{scene, is_question, width_of(scene, scenes.size())}});
    }
    return indices;
  }

  Json question_json(const lesson::Question& question) {
    Json choices = Json::array();
    for (const lesson::Choice& choice : question.choices)
      choices.push_back({{"text", choice.text}, {"isRight", choice.is_right}, {"feedback", choice.feedback}});
    return {{"text", question.text},
            {"context", question.context},
            {"isMultiple", question.is_multiple},
            {"choices", std::move(choices)},
            {"reveal", add(question.reveal, false)}};
  }

  Json task_json(const lesson::Task& task) {
    Json controls = Json::array(), attempts = Json::array();
    for (const lesson::Control& control : task.controls)
      controls.push_back({{"label", control.label}, {"options", control.options}, {"isCommand", control.is_command}});
    for (const lesson::Attempt& attempt : task.attempts) {
      attempts.push_back({{"options", attempt.options}, {"scene", scenes_.size()}, {"meetsGoal", attempt.meets_goal}});
      scenes_.push_back({{attempt.scene, false, width_of(attempt.scene, 1)}, true});
    }
    return {{"controls", std::move(controls)}, {"attempts", std::move(attempts)}, {"hint", task.hint}};
  }

  std::vector<PlannedScene> scenes_;
  std::vector<std::size_t> compared_;  // the first scene of each pair of stages
  bool has_form_ = false;              // the current step has a question or task beside its picture
};

Json terms_json(const lesson::Lesson& lesson, const lesson::Entry& entry) {
  Json terms = Json::array();
  for (const std::string& term : lesson.terms) {
    const reference::Entries meanings = page::definitions_of(term, entry);
    if (meanings.empty()) continue;
    std::vector<std::string_view> definitions;
    definitions.reserve(meanings.size());
    for (const reference::Entry* meaning : meanings) definitions.push_back(meaning->summary);
    terms.push_back({{"name", term}, {"anchor", page::anchor_of(*meanings.front())}, {"definitions", definitions}});
  }
  return terms;
}

// The scenes, the pattern's emblem and the tables that they refer to, as members of a JSON object. Without `bytes`, no
// scene plays.
tl::expected<std::string, std::string> scenes_text(const lesson::Lesson& lesson, const std::string& folder,
                                                   const std::vector<StepWriter::PlannedScene>& planned,
                                                   std::string_view pattern, std::size_t bytes) {
  constexpr std::size_t kMostSceneBytes = 120'000;
  std::size_t weights = 0;
  std::map<std::size_t, std::vector<std::size_t>> by_run;
  for (std::size_t i = 0; i < planned.size(); ++i) {
    weights += planned[i].weight();
    by_run[planned[i].order.scene.run].push_back(i);
  }
  const std::size_t bytes_per_weight = bytes / std::max<std::size_t>(weights, 1);
  page::ShapeTable shapes;
  std::vector<Json> scenes(planned.size());
  for (const auto& [run, indices] : by_run) {
    const auto file = open_lesson_run(lesson, folder, run);
    if (!file) return tl::unexpected(file.error());
    page::SceneWriter writer(*file, shapes);
    for (const std::size_t i : indices) {
      page::SceneOrder order = planned[i].order;
      order.bytes = std::min(bytes_per_weight * planned[i].weight(), kMostSceneBytes);
      if (bytes == 0) order.scene.from_ns = order.scene.time_ns;
      auto scene = writer.write(order);
      if (!scene) return tl::unexpected(scene.error());
      scenes[i] = *std::move(scene);
      scenes[i]["run"] = run;
      scenes[i]["view"] = {{"diagram", order.scene.diagram.empty() ? "stage" : order.scene.diagram},
                           {"panel", order.scene.panel}};
      // The knobs may have changed what the title says.
      scenes[i]["title"] = planned[i].is_attempt ? "" : lesson.runs[run].title;
    }
  }
  Json emblem;
  if (const picture::Emblem* found = picture::emblem_of(pattern))
    emblem = {{"width", found->picture.width},
              {"height", found->picture.height},
              {"shapes", shapes.add(found->picture.shapes)}};
  return fmt::format(R"("scenes":{},"emblem":{},{})", page::script_text(scenes), page::script_text(emblem),
                     shapes.members_text());
}

}  // namespace

tl::expected<std::string, std::string> lesson_page(const lesson::Lesson& lesson, const std::string& folder,
                                                   const CoursePage& place, const CoursePage* next, const Json* site) {
  StepWriter writer;
  Json json{{"title", lesson.title},
            {"seed", std::to_string(lesson.seed)},
            {"terms", terms_json(lesson, place.entry)},
            {"steps", Json::array()}};
  for (const lesson::Step& step : lesson.steps) json["steps"].push_back(writer.write(step));
  if (const auto paired = writer.pair_layouts(lesson, folder); !paired) return tl::unexpected(paired.error());
  if (!place.file.empty()) json["course"] = {{"index", kCourseIndex}, {"glossary", kCourseGlossary}};
  if (site != nullptr) json["site"] = *site;
  if (next != nullptr) json["next"] = {{"title", next->entry.title}, {"file", next->file}};

  constexpr std::size_t kBudgets[] = {2'400'000, 600'000, 0};
  std::string html;
  for (const std::size_t bytes : kBudgets) {
    const auto scenes = scenes_text(lesson, folder, writer.scenes(), place.entry.pattern, bytes);
    if (!scenes) return tl::unexpected(scenes.error());
    html = page::filled_page(
        kLessonPage, lesson.title,
        fmt::format(R"(<script type="application/json" id="data">{{"runs":[],"lesson":{},{}}}</script>)",
                    page::script_text(json), *scenes));
    if (html.size() < kLessonPageBytes) break;
  }
  return html;
}

}  // namespace orrery
