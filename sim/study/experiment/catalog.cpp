#include "study/experiment/catalog.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_tree.h"
#include "scenario/library.h"

namespace orrery::experiment {

namespace {

namespace fs = std::filesystem;

std::vector<fs::path> library_files() {
  std::vector<fs::path> files;
  std::error_code error;
  for (fs::recursive_directory_iterator at(library_directory(), error), end; !error && at != end; at.increment(error))
    if (at->path().string().ends_with(kFileEnding)) files.push_back(at->path());
  std::sort(files.begin(), files.end());
  return files;
}

std::string name_in_library(const fs::path& file) {
  std::string name = file.lexically_relative(library_directory()).string();
  return name.substr(0, name.size() - kFileEnding.size());
}

bool has_experiment_key(const std::string& path) {
  const auto text = read_text_file(path);
  if (!text || text->find("experiment") == std::string::npos) return false;
  const auto root = parse_map(*text);
  return root && root->find("experiment") != nullptr && root->find("orrery") == nullptr;
}

}  // namespace

std::string find_experiment(const std::string& path_or_name) {
  std::error_code error;
  if (fs::is_regular_file(path_or_name, error) &&
      (path_or_name.ends_with(kFileEnding) || has_experiment_key(path_or_name)))
    return path_or_name;
  for (const fs::path& file : library_files())
    if (name_in_library(file) == path_or_name) return file.string();
  return {};
}

std::vector<std::string> experiment_names() {
  std::vector<std::string> names;
  for (const fs::path& file : library_files()) names.push_back(name_in_library(file));
  return names;
}

}  // namespace orrery::experiment
