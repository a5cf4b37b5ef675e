#include "apps/cli/export/course_names.h"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/text/slug.h"
#include "scenario/library.h"

namespace orrery::cli {

namespace {

namespace fs = std::filesystem;

// An item's request for a name.
struct NameClaim {
  std::string type, wanted;
  fs::path source;
  bool has_id = false;
  std::size_t item = 0;
  std::string key = {};  // equal for the same source in every export
};

std::string slug_or(const std::string& text, const std::string& fallback) {
  const std::string slug = slug_of(text);
  return slug.empty() ? fallback : slug;
}

std::string short_digest(const std::string& text) { return output::digest_of(text).substr(0, 8); }

// Different for different texts, which a slug is not.
std::string unique_slug(const std::string& text) {
  return slug_of(text) == text ? text : fmt::format("{}_{}", slug_or(text, "item"), short_digest(text));
}

// The first of NAME, NAME-2, NAME-3 ... that `take` accepts.
std::string first_free_name(const std::string& wanted, const auto& take) {
  std::string name = wanted;
  for (int number = 2; !take(name); ++number) name = fmt::format("{}-{}", wanted, number);
  return name;
}

std::optional<NameClaim> name_claim(const teaching::CourseItem& item) {
  const auto claim = [&](const char* type, const std::string& name, const fs::path& source) {
    return NameClaim{type, item.id.empty() ? name : item.id, source, !item.id.empty()};
  };
  if (const auto* one = std::get_if<lesson::Entry>(&item.content))
    return claim("lesson", slug_or(fs::path(one->path).stem(), "lesson"), one->path);
  if (const auto* one = std::get_if<exercise::Exercise>(&item.content))
    return claim("exercise", slug_or(fs::canonical(one->folder).filename(), "item"),
                 exercise::exercise_file(one->name));
  // A challenge and an exercise save their work under the same keys.
  if (const auto* one = std::get_if<challenge::Challenge>(&item.content)) {
    const fs::path file = fs::absolute(one->path).lexically_normal();
    const bool has_own_folder = file.filename() == exercise::kChallengeFile;
    return claim("exercise", slug_or(has_own_folder ? file.parent_path().filename() : file.stem(), "item"), file);
  }
  return std::nullopt;
}

}  // namespace

bool is_within(const fs::path& path, const fs::path& folder) {
  std::error_code error;
  const fs::path relative = fs::relative(fs::absolute(path), fs::absolute(folder), error);
  return !relative.empty() && *relative.begin() != "..";
}

CourseNames::CourseNames(const teaching::Course& course, PublishedNames previous)
    : course_file_(course.path),
      course_id_(course.id),
      folder_(fs::canonical(fs::absolute(course.path).parent_path())),
      previous_(std::move(previous)) {
  name_course(course);
  name_items(course);
}

// Two courses can have the same title, so the file's path is part of a derived id. Another file of that folder and
// title continues the course if it is exported over it.
void CourseNames::name_course(const teaching::Course& course) {
  const fs::path folder = is_within(folder_, library_directory()) ? portable_path(folder_) : folder_;
  traits_ = {short_digest(course.title), short_digest(folder)};
  if (!course_id_.empty()) return;
  const std::string key = traits_[0] + traits_[1];
  const std::string derived = fmt::format("{}-{}", slug_or(course.title.substr(0, 40), "course"),
                                          short_digest(key + fs::path(course.path).filename().string()));
  course_id_ = published_.items[key] = slug_or(previous_.items[key], derived);
}

// An `id` comes first, and then the name in the previous export. Other equal names are numbered as in version 0.4.0.
void CourseNames::name_items(const teaching::Course& course) {
  std::vector<NameClaim> claims;
  for (std::size_t index = 0; index < course.items.size(); ++index) {
    auto claim = name_claim(course.items[index]);
    if (!claim) continue;
    claim->item = index;
    claim->key = short_digest(fmt::format("{} {}", claim->wanted, portable_path(claim->source).string()));
    // A lesson that is listed twice has two pages.
    while (claim->type == "lesson" && std::ranges::count(claims, claim->key, &NameClaim::key) > 0) claim->key += '+';
    claims.push_back(*std::move(claim));
  }
  std::map<std::pair<std::string, std::string>, std::string> owners{{{"lesson", "index"}, "the list of lessons"},
                                                                    {{"lesson", "glossary"}, "the glossary"}};
  // True once the claim has a name, which may be an earlier one.
  const auto take = [&](const NameClaim& claim, const std::string& name) {
    if (!published_.items.contains(claim.key) &&
        owners.emplace(std::pair{claim.type, name}, fs::proximate(claim.source)).second)
      published_.items[claim.key] = name;
    return published_.items.contains(claim.key);
  };
  for (const NameClaim& claim : claims)
    if (claim.has_id) take(claim, claim.wanted);
  for (const NameClaim& claim : claims)
    if (const std::string name = slug_of(previous_.items[claim.key]); !name.empty()) take(claim, name);
  for (const NameClaim& claim : claims) {
    first_free_name(claim.wanted, [&](const std::string& name) { return take(claim, name); });
    const std::string& name = items_[claim.item] = published_.items.at(claim.key);
    if (name == claim.wanted) continue;
    const auto owner = owners.find({claim.type, claim.wanted});
    warn(
        fmt::format("the {0} name '{1}' is ambiguous: it belongs to {2}, so {3} is published as '{4}'. Give that item "
                    "`id: {4}`, so that it keeps its address and its students' work in every export",
                    claim.type, claim.wanted, owner == owners.end() ? "a removed item" : owner->second,
                    fs::proximate(claim.source).string(), name));
  }
}

std::string CourseNames::add_scenario(const fs::path& file, const fs::path& folder) {
  // Each folder stays a folder, because two may have data files of the same name. The library has one level of folders.
  const fs::path relative = portable_path(folder);
  std::string name = "own";
  if (*relative.begin() == "..")
    name += "_" + short_digest(relative);
  else if (relative != ".")
    for (const fs::path& part : relative) name += "." + unique_slug(part);
  name += "/" + unique_slug(file.extension() == ".yaml" ? file.stem() : file.filename());

  const std::string stem = slug_or(file.stem(), "item");
  const bool is_new =
      published_.aliases.emplace(released_name(file, released_name(folder, "course") + "/" + stem), name).second;
  const std::string& first = first_scenarios_.emplace(stem, name).first->second;
  if (is_new && first != name && !is_within(file, library_directory()))
    warn(
        fmt::format("the scenario name '{}' is ambiguous: {} is published as '{}', and another file as '{}'. Links "
                    "cannot follow either to another folder; rename the newer file",
                    stem, fs::proximate(file).string(), name, first));
  return name;
}

PublishedNames CourseNames::published() const {
  PublishedNames names = published_;
  for (const auto& [alias, name] : previous_.aliases) names.aliases[alias] = name;
  return names;
}

// The same wherever the course and Orrery are installed.
fs::path CourseNames::portable_path(const fs::path& source) const {
  const fs::path file = fs::canonical(source), library = fs::weakly_canonical(library_directory());
  return is_within(file, library) ? "orrery" / file.lexically_relative(library) : file.lexically_relative(folder_);
}

// Version 0.4.0 numbered folders and files in the order of the course.
std::string CourseNames::released_name(const fs::path& source, const std::string& wanted) {
  const fs::path identity = fs::canonical(source);
  return first_free_name(wanted, [&](const std::string& name) {
    return released_sources_.emplace(name, identity).first->second == identity;
  });
}

void CourseNames::warn(const std::string& text) { warnings_ += fmt::format("{}: warning: {}\n", course_file_, text); }

}  // namespace orrery::cli
