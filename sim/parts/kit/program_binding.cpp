#include "parts/kit/program_binding.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <xxhash.h>

#include "base/core/value_text.h"
#include "base/input/installation.h"
#include "base/input/operating_system.h"
#include "base/text/shell_word.h"
#include "base/text/words.h"

namespace orrery {

namespace {

namespace fs = std::filesystem;

std::vector<BoundProgram>& current_bindings() {
  static std::vector<BoundProgram> bindings;
  return bindings;
}

std::string bytes_of_file(const fs::path& path) {
  std::ostringstream bytes;
  bytes << std::ifstream(path, std::ios::binary).rdbuf();
  return std::move(bytes).str();
}

bool is_file(const fs::path& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored);
}

bool is_executable(const fs::path& path) { return is_file(path) && ::access(path.c_str(), X_OK) == 0; }

// Every word after `import` or `from`, up to its first dot. Words that name no file do no harm.
std::vector<std::string> imported_names(std::string source) {
  std::ranges::replace_if(source, [](char c) { return c == ',' || c == ';' || c == '\t' || c == '\r'; }, ' ');
  std::vector<std::string> names;
  std::istringstream lines(source);
  for (std::string line; std::getline(lines, line);) {
    bool is_import = false;
    for (const std::string_view word : words(line)) {
      if (is_import && word.find('/') == std::string_view::npos && !word.starts_with('.'))
        names.emplace_back(word.substr(0, word.find('.')));
      is_import = is_import || word == "import" || word == "from";
    }
  }
  return names;
}

// The module or the package of that name in the folder.
std::vector<fs::path> module_files(const fs::path& folder, const std::string& name) {
  if (is_file(folder / (name + ".py"))) return {folder / (name + ".py")};
  std::vector<fs::path> files;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(folder / name, error), end; entry != end; entry.increment(error))
    if (entry->path().extension() == ".py" && is_file(entry->path())) files.push_back(entry->path());
  std::ranges::sort(files);
  return files;
}

tl::expected<fs::path, std::string> find_python() {
  if (!os::has_concurrency()) return "pyodide";  // a browser starts no process; the page supplies the interpreter
  const char* const chosen = std::getenv("ORRERY_PYTHON");
  const std::string name = chosen != nullptr && *chosen != '\0' ? chosen : "python3";
  fs::path found = name;
  if (name.find('/') == std::string::npos) {
    const char* const search = std::getenv("PATH");
    std::istringstream folders(search != nullptr ? search : "/usr/bin");
    found.clear();
    for (std::string folder; found.empty() && std::getline(folders, folder, ':');)
      if (folder.starts_with('/') && is_executable(fs::path(folder) / name)) found = fs::path(folder) / name;
  }
  if (!is_executable(found))
    return tl::unexpected(fmt::format(
        "a Python node needs Python 3.8 or later, but {} was not found: install python3, or set ORRERY_PYTHON",
        in_quotes(name)));
  const std::string question = fmt::format(
      "{} -S -E -c 'import sys; print(sys.executable if sys.version_info >= (3, 8) else 0)' 2>/dev/null </dev/null",
      shell_word(found));
  std::string executable(4096, '\0');
  std::FILE* const answer = ::popen(question.c_str(), "re");
  executable.resize(answer == nullptr ? 0 : std::fread(executable.data(), 1, executable.size(), answer));
  if (answer != nullptr) ::pclose(answer);
  executable.resize(std::min(executable.find('\n'), executable.size()));
  if (!executable.starts_with('/'))
    return tl::unexpected(
        fmt::format("{} is not Python 3.8 or later: set ORRERY_PYTHON to one that is", found.string()));
  return executable;
}

tl::expected<std::vector<std::string>, std::string> command_of(const fs::path& program) {
  if (!is_file(program) || ::access(program.c_str(), R_OK) != 0)
    return tl::unexpected(std::string("there is no such file, or it cannot be read"));
  if (program.extension() != ".py") {
    if (is_executable(program)) return std::vector<std::string>{program};
    return tl::unexpected(std::string("expected a Python file (.py) or an executable; compile a source file first"));
  }
  if (!is_file(python_library())) return tl::unexpected(fmt::format("{} is missing", python_library().string()));
  return python_interpreter().map(
      [&](const fs::path& python) { return std::vector<std::string>{python, "-S", "-B", python_library(), program}; });
}

}  // namespace

tl::expected<void, std::string> bind_programs(std::vector<ProgramBinding> bindings) {
  current_bindings().clear();
  std::vector<BoundProgram> bound;
  for (ProgramBinding& binding : bindings) {
    if (std::ranges::count(bound, binding.group, &BoundProgram::group) > 0)
      return tl::unexpected(fmt::format("--node binds the group {} twice", in_quotes(binding.group)));
    std::error_code ignored;
    const fs::path program = fs::absolute(binding.path, ignored);
    auto command = command_of(program);
    if (!command) return tl::unexpected(fmt::format("--node {}={}: {}", binding.group, binding.path, command.error()));
    const std::vector<fs::path> files = program_files(program);
    bound.push_back({std::move(binding), *std::move(command), files, program_digest(files)});
  }
  current_bindings() = std::move(bound);
  return {};
}

std::span<const BoundProgram> bound_programs() { return current_bindings(); }

const BoundProgram* bound_program(std::string_view group) {
  const auto found = std::ranges::find(current_bindings(), group, &BoundProgram::group);
  return found == current_bindings().end() ? nullptr : &*found;
}

tl::expected<std::vector<ProgramBinding>, std::string> read_bindings(std::span<const std::string> values) {
  std::vector<ProgramBinding> bindings;
  for (const std::string& value : values) {
    const std::size_t equals = value.find('=');
    if (equals == 0 || equals == std::string::npos || equals + 1 == value.size())
      return tl::unexpected(fmt::format("--node needs GROUP=FILE, such as server=mine.py, found {}", in_quotes(value)));
    // A shell does not expand the ~ of group=~/file in every case.
    const char* const home = std::getenv("HOME");
    std::string path = value.substr(equals + 1);
    if (path.starts_with("~/") && home != nullptr) path.replace(0, 1, home);
    bindings.push_back({value.substr(0, equals), std::move(path)});
  }
  return bindings;
}

std::string binding_options() {
  std::string options;
  for (const BoundProgram& program : bound_programs())
    options += fmt::format(" --node {}", shell_word(fmt::format("{}={}", program.group, program.path)));
  return options;
}

std::vector<fs::path> program_files(const fs::path& program) {
  std::vector<fs::path> files{program};
  for (std::size_t next = 0; program.extension() == ".py" && next < files.size(); ++next)
    for (const std::string& name : imported_names(bytes_of_file(files[next])))
      if (name != "orrery")
        for (fs::path& file : module_files(program.parent_path(), name))
          if (std::ranges::count(files, file) == 0) files.push_back(std::move(file));
  return files;
}

std::string program_digest(std::span<const fs::path> files) {
  XXH128_hash_t hash{};
  for (const fs::path& file : files) {
    const std::string bytes = bytes_of_file(file);
    hash = XXH3_128bits_withSeed(bytes.data(), bytes.size(), hash.low64);
  }
  return fmt::format("{:016x}{:016x}", hash.high64, hash.low64);
}

const tl::expected<fs::path, std::string>& python_interpreter() {
  static const tl::expected<fs::path, std::string> interpreter = find_python();
  return interpreter;
}

fs::path python_library() {
  return shipped_scenarios().parent_path() / (is_installed() ? "python/orrery.py" : "sim/parts/program/orrery.py");
}

}  // namespace orrery
