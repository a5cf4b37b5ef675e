#include "bridges/trace_import/trace_files.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "base/text/text_encoding.h"
#include "bridges/trace_import/catalog.h"

namespace orrery::trace_import {

namespace {

tl::expected<std::vector<std::string>, std::string> folder_entries(const std::string& folder) {
  std::vector<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    paths.push_back(at->path().string());
  if (error) return tl::unexpected(fmt::format("cannot read the folder {}: {}", folder, error.message()));
  std::sort(paths.begin(), paths.end());
  return paths;
}

// Rotation by truncation can leave more zeros than is_trace_file() examines.
bool is_rotated_json(const std::filesystem::path& path) {
  const std::string zeros(64, '\0');
  return path.extension().string().starts_with(".json") && read_file_start(path, zeros.size()) == zeros;
}

}  // namespace

tl::expected<TraceFiles, std::string> find_trace_files(const std::vector<std::string>& names) {
  TraceFiles files;
  for (const std::string& name : names) {
    if (std::error_code ignored; !std::filesystem::is_directory(name, ignored)) {
      files.paths.push_back(name == "-" ? "/dev/stdin" : trace_file_path(name));
      continue;
    }
    const auto entries = folder_entries(name);
    if (!entries) return tl::unexpected(entries.error());
    const std::size_t before = files.paths.size();
    for (const std::string& path : *entries) {
      if (is_trace_file(path) || is_rotated_json(path))
        files.paths.push_back(path);
      else
        files.skipped.push_back(single_line(std::filesystem::path(path).filename().string()));
    }
    if (files.paths.size() == before)
      return tl::unexpected(
          fmt::format("the folder {} has no OTLP, Jaeger or Zipkin traces in JSON; subfolders are not read", name));
  }
  if (files.paths.empty()) return tl::unexpected<std::string>("no trace file was given");
  return files;
}

}  // namespace orrery::trace_import
