#include "teaching/exercise/unpack.h"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <fstream>
#include <regex>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/output/digest.h"
#include "base/output/temporary.h"
#include "base/text/safe_text.h"
#include "base/text/text_encoding.h"
#include "parts/kit/program_binding.h"
#include "scenario/document/text_file.h"
#include "teaching/exercise/design_file.h"
#include "teaching/exercise/jail.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t kProgramMebibytesMax = 32, kArchiveMebibytesMax = 256, kInnerArchivesMax = 8, kGuessesMax = 50;

// Undoes what browsers, Canvas and editors do to the name of a file: "raft-1.py", "raft (2).py", "raft.py.txt".
// After -7, Canvas appends a UUID (make_unique_filename in app/models/attachment.rb).
std::string plain_name(const std::string& name) {
  static const std::string kCopy = R"((-[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|-\d{1,2}| ?\(\d+\))*)";
  static const std::regex kPython(kCopy + R"((\.py)+(\.txt)?$)", std::regex::icase);
  static const std::regex kYaml(kCopy + R"((\.ya?ml)+(\.txt)?$)", std::regex::icase);
  return std::regex_replace(std::regex_replace(name, kPython, ".py"), kYaml, ".yaml");
}

bool is_named(const fs::path& name, const std::string& file) {
  return std::ranges::equal(plain_name(name.filename()), file,
                            [](unsigned char a, unsigned char b) { return std::tolower(a) == std::tolower(b); });
}

std::string some_of(const Names& names) {
  constexpr std::ptrdiff_t kShown = 5;
  return fmt::format("{}{}",
                     fmt::join(names.begin(), std::next(names.begin(), std::min(std::ssize(names), kShown)), ", "),
                     std::ssize(names) > kShown ? " and others" : "");
}

void write_copy(const fs::path& path, const std::string& content) {
  create_public_folders(path.parent_path());
  std::ofstream file(path, std::ios::binary);
  if (!(file << content).flush()) throw fs::filesystem_error("write", path, {errno, std::generic_category()});
  fs::permissions(path, kPublicPermissions);
}

// Python source without its comments, docstrings and white space, in which the versions of a skeleton differ.
std::string bare_code(std::string_view source) {
  if (source.starts_with("\xEF\xBB\xBF")) source.remove_prefix(3);
  std::string code;
  for (bool starts_line = true; !source.empty();) {
    const char first = source.front();
    std::size_t size = first == '#' ? source.find_first_of("\r\n") : 1;
    bool is_code = first != '#' && std::isspace(static_cast<unsigned char>(first)) == 0;
    if (first == '"' || first == '\'') {
      const std::string quote(source.starts_with(std::string(3, first)) ? 3 : 1, first);
      for (size = quote.size(); size < source.size() && !source.substr(size).starts_with(quote); ++size)
        if (source[size] == '\\') ++size;
      size += quote.size();
      is_code = !starts_line || quote.size() == 1;
    }
    if (is_code) code += source.substr(0, size);
    starts_line = first == '\n' || (starts_line && !is_code);
    source.remove_prefix(std::min(size, source.size()));
  }
  std::erase_if(code, [](unsigned char c) { return std::isspace(c) != 0; });
  return code;
}

// In a challenge, the design takes the place of the program, and the start that of the skeleton.
class Unpacker {
 public:
  Unpacker(const Exercise& exercise, const fs::path& copy)
      : exercise_(exercise), copy_(copy), ending_(fs::path(exercise.parts.front().file).extension()) {
    if (exercise.challenge)
      skeletons_.insert(bare_design(exercise.challenge->start));
    else
      for (const Part& part : exercise.parts)
        if (const auto text = output::file_content(exercise.folder / part.skeleton))
          skeletons_.insert(bare_code(*text));
  }

  Unpacked run(const Submission& submission) && {
    read(submission);
    std::vector<std::string> notes;
    if (const SavedWork* work = work_.fullest()) {
      result_.answers = work->answers;
      if (result_.files.empty() && take_homework(*work)) notes.push_back("graded the homework in " + work->file);
    }
    notes.insert(notes.end(), work_.problems.begin(), work_.problems.end());
    if (!exercise_.challenge)
      for (const auto& [name, content] : result_.files) write_copy(copy_ / name, content);
    for (const Part& part : exercise_.parts) {
      if (result_.programs.contains(part.file)) continue;
      const auto program = find_program(part.file);
      if (!program)
        result_.problems[part.file] =
            single_line(program.error() + (work_.problems.empty() ? "" : "; " + work_.problems.front()));
      if (program) result_.programs[part.file] = *program;
      if (program && *program != part.file) notes.push_back(fmt::format("graded {} as {}", *program, part.file));
    }
    for (const auto& [name, content] : result_.files)
      for (const auto& [file, program] : result_.programs)
        if ((name == program || is_named(name, file)) && is_skeleton(name))
          notes.push_back(fmt::format("{} is the unchanged {}", name, exercise_.challenge ? "start" : "skeleton"));
        else if (is_named(name, file) && content != result_.files.at(program))
          passed_over_.insert(name);
    passed_over_.merge(unused_programs());
    if (!passed_over_.empty()) notes.push_back("not graded: " + some_of(passed_over_));
    result_.note = single_line(fmt::format("{}", fmt::join(notes, "; ")));
    return std::move(result_);
  }

 private:
  using Members = std::map<std::string, std::string>;  // as in Submission

  bool is_skeleton(const std::string& name) const {
    return skeletons_.contains(exercise_.challenge ? bare_design(result_.files.at(name))
                                                   : bare_code(result_.files.at(name)));
  }

  // Of a file that is submitted alone.
  bool is_program_file(const fs::path& file) const {
    if (file.native().ends_with(ending_)) return true;
    if (exercise_.challenge) return resembles_design(read_file_start(file, kTextFileBytesMost).value_or(""));
    return !plain_name(file.filename()).ends_with(".py") && ::access(file.c_str(), X_OK) == 0;
  }

  void read(const Submission& submission) {
    const fs::path& source = submission.source;
    const bool is_folder = fs::is_directory(source);
    if (!is_folder && fs::is_symlink(source)) throw PackagingProblem{source.string() + " is a symbolic link"};
    if (!is_folder && !fs::is_regular_file(source)) throw PackagingProblem{"there is no file " + source.string(), true};
    for (const std::string& name : submission.ignored)
      if (fs::path(name).has_filename()) others_.insert(name);
    result_.is_unreadable = submission.members.empty() && !submission.is_whole_source();
    if (result_.is_unreadable) return;
    result_.is_in_place = submission.is_whole_source() && (is_folder || !is_archive(source));
    result_.home = is_folder ? source : source.parent_path();
    if (is_folder || is_archive(source)) return collect(source, submission.members, {}, submission.ahead.get());
    const std::string name = source.filename();
    const fs::path folder = fs::absolute(source).parent_path();
    if (!is_program_file(source) || exercise_.parts.size() > 1) return collect(folder, {{name, name}}, {});
    result_.files = read_files(folder, {name}, program_bytes_, kProgramMebibytesMax);
    result_.programs[exercise_.parts.front().file] = name;
  }

  // Reads the Python or YAML files; and, unless a program is among them, those of the archives, as if each were a
  // folder.
  void collect(const fs::path& package, Members members, const fs::path& prefix, const Files* ahead = nullptr) {
    if (members.empty())
      for (const std::string& name : list_files(package)) members[name] = name;
    Names modules, archives, unread;
    bool has_program = false;
    std::map<std::string, int> uses;  // of each plain name
    for (const auto& [member, name] : members) {
      ++uses[plain_name(name)];
      if (is_archive(name))
        archives.insert(member);
      else if (plain_name(name).ends_with(ending_) && !is_named(name, python_library().filename()))
        modules.insert(member);
      else
        unread.insert(member);
    }
    for (const std::string& member : unread) others_.insert(prefix / members[member]);
    find_saved_work(package, unread, work_);
    for (auto& [member, content] : read_files(package, modules, program_bytes_, kProgramMebibytesMax, ahead)) {
      const std::string& given = members[member];
      const fs::path name = (prefix / (uses[plain_name(given)] == 1 ? plain_name(given) : given)).lexically_normal();
      // A download's names have lost their prefix, and what remains may start with anything.
      if (name.is_absolute() || name.native().starts_with('.') || name.filename().native().starts_with('.'))
        throw PackagingProblem{member + " has an unsafe name"};
      if (name != member) result_.is_in_place = false;
      if (!result_.files.emplace(name, std::move(content)).second)
        throw PackagingProblem{"two files are named " + given};
      for (const Part& part : exercise_.parts)
        has_program = has_program || (is_named(name, part.file) && !is_skeleton(name));
    }
    if (has_program) {
      for (const std::string& member : archives) passed_over_.insert(prefix / members[member]);
      return;
    }
    inner_archives_ += archives.size();
    if (inner_archives_ > kInnerArchivesMax)
      throw PackagingProblem{fmt::format("the submission has more than {} archives", kInnerArchivesMax)};
    for (const auto& [member, content] : read_files(package, archives, archive_bytes_, kArchiveMebibytesMax, ahead)) {
      output::ScratchFolder scratch;
      const auto file = scratch.file(fs::path(members[member]).filename());
      if (!file) throw PackagingProblem{file.error(), true};
      write_copy(*file, content);
      collect(*file, {}, prefix / members[member]);
    }
  }

  const Files* homework_in(const SavedWork& work) const {
    if (const auto named = work.homework.find(homework_name()); named != work.homework.end()) return &named->second;
    if (!exercise_.name_in_course.empty()) return nullptr;
    Names stages;
    for (const Stage& stage : exercise_.stages) stages.insert(stage.id);
    return homework_with_stages(work, stages);
  }

  std::string homework_name() const {
    return exercise_.name_in_course.empty() ? short_name(exercise_) : exercise_.name_in_course;
  }

  std::string missing_homework(const SavedWork& work) const {
    std::string text = fmt::format("{} has no homework for {}", work.file, homework_name());
    Names others;
    for (const auto& [name, files] : work.homework) others.insert(name);
    if (others.empty() || !exercise_.name_in_course.empty()) return text;
    return fmt::format("{}, but for {}; if the course has another name for it, grade with --course and the course file",
                       text, some_of(others));
  }

  // False, with a problem in `work_`, unless the student's downloads agree on the files.
  bool take_homework(const SavedWork& work) {
    const auto refuse = [&](std::string problem) {
      work_.problems.push_back(std::move(problem));
      return false;
    };
    const Files* homework = homework_in(work);
    for (const SavedWork& other : work_.files)
      if (const Files* its = homework_in(other); its != nullptr && (homework == nullptr || *its != *homework))
        return refuse(fmt::format("{} and {} have different homework", work.file, other.file));
    if (homework == nullptr) return refuse(missing_homework(work));
    for (const auto& [name, content] : *homework) {
      if (!name.ends_with(ending_) || is_named(name, python_library().filename())) continue;
      const fs::path path = fs::path(name).lexically_normal();
      if (path.is_absolute() || path.native().starts_with('.') || name.find('\0') != std::string::npos)
        throw PackagingProblem{fmt::format("in {}, {} is an unsafe name", work.file, name)};
      result_.files[path] = content;
    }
    result_.is_in_place = false;
    return true;
  }

  // The files that define a subclass, except tests and what another such file imports.
  Names main_modules() const {
    Names found;
    for (const auto& [name, content] : result_.files)
      for (std::size_t at = content.find("class "); at != std::string::npos; at = content.find("class ", at + 1))
        if (const std::size_t next = content.find_first_of("(:\n", at);
            (at == 0 || content[at - 1] == '\n') && next != std::string::npos && content[next] == '(' &&
            name.ends_with(".py") && !fs::path(name).filename().native().starts_with("test"))
          found.insert(name);
    if (found.size() > kGuessesMax) return found;
    for (const std::string& name : Names(found))
      for (const fs::path& imported : program_files(copy_ / name))
        if (imported != copy_ / name) found.erase(imported.lexically_relative(copy_));
    return found;
  }

  // The files that could be the program, whatever their name.
  Names candidates() const {
    if (!exercise_.challenge) return main_modules();
    Names found;
    for (const auto& [name, content] : result_.files)
      if (resembles_design(content)) found.insert(name);
    return found;
  }

  // One of these may be the student's work, if the graded file is a skeleton whose code has changed since.
  Names unused_programs() const {
    Names unused = result_.programs.empty() ? Names() : candidates();
    for (const auto& chosen : result_.programs) {
      if (!exercise_.challenge)
        for (const fs::path& used : program_files(copy_ / chosen.second)) unused.erase(used.lexically_relative(copy_));
      std::erase_if(unused, [&](const std::string& name) {
        return is_skeleton(name) || result_.files.at(name) == result_.files.at(chosen.second);
      });
    }
    return unused;
  }

  // Never chooses between different candidates: the wrong one would cost the student points.
  tl::expected<std::string, std::string> find_program(const std::string& file) const {
    const Files& files = result_.files;
    Names found, skeletons, all = others_;
    for (const auto& [name, content] : files) {
      all.insert(name);
      if ((exercise_.challenge || name.ends_with(".py")) && is_named(name, file))
        (is_skeleton(name) ? skeletons : found).insert(name);
    }
    for (const std::string& name : found) {
      const std::string folder = fs::path(name).parent_path() / "";
      const bool is_outermost = files.begin()->first.starts_with(folder) && files.rbegin()->first.starts_with(folder);
      if (is_outermost && fs::path(name).filename() == file) return name;
    }
    if (found.empty() && exercise_.parts.size() == 1)
      for (const std::string& name : candidates()) (is_skeleton(name) ? skeletons : found).insert(name);
    if (found.empty() && !skeletons.empty()) return skeletons.contains(file) ? file : *skeletons.begin();
    if (found.empty())
      return tl::unexpected(
          fmt::format("there is no {}; the submission {}", file, all.empty() ? "has no files" : "has " + some_of(all)));
    const std::string& first = *found.begin();
    if (std::ranges::all_of(found, [&](const std::string& name) { return files.at(name) == files.at(first); }))
      return first;
    return tl::unexpected(fmt::format("several files could be {}: {}", file, some_of(found)));
  }

  const Exercise& exercise_;
  const fs::path& copy_;
  const std::string ending_;  // of the files that are read
  Unpacked result_;
  FoundWork work_;
  Names others_;                     // files that are not read
  Names passed_over_;                // files that may hold another version of a program
  std::set<std::string> skeletons_;  // as bare_code() or bare_design() gives them
  std::size_t program_bytes_ = 0, archive_bytes_ = 0, inner_archives_ = 0;
};

}  // namespace

Unpacked unpack(const Exercise& exercise, const Submission& submission, const fs::path& copy) {
  Unpacked refused;
  std::string problem;
  try {
    if (!exercise.challenge) fs::remove_all(copy);
    return Unpacker(exercise, copy).run(submission);
  } catch (const PackagingProblem& thrown) {
    problem = thrown.text;
    refused.is_unreadable = thrown.is_unreadable;
  } catch (const fs::filesystem_error& error) {
    problem = fmt::format("cannot unpack {}: {}", error.path1().filename().string(), error.code().message());
    refused.is_unreadable = true;
    for (const int code : {ENOSPC, EDQUOT, EFBIG, EROFS, EIO, ENOMEM, EMFILE, ENFILE})
      if (error.code().value() == code)
        refused.machine_error = fmt::format("{} cannot be written: {}", error.path1().string(), error.code().message());
  }
  for (const Part& part : exercise.parts) refused.problems[part.file] = single_line(problem);
  return refused;
}

}  // namespace orrery::exercise
