// A course site is a copy of the prebuilt site with other lesson pages, and with another course in one element of the
// live page (web/page/course.js). No folder of the lecturer's is copied: a file is published only if an item needs it.
#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/archive/iterators/base64_from_binary.hpp>
#include <boost/archive/iterators/transform_width.hpp>

#include "apps/cli/common/console.h"
#include "apps/cli/documents/lesson_commands.h"
#include "apps/cli/export/course_names.h"
#include "apps/cli/export/exports.h"
#include "apps/cli/inspect/run_queries.h"
#include "base/input/input_report.h"
#include "base/input/installation.h"
#include "base/output/digest.h"
#include "base/output/output_folder.h"
#include "base/text/json.h"
#include "parts/kit/program_binding.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/library.h"
#include "scenario/migration/stored_names.h"
#include "study/experiment/inputs.h"
#include "teaching/challenge/solutions.h"
#include "teaching/course/catalog.h"
#include "teaching/course/course_file.h"
#include "teaching/exercise/hand_out.h"
#include "teaching/exercise/revision.h"
#include "teaching/exercise/student_copies.h"
#include "teaching/page/lesson_page.h"
#include "teaching/page/page_parts.h"
#include "view/actions/branch_scenario.h"
#include "view/page/tables.h"

namespace orrery::cli {

namespace {
namespace course_site {

namespace fs = std::filesystem;
using page::Json;
using teaching::Course;
using teaching::CourseItem;

constexpr const char* kModuleLibrary = "/share/orrery/scenarios";
constexpr const char* kCourseAddress = "../index.html#shelf=course";
constexpr std::string_view kCourseElement = R"(<script type="application/json" id="course">)";
// Every visitor downloads the module's files, and every Worker holds a copy.
constexpr std::size_t kMostModuleBytes = 20'000'000;

struct Refusal {
  std::string text;  // one line, or diagnostics with their final newline
};

template <class Result>
Result required(tl::expected<Result, std::string> result) {
  if (!result) throw Refusal{result.error()};
  if constexpr (!std::is_void_v<Result>) return *std::move(result);
}

std::string content_of(const fs::path& path) {
  if (auto content = output::file_content(path)) return *std::move(content);
  throw Refusal{fmt::format("{} cannot be read", path.string())};
}

std::string base64_of(const std::string& bytes) {
  namespace iterators = boost::archive::iterators;
  using Encoder = iterators::base64_from_binary<iterators::transform_width<const char*, 6, 8>>;
  return std::string(Encoder(bytes.data()), Encoder(bytes.data() + bytes.size()))
      .append((3 - bytes.size() % 3) % 3, '=');
}

// The checks that version 0.5.0 stored have a checksum of this layout (apps/web/page/released_checks.js).
std::string in_standard_layout(const std::string& yaml) { return document_yaml(parse_map(yaml).value_or(empty_map())); }

// On one line.
std::string first_sentence(std::string text) {
  std::ranges::replace(text, '\n', ' ');
  return text.substr(0, std::min(text.find(". "), text.size()) + 1);
}

std::string minutes_text(std::int64_t minutes) { return minutes > 0 ? fmt::format("{} min", minutes) : ""; }

// What the course needs to score the saved answers of a lesson.
Json questions_json(const lesson::Lesson& prepared) {
  Json questions = Json::array();
  for (const lesson::Step& step : prepared.steps) {
    if (step.type != lesson::StepType::ask) continue;
    Json choices = Json::array();
    for (const lesson::Choice& choice : step.question.choices)
      choices.push_back({{"text", choice.text}, {"isRight", choice.is_right}});
    questions.push_back({{"text", step.question.text}, {"choices", std::move(choices)}});
  }
  return questions;
}

// The files that the page adds to the WebAssembly module's file system.
class ModuleFiles {
 public:
  // Returns the scenario's name on the site. `text` may differ from its file, and name other inputs.
  std::string add_scenario(const std::string& path, const std::string& text, CourseNames& names) {
    const ScenarioText scenario = scenario_text_as(text, path);
    const fs::path file = path;
    std::string name = scenario.name != scenario.path ? scenario.name : names.add_scenario(file, scenario.directory);
    const fs::path target = fs::path(kModuleLibrary) / (name + ".yaml");
    add(target, file, exercise::scenario_for_students(file, read_text_file(path).value_or(text)));
    exercise::StudentCopies copies({scenario});
    add_inputs(scenario, target.parent_path(), copies);
    return name;
  }

  void add_exercise(const exercise::Exercise& one, const std::string& site_name) {
    const fs::path file = exercise::exercise_file(one.name);
    const fs::path folder = fs::path(kModuleLibrary) / "exercises" / site_name;
    const exercise::Sources handout = required(exercise::public_sources(one));
    exercise::StudentCopies copies(one);
    for (const exercise::Part& part : one.parts) add(folder / part.skeleton, one.folder / part.skeleton, copies);
    for (const exercise::Stage& stage : one.stages) {
      add(folder / stage.file, one.folder / stage.file, copies);
      add_inputs(stage.text, (folder / stage.file).parent_path(), copies);
    }
    files_[folder / exercise::kExerciseFile] = in_standard_layout(required(copies.of(file)));
    if (handout.contains(exercise::kFrozenFile))
      add(folder / exercise::kFrozenFile, handout.at(exercise::kFrozenFile), copies);
    if (handout.contains(exercise::kTaskFile)) add_with_links(exercise::kTaskFile, handout, folder, copies);
    for (const auto& [name, source] : handout)
      if (!files_.contains(folder / name)) unlinked.insert(fs::proximate(source));
  }

  void add_challenge(const challenge::Challenge& one, const std::string& site_name) {
    add(fs::path(kModuleLibrary) / "challenges" / (site_name + ".yaml"), one.path,
        in_standard_layout(exercise::challenge_for_students(one)));
  }

  // Text compresses better than its Base64, so only a file that JSON would change is encoded.
  Json json() const {
    Json encoded = Json::object();
    for (const auto& [path, content] : files_)
      encoded[path.string()] =
          parse_json(page::script_text(content)) == content ? Json(content) : Json{{"base64", base64_of(content)}};
    return encoded;
  }

  std::set<std::string> published;  // the lecturer's own files
  std::set<std::string> unlinked;   // mentioned in a task, but left out

 private:
  void add(const fs::path& target, const fs::path& source, exercise::StudentCopies& copies) {
    add(target, source, required(copies.of(source)));
  }

  void add(const fs::path& target, const fs::path& source, const std::string& content) {
    for (const fs::path& name : {source, fs::canonical(source)})
      if (name.string().ends_with(challenge::kSolutionsEnding))
        throw Refusal{fmt::format(
            "{} holds a challenge's solutions and cannot be published; remove the reference to it", source.string())};
    const auto [entry, is_new] = files_.emplace(target.lexically_normal(), content);
    if (entry->second != content)
      throw Refusal{fmt::format("{} has the same name on the site as another file; rename it", source.string())};
    if (!is_new) return;
    bytes_ += content.size();
    if (bytes_ > kMostModuleBytes)
      throw Refusal{fmt::format("with {}, the course's files exceed {} bytes", source.string(), kMostModuleBytes)};
    if (!is_within(source, library_directory())) published.insert(fs::proximate(source));
  }

  // A mention is not enough, because a task may name the file of the private seeds.
  void add_with_links(const fs::path& page_name, const exercise::Sources& handout, const fs::path& folder,
                      exercise::StudentCopies& copies) {
    if (files_.contains(folder / page_name)) return;
    add(folder / page_name, handout.at(page_name), copies);
    if (page_name.extension() != ".md") return;
    const std::string& text = files_.at(folder / page_name);
    for (const std::string_view opening : {"](", "]: "})
      for (std::size_t at = text.find(opening); at != std::string::npos; at = text.find(opening, at)) {
        at += opening.size();
        const char* ends = text[at] == '<' ? ">" : ") #\r\n";
        if (text[at] == '<') ++at;
        const fs::path name =
            (page_name.parent_path() / text.substr(at, text.find_first_of(ends, at) - at)).lexically_normal();
        if (handout.contains(name)) add_with_links(name, handout, folder, copies);
      }
  }

  void add_inputs(const ScenarioText& scenario, const fs::path& folder, exercise::StudentCopies& copies) {
    experiment::InputRecorder recorder;
    if (const auto loaded = load_scenario_text(scenario); !loaded) throw Refusal{loaded.error().str()};
    for (const experiment::InputFile& input : required(recorder.take()))
      add(folder / fs::path(input.platform).parent_path() / input.name, input.path, copies);
  }

  std::map<fs::path, std::string> files_;
  std::size_t bytes_ = 0;
};

// What a course adds to the prebuilt site.
class Content {
 public:
  Content(const Course& course, std::uint64_t seed, PublishedNames previous = {})
      : names(course, std::move(previous)),
        identity_{{"id", names.course_id()}, {"isDerived", course.id.empty()}, {"traits", names.traits()}} {
    for (std::size_t index = 0; index < course.items.size(); ++index) {
      const CourseItem& item = course.items[index];
      Json tile = std::visit([&](const auto& content) { return add(content, index); }, item.content);
      tile["type"] = teaching::type_name(item.type());
      if (!item.summary.empty()) tile["summary"] = item.summary;
      tiles_.push_back(std::move(tile));
      outline_.push_back({item.unit, item.type()});
    }
    // A lesson's page links to later items, so these must have their names.
    for (std::size_t index = 0; index < course.items.size(); ++index)
      if (const auto* entry = std::get_if<lesson::Entry>(&course.items[index].content)) add_page(*entry, index, seed);
    Json units = Json::array();
    for (const teaching::CourseUnit& unit : course.units)
      units.push_back({{"title", unit.title}, {"summary", unit.summary}});
    for (std::size_t index = 0; index < tiles_.size(); ++index)
      units[outline_[index].unit]["items"].push_back(tiles_[index]);
    pages[kCourseIndex] = course_index(lessons_);
    pages[kCourseGlossary] = course_glossary(lessons_);
    const PublishedNames published = names.published();
    element = page::script_text({{"identity", identity_},
                                 {"names", published.items},
                                 {"aliases", published.aliases},
                                 {"title", course.title},
                                 {"summary", course.summary},
                                 {"isFirst", !course.is_gallery_first},
                                 {"units", std::move(units)},
                                 {"files", files.json()}});
  }

  CourseNames names;
  ModuleFiles files;
  std::map<std::string, std::string> pages;  // by their name in the folder `course`
  std::string element;

 private:
  Json add(const lesson::Entry& entry, std::size_t index) {
    const std::string file = names.item(index) + ".html";
    return {{"name", file},
            {"title", entry.title},
            {"summary", entry.summary},
            {"pattern", entry.pattern},
            {"href", "course/" + file},
            {"extent", minutes_text(entry.minutes)}};
  }

  Json add(const exercise::Exercise& one, std::size_t index) {
    const std::string& name = names.item(index);
    files.add_exercise(one, name);
    exercises_[name] = &one;
    std::string stages;
    for (const exercise::Stage& stage : one.stages) stages += (stages.empty() ? "" : " · ") + stage.title;
    const auto& taught = one.stages.front().scenario.patterns;
    const std::string digest = required(exercise::stages_digest(one));
    return {{"name", name},
            {"stagesDigest", digest},
            {"releasedDigests", migration::released_digests(digest)},
            {"title", one.title},
            {"summary", stages},
            {"pattern", taught.empty() ? "" : taught.front()},
            {"href", "#exercise=" + name},
            {"extent", counted_noun(one.stages.size(), "stage")}};
  }

  // It has no pattern, which would give the solution away.
  Json add(const challenge::Challenge& one, std::size_t index) {
    const std::string& name = names.item(index);
    files.add_challenge(one, name);
    const std::string digest = exercise::stages_digest(one);
    return {{"name", name},
            {"stagesDigest", digest},
            {"releasedDigests", migration::released_digests(digest)},
            {"title", one.title},
            {"summary", first_sentence(one.brief)},
            {"pattern", ""},
            {"href", "#challenge=" + name},
            {"extent", minutes_text(one.minutes)}};
  }

  Json add(const Scenario& scenario, std::size_t /*index*/) {
    const std::string name = files.add_scenario(scenario.path, scenario.source, names);
    return {{"name", name},
            {"title", scenario.title.empty() ? name : scenario.title},
            {"summary", first_sentence(scenario.story)},
            {"pattern", ""},
            {"extent", ""},
            {"href", "#scenario=" + name + (scenario.variant.empty() ? "" : "&variant=" + scenario.variant)}};
  }

  // The step on the exercise gives commands to type. On a site it links to the exercise, or is left out with it.
  void link_exercise(const lesson::Entry& entry, std::vector<lesson::Step>& steps, Json& site) const {
    auto found = std::ranges::find_if(exercises_, [&](const auto& one) {
      std::error_code error;
      return fs::equivalent(one.second->folder, fs::path(entry.path).parent_path() / entry.exercise, error);
    });
    if (found == exercises_.end()) found = exercises_.find(entry.exercise);
    if (found == exercises_.end())
      found = std::ranges::find_if(
          exercises_, [&](const auto& one) { return fs::canonical(one.second->folder).filename() == entry.exercise; });
    const auto step = steps.end() - (steps.back().readings.empty() ? 1 : 2);
    if (found == exercises_.end()) {
      steps.erase(step);
      return;
    }
    step->points.clear();
    site["exercise"] = {
        {"title", found->second->title}, {"href", "#exercise=" + found->first}, {"step", step - steps.begin()}};
  }

  Json link_to(std::size_t index) const {
    const Json& tile = tiles_[index];
    return {{"type", tile["type"]}, {"title", tile["title"]}, {"href", tile["href"]}};
  }

  void add_page(const lesson::Entry& entry, std::size_t index, std::uint64_t seed) {
    PreparedLesson prepared = required(prepare_lesson(entry, seed));
    const CoursePage& place =
        lessons_.emplace_back(CoursePage{entry, names.item(index) + ".html", prepared.lesson.terms});
    Json site{{"home", kCourseAddress}, {"identity", identity_}, {"name", place.file}, {"runs", Json::array()}};
    for (const lesson::Run& run : prepared.lesson.runs) {
      const run_file::RunFile file = required(run_file::RunFile::open(fs::path(prepared.folder) / run.file));
      const std::string text =
          exercise::scenario_for_students(file.head().path, required(view::scenarioOfBranch(file.head())));
      site["runs"].push_back({{"scenario", files.add_scenario(file.head().path, text, names)},
                              {"variant", file.head().variant},
                              {"run", file.fingerprint()},
                              {"text", text}});
    }
    if (!entry.exercise.empty()) link_exercise(entry, prepared.lesson.steps, site);
    if (index + 1 < tiles_.size()) site["next"] = link_to(index + 1);
    if (const auto challenge = teaching::challenge_index(outline_, index)) site["challenge"] = link_to(*challenge);
    tiles_[index]["questions"] = questions_json(prepared.lesson);
    pages[place.file] = required(lesson_page(prepared.lesson, prepared.folder, place, nullptr, &site));
  }

  Json identity_;
  std::vector<Json> tiles_;  // for each item, a CourseItem of web/page/course.js
  std::vector<teaching::ListedItem> outline_;
  std::vector<CoursePage> lessons_;
  std::map<std::string, const exercise::Exercise*> exercises_;  // by their name on the site
};

fs::path prebuilt_site() {
  const char* given = std::getenv("ORRERY_SITE");
  fs::path site = given != nullptr && *given != '\0'
                      ? given
                      : shipped_scenarios().parent_path() / (is_installed() ? "site" : "build/site");
  for (const char* name : {"index.html", "orrery.html"})
    if (output::file_content(site / name).value_or("").find(kCourseElement) == std::string::npos)
      throw Refusal{fmt::format("{} lacks this version's build for the browser; {}", site.string(),
                                is_installed() ? "use a release's package or archive, or `./orrery install --site`"
                                               : "`./orrery site` builds it")};
  return site;
}

// Empty unless the folder has an earlier export.
PublishedNames names_in(const fs::path& site) {
  const std::string html = output::file_content(site / "index.html").value_or("");
  const std::size_t element = html.find(kCourseElement), start = element + kCourseElement.size();
  if (element == std::string::npos) return {};
  const auto course = parse_json(std::string_view(html).substr(start, html.find('<', start) - start));
  const auto texts_at = [&](const char* key) {
    std::map<std::string, std::string> texts;
    if (course.contains(key))
      for (const auto& member : course[key].items())
        if (member.value().is_string()) texts[member.key()] = member.value().get<std::string>();
    return texts;
  };
  return {texts_at("names"), texts_at("aliases")};
}

// Relative to the site.
std::vector<std::string> files_below(const fs::path& site, std::string_view folder) {
  std::vector<std::string> names;
  std::error_code absent;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(site / folder, absent))
    if (entry.is_regular_file() && !entry.path().filename().string().starts_with('.'))
      names.push_back(entry.path().lexically_relative(site).string());
  return names;
}

void copy_prebuilt(const fs::path& site, const std::string& element, output::OutputFolder& out) {
  for (const char* name : {"index.html", "orrery.html"}) {
    std::string html = content_of(site / name);
    const std::size_t start = html.find(kCourseElement) + kCourseElement.size();
    out.add(name, html.replace(start, html.find('<', start) - start, element));
  }
  for (const char* name : {"engine.bin", "licences.txt"}) out.copy(name, site / name);
  for (const char* folder : {"pyodide", "relink"})
    for (const std::string& name : files_below(site, folder)) out.copy(name, site / name);
  // The site works without the manual, so the lecturer's own files of the same names come first.
  const std::vector<std::string> manual = files_below(site, "manual");
  if (!out.check(manual))
    return print("Orrery's manual is left out, because the folder 'manual' has files of yours.\n");
  for (const std::string& name : manual) out.copy(name, site / name);
}

void write_site(const std::string& path, const std::string& folder, std::uint64_t seed) {
  const Course course = required(teaching::read_course(path));
  const auto check_outside = [&](const fs::path& source) {
    if (is_within(source, folder))
      throw Refusal{
          fmt::format("{} contains {}, so your private files would be published with the site; choose "
                      "another folder",
                      folder, source.string())};
  };
  check_outside(path);
  for (const CourseItem& item : course.items) {
    if (const auto* one = std::get_if<exercise::Exercise>(&item.content)) check_outside(one->folder);
    if (const auto* one = std::get_if<challenge::Challenge>(&item.content)) check_outside(one->path);
  }
  const fs::path site = prebuilt_site();
  output::OutputFolder out(folder);
  required(out.check({"index.html"}));
  const Content content(course, seed, names_in(folder));
  complain_text(content.names.warnings());
  copy_prebuilt(site, content.element, out);
  for (const auto& [name, html] : content.pages) out.add("course/" + name, html);
  for (const char* part : {"course", "pyodide"}) out.remove(part, [](std::string_view) { return true; });
  required(out.commit());
  print(fmt::format("Wrote the site with {} to {}. Copy that folder to any static web server.\n",
                    counted_noun(course.items.size(), "item"), folder));
  if (course.id.empty())
    print(fmt::format("Add `id: {}` to {}, so that students' saved work follows the course wherever it moves.\n",
                      content.names.course_id(), path));
  if (const auto& own = content.files.published; !own.empty())
    print(fmt::format("Students can read these files of yours:\n  {}\n", fmt::join(own, "\n  ")));
  if (const auto& names = content.files.unlinked; !names.empty())
    print(fmt::format("Left out, because a task mentions them without a Markdown link:\n  {}\n",
                      fmt::join(names, "\n  ")));
}

// Empty after success; otherwise text to show, with its final newline.
std::string errors_of(std::string_view command, const std::function<void()>& work) try {
  work();
  return {};
} catch (const Refusal& refusal) {
  return refusal.text.ends_with('\n') ? refusal.text : fmt::format("orrery {}: {}\n", command, refusal.text);
} catch (const fs::filesystem_error& error) {
  return fmt::format("orrery {}: {}: {}\n", command, error.path1().string(), error.code().message());
}

}  // namespace course_site
}  // namespace

ExitCode export_site(const ExportOptions& options) {
  const auto range = options.seeds.empty() ? experiment::Seeds() : experiment::read_seeds(options.seeds);
  if (!range || range->count() > 1) return refuse("export", "--to site takes one seed, such as --seed 2");
  if (has_run_options(options) || !options.more_runs.empty() || !bound_programs().empty())
    return refuse("export", "--to site takes only one course file, -o and --seed");
  if (options.output.empty()) return refuse("export", "name a folder for the site with -o");
  return reading("export", options.scenario, [&] {
    const std::string errors = course_site::errors_of(
        "export", [&] { course_site::write_site(options.scenario, options.output, (*range)[0]); });
    return errors.empty() ? ExitCode::held : refuse_text(errors);
  });
}

Validation validate_course(const std::string& path) {
  const auto course = teaching::read_course(path);
  std::string warnings;
  const std::string errors =
      course ? course_site::errors_of("validate", [&] { warnings = course_site::Content(*course, 1).names.warnings(); })
             : course.error();
  if (!errors.empty()) return {path, ExitCode::bad_input, errors};
  Validation result{path, ExitCode::held, warnings, "items", course->items.size()};
  for (const teaching::CourseItem& item : course->items)
    if (const auto* one = std::get_if<challenge::Challenge>(&item.content)) {
      const Validation proof = validate_challenge(one->path, "");
      result.messages += proof.messages;
      if (result.code == ExitCode::held) result.code = proof.code;
    }
  return result;
}

}  // namespace orrery::cli
