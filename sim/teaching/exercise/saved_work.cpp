#include "teaching/exercise/saved_work.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/text/ascii.h"
#include "base/text/json.h"
#include "base/text/quoted.h"
#include "base/text/text_encoding.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

constexpr const char* kWorkFormatKey = "orrery-work";
// A browser stores about 5 MB for a site. One folder may hold the files of a whole class.
constexpr std::size_t kWorkMebibytesMax = 32, kJsonMebibytesMax = 256;

// The JSON library copies values recursively, so deep nesting would overflow the stack.
bool is_nested_deeply(std::string_view json) {
  constexpr int kDepthMax = 50;
  for (int depth = 0; !json.empty(); json.remove_prefix(std::max<std::size_t>(quoted_length(json), 1))) {
    if (json.front() == '"' && quoted_length(json) == 0) return false;
    if (json.front() == '[' || json.front() == '{') ++depth;
    if (json.front() == ']' || json.front() == '}') --depth;
    if (depth > kDepthMax) return true;
  }
  return false;
}

Answers::mapped_type chosen_texts(const nlohmann::ordered_json& chosen) {
  return chosen.is_null() ? std::nullopt : std::optional(chosen.get<std::vector<std::string>>());
}

// A check only helps to find the homework, so one of another form is passed over.
void add_checked_stages(const nlohmann::ordered_json& entry, SavedWork& work) try {
  const auto name = entry.at("name").get<std::string>();
  for (const nlohmann::ordered_json& stage : entry.at("value").at("stages"))
    work.checked_stages[name.substr(0, name.find('/'))].insert(stage.at("id").get<std::string>());
} catch (const nlohmann::ordered_json::exception&) {
  return;
}

// Throws a JSON exception if the entry has another form.
void add_work_entry(const nlohmann::ordered_json& entry, SavedWork& work) {
  const auto kind = entry.at("kind").get<std::string>();
  if (kind == "answer")
    work.answers[entry.at("name").get<std::string>()] = chosen_texts(entry.at("value").at("chosen"));
  else if (kind == "homework")
    entry.at("value").get_to(work.homework[entry.at("name").get<std::string>()]);
  else if (kind == "check")
    add_checked_stages(entry, work);
}

bool may_be_saved_work(const std::string& name) {
  const std::string lower = ascii::lower(name);
  return lower.ends_with(".json") || lower.ends_with(".json.txt");
}

bool is_package(const fs::path& path) {
  std::error_code error;
  return fs::is_directory(path, error) || is_archive(path);
}

FoundWork saved_work_of(const Submission& submission) try {
  FoundWork found;
  Names members;
  for (const auto& [member, name] : submission.members) members.insert(member);
  if (!submission.is_whole_source())
    find_saved_work(submission.source, members, found);
  else if (is_package(submission.source))
    find_saved_work(submission.source, list_files(submission.source), found);
  else
    find_saved_work(fs::absolute(submission.source).parent_path(), {submission.source.filename()}, found);
  return found;
} catch (const PackagingProblem& problem) {
  return {.problems = {problem.text}};
}

}  // namespace

nlohmann::ordered_json answers_json(const Answers& answers) {
  nlohmann::ordered_json json = nlohmann::ordered_json::object();
  for (const auto& [name, chosen] : answers) json[name] = chosen ? nlohmann::ordered_json(*chosen) : nullptr;
  return json;
}

Answers answers_in(const nlohmann::ordered_json& json) {
  Answers answers;
  for (const auto& entry : json.items()) answers[entry.key()] = chosen_texts(entry.value());
  return answers;
}

tl::expected<SavedWork, std::string> read_saved_work(const std::string& name, const std::string& bytes) {
  const auto refusal = [&](std::string_view why) { return tl::unexpected(fmt::format("{}: {}", name, why)); };
  if (bytes.size() > kWorkMebibytesMax << 20U)
    return refusal(fmt::format("it is larger than {} MiB", kWorkMebibytesMax));
  const std::string text = utf8_or_latin1(decode_text(bytes));
  if (is_nested_deeply(text)) return refusal("its values are nested too deeply");
  const nlohmann::ordered_json root = parse_json(text);
  if (root.is_discarded()) return refusal("it is not valid JSON; download it again");
  const auto format = root.find(kWorkFormatKey), entries = root.find("entries");
  if (format != root.end() && format->is_number() && *format > 1)
    return refusal("it comes from a newer version of Orrery");
  if (format == root.end() || *format != 1 || entries == root.end() || !entries->is_array())
    return refusal("it is not a file from \"Download all work\"");
  SavedWork work{name};
  for (std::size_t i = 0; i < entries->size(); ++i) try {
      add_work_entry(entries->at(i), work);
    } catch (const nlohmann::ordered_json::exception&) {
      return refusal(fmt::format("its entry {} is damaged", i + 1));
    }
  return work;
}

const SavedWork* FoundWork::fullest() const {
  const auto found = std::ranges::max_element(files, {}, [](const SavedWork& one) { return one.answers.size(); });
  return found == files.end() ? nullptr : &*found;
}

// Stages may have been added or removed since the check.
const Files* homework_with_stages(const SavedWork& work, const Names& stages) {
  std::multimap<std::size_t, const Files*> by_difference;
  for (const auto& [name, checked] : work.checked_stages)
    if (work.homework.contains(name) &&
        (std::ranges::includes(stages, checked) || std::ranges::includes(checked, stages)))
      by_difference.emplace(std::max(stages.size(), checked.size()) - std::min(stages.size(), checked.size()),
                            &work.homework.at(name));
  const auto best = by_difference.begin();
  return best != by_difference.end() && by_difference.count(best->first) == 1 ? best->second : nullptr;
}

void find_saved_work(const fs::path& package, Names members, FoundWork& found) try {
  std::erase_if(members, [](const std::string& name) { return !may_be_saved_work(name); });
  std::size_t size = 0;
  for (const auto& [name, bytes] : read_files(package, members, size, kJsonMebibytesMax)) {
    if (decode_text(bytes).find(double_quoted(kWorkFormatKey)) == std::string::npos) continue;
    if (auto work = read_saved_work(name, bytes))
      found.files.push_back(*std::move(work));
    else
      found.problems.push_back(work.error());
  }
} catch (const PackagingProblem& problem) {
  found.problems.push_back(problem.text);
}

ClassAnswers find_class_answers(const std::vector<std::string>& arguments) {
  ClassAnswers all;
  const Submissions submissions = find_submissions(arguments);
  for (const std::string& stray : submissions.strays) all.notes.push_back(stray + " belongs to no student");
  for (const Submission& submission : submissions.found) {
    const FoundWork found = saved_work_of(submission);
    for (const std::string& problem : found.problems)
      all.notes.push_back(problem.starts_with(submission.name) ? problem : submission.name + ": " + problem);
    if (found.files.empty() && found.problems.empty())
      all.notes.push_back(submission.name + " has no JSON file from \"Download all work\"");
    // Only a platform's download says which files belong to one student.
    for (const SavedWork& work : found.files) {
      if (!submission.platform.empty() && &work != found.fullest()) continue;
      all.students.push_back({submission, work.answers});
      if (is_package(submission.source)) all.students.back().origin.source /= work.file;
    }
  }
  return all;
}

}  // namespace orrery::exercise
