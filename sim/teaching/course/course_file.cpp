#include "teaching/course/course_file.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/slug.h"
#include "scenario/document/check_form.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/library.h"

namespace orrery::teaching {

namespace {

namespace fs = std::filesystem;

constexpr language::Key kCourseItemKeys[] = {
    language::value("lesson", ParameterType::text, "", "", "A lesson file, a folder of lessons, or a shipped lesson"),
    language::value("exercise", ParameterType::text, "", "", "An exercise's folder, or a shipped exercise"),
    language::value("challenge", ParameterType::text, "", "", "A challenge file, or a shipped challenge"),
    language::value("scenario", ParameterType::text, "", "", "A scenario file, or a shipped scenario"),
    language::value("id", ParameterType::text, "", "", "Its name in addresses and saved work; not for a scenario"),
    language::value("variant", ParameterType::text, "", "", "The variant at which the scenario opens"),
    language::value("summary", ParameterType::text, "", "", "Replaces the text under its title, as for a deadline"),
};
constexpr language::Section kCourseItem{
    .name = "item", .help = "One lesson, exercise, challenge or scenario", .keys = kCourseItemKeys, .is_literal = true};
constexpr language::Key kCourseUnitKeys[] = {
    language::required_value("title", ParameterType::text, "", "Its heading"),
    language::value("summary", ParameterType::text, "", "", "Text under the heading"),
    language::required_shaped("items", language::Shape::section_list, "Its content, in order", &kCourseItem),
};
constexpr language::Section kCourseUnit{
    .name = "unit", .help = "A week or chapter", .keys = kCourseUnitKeys, .is_literal = true};
constexpr language::Key kCourseKeys[] = {
    language::required_value("orrery-course", ParameterType::integer, "0..", "Version of the file format; must be 1"),
    language::value("id", ParameterType::text, "", "", "The name under which browsers save the students' work"),
    language::required_value("title", ParameterType::text, "", "Title of the course"),
    language::value("summary", ParameterType::text, "", "", "Text under the title"),
    language::value("gallery_first", ParameterType::boolean, "false", "",
                    "Open the site at the start screen with its patterns"),
    language::required_shaped("units", language::Shape::section_list, "The weeks or chapters, in order", &kCourseUnit),
};
constexpr language::Section kCourse{
    .name = "course", .help = "Top-level keys", .keys = kCourseKeys, .is_file = true, .is_literal = true, .version = 1};
constexpr const language::Section* kCourseFormat[] = {&kCourse, &kCourseUnit, &kCourseItem};

// Of an exercise or a challenge, which several units may list. Empty for other items.
std::string homework_path(const decltype(CourseItem::content)& content) {
  if (const auto* one = std::get_if<exercise::Exercise>(&content)) return one->name;
  if (const auto* one = std::get_if<challenge::Challenge>(&content)) return one->path;
  return {};
}

// A name is a path from the course file's folder, or else that of something shipped.
class CourseReader {
 public:
  CourseReader(const fs::path& file, Reporter& reporter)
      : folder_(file.has_parent_path() ? file.parent_path() : "."), reporter_(reporter) {
    course_.path = file;
  }

  tl::expected<Course, std::string> read(const YamlNode& root) {
    check_id(root);
    course_.id = text_at(root, "id");
    course_.title = text_at(root, "title");
    course_.summary = text_at(root, "summary");
    course_.is_gallery_first = read_boolean(text_at(root, "gallery_first")).value_or(false);
    for (const YamlNode* unit : items_at(root, "units")) {
      course_.units.push_back({text_at(*unit, "title"), text_at(*unit, "summary")});
      for (const YamlNode* item : items_at(*unit, "items")) read_item(*item);
    }
    if (reporter_.has_errors()) return tl::unexpected(reporter_.errors().str() + other_errors_);
    return std::move(course_);
  }

 private:
  void check_id(const YamlNode& owner) {
    constexpr std::size_t kLongestId = 64;
    const YamlNode* id = child(owner, "id");
    if (id != nullptr && (id->text.empty() || id->text.size() > kLongestId || slug_of(id->text) != id->text))
      reporter_.error(id->place, fmt::format("{} cannot be an id", in_quotes(id->text)),
                      fmt::format("use up to {} characters: words of a-z and 0-9, joined by '-'", kLongestId));
  }

  void read_item(const YamlNode& item) {
    const auto count = [&](std::string_view key) { return text_at(item, key).empty() ? 0 : 1; };
    if (count("lesson") + count("exercise") + count("challenge") + count("scenario") != 1)
      return reporter_.error(item.place,
                             "an item needs exactly one of `lesson`, `exercise`, `challenge` and `scenario`");
    if (count("variant") > count("scenario"))
      return reporter_.error(child(item, "variant")->place, "only a scenario has variants");
    if (count("id") > 0 && count("scenario") > 0)
      return reporter_.error(child(item, "id")->place, "only a lesson, an exercise or a challenge has an id",
                             "a scenario is identified by its path");
    check_id(item);
    if (count("lesson") > 0) add_lessons(item, *child(item, "lesson"));
    if (count("exercise") > 0) add_exercise(item, *child(item, "exercise"));
    if (count("challenge") > 0) add_challenge(item, *child(item, "challenge"));
    if (count("scenario") > 0) add_scenario(item, *child(item, "scenario"));
  }

  void add(const YamlNode& item, decltype(CourseItem::content) content) {
    const std::string id = text_at(item, "id");
    const auto is_namesake = [&](const CourseItem& other) {
      const std::string mine = homework_path(content), its = homework_path(other.content);
      const bool is_repeated = !mine.empty() && mine == its;
      return other.id == id && mine.empty() == its.empty() && !is_repeated;
    };
    if (!id.empty() && std::ranges::any_of(course_.items, is_namesake))
      reporter_.error(child(item, "id")->place, fmt::format("an earlier item has the id {}", in_quotes(id)));
    course_.items.push_back({course_.units.size() - 1, std::move(content), text_at(item, "summary"), id});
  }

  void report_unknown(const YamlNode& name, ItemType type) {
    const std::vector<std::string> shipped = shipped_item_names(type);
    const std::string meant = did_you_mean(name.text, {shipped.begin(), shipped.end()});
    reporter_.error(name.place, fmt::format("no such {}: {}", type_name(type), in_quotes(name.text)),
                    meant.empty()
                        ? fmt::format("give a path from this file, or a name of `orrery list {}s`", type_name(type))
                        : meant);
  }

  void report_invalid(const YamlNode& name, const std::string& errors) {
    reporter_.error(name.place, fmt::format("{} cannot be loaded; see below", in_quotes(name.text)));
    other_errors_ += errors;
  }

  void add_lessons(const YamlNode& item, const YamlNode& name) {
    const std::vector<lesson::Entry> own = lesson::find_lessons((folder_ / name.text).string());
    if (const YamlNode* id = child(item, "id")) {
      if (own.size() > 1)
        return reporter_.error(id->place, "several lessons cannot share an id", "list each lesson of the folder");
      if (id->text == "index" || id->text == "glossary")
        return reporter_.error(id->place, fmt::format("the site has its own page {}", in_quotes(id->text)));
    }
    for (const lesson::Entry& entry : own) add(item, entry);
    if (!own.empty()) return;
    const fs::path file = shipped_file(ItemType::lesson, name.text);
    const std::vector<lesson::Entry> shipped = lesson::shipped_lessons();
    const auto found = std::ranges::find(shipped, file.string(), &lesson::Entry::path);
    return found == shipped.end() ? report_unknown(name, ItemType::lesson) : add(item, *found);
  }

  void add_exercise(const YamlNode& item, const YamlNode& name) {
    for (const fs::path& folder : {folder_, shipped_folder(ItemType::exercise), fs::path(library_directory())}) {
      const std::string path = folder / name.text;
      if (std::error_code error; !fs::is_regular_file(homework_file(path), error)) continue;
      const auto loaded = exercise::read_exercise(path);
      if (!loaded) return report_invalid(name, loaded.error());
      return loaded->challenge ? add(item, *loaded->challenge) : add(item, *loaded);
    }
    if (!challenge_file(name.text).empty()) return add_challenge(item, name);
    report_unknown(name, ItemType::exercise);
  }

  // Empty if there is none.
  std::string challenge_file(const std::string& name) const {
    const std::string file_name = name + ".yaml";
    for (const fs::path& file :
         {homework_file(folder_ / name), folder_ / file_name, shipped_folder(ItemType::challenge) / file_name,
          fs::path(library_directory()) / file_name})
      if (std::error_code error; fs::is_regular_file(file, error)) return file;
    return {};
  }

  void add_challenge(const YamlNode& item, const YamlNode& name) {
    if (const std::string file = challenge_file(name.text); !file.empty()) {
      const auto loaded = challenge::read_challenge(file);
      return loaded ? add(item, *loaded) : report_invalid(name, loaded.error());
    }
    report_unknown(name, ItemType::challenge);
  }

  void add_scenario(const YamlNode& item, const YamlNode& name) {
    std::error_code error;
    const std::string own = folder_ / name.text;
    const auto found = find_scenario(fs::is_regular_file(own, error) ? own : name.text);
    if (!found) return reporter_.error(name.place, found.error().text, found.error().note);
    const auto loaded = load_scenario(found->path, {text_at(item, "variant"), {}});
    if (!loaded) return report_invalid(name, loaded.error().str());
    for (const Group& group : loaded->groups)
      if (is_program(*group.kind))
        return reporter_.error(name.place, fmt::format("its group {} needs a program", in_quotes(group.name)),
                               "make the scenario a stage of an exercise");
    add(item, *loaded);
  }

  fs::path folder_;
  Reporter& reporter_;
  Course course_;
  std::string other_errors_;  // in the files that the course names
};

}  // namespace

tl::expected<Course, std::string> read_course(const std::string& path) {
  const auto source = read_text_file(path);
  Reporter reporter;
  reporter.add_source(path, source.value_or(""));
  if (!source) reporter.error({0, source.error().line, source.error().column}, source.error().text);
  const auto root = source ? parse_yaml(*source, reporter) : std::nullopt;
  if (root) check_form(*root, kCourse, reporter);
  if (!root || reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  return CourseReader(path, reporter).read(*root);
}

language::Format course_format() { return kCourseFormat; }

}  // namespace orrery::teaching
