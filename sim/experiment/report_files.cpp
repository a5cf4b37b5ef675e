#include "experiment/report_files.h"

#include <set>
#include <utility>

#include <fmt/format.h>
#include <boost/algorithm/string/replace.hpp>

#include "experiment/digest.h"
#include "experiment/report.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

constexpr const char* kManifestFile = ".orrery-files";
constexpr std::string_view kCommandOnPage = "<pre><code>orrery batch ";

using Manifest = std::set<std::pair<std::string, std::string>>;  // file name, digest

fs::path staged_path(const fs::path& folder, const std::string& name) { return folder / (".orrery-new-" + name); }

// Reports of version 0.1.0, and copies without hidden files, have no manifest: recognise the page by its command, the
// charts by their copy on the page, and the tables by their header.
Manifest recognise_report(const fs::path& folder) {
  const std::string html = file_content(folder / kReportFile).value_or("");
  if (html.find(kCommandOnPage) == std::string::npos) return {};
  Manifest manifest{{kReportFile, digest_of(html)}};
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    const std::string name = entry.path().filename().string();
    if (!name.starts_with("figure-") || !name.ends_with(".svg")) continue;
    const std::string chart = file_content(entry.path()).value_or("");
    const bool is_numbered = name.find_first_not_of("0123456789", name.find('-') + 1) == name.rfind('.');
    if (is_numbered && chart.starts_with("<svg xmlns=") && html.find(chart) != std::string::npos)
      manifest.emplace(name, digest_of(chart));
  }
  for (const auto& [name, columns] : {std::pair{"summary.csv", "measure,unit,level,"},
                                      {"published.csv", "level,figure,published,here,"},
                                      {"comparisons.csv", "measure,unit,level,other,"},
                                      {kSeriesFile, ",begin_ns,end_ns,finite,"},
                                      {"runs.csv", ",seed,outcome,fingerprint"}}) {
    const std::string table = file_content(folder / name).value_or("");
    if (table.find(columns) < table.find('\n')) manifest.emplace(name, digest_of(table));
  }
  return manifest;
}

Manifest read_manifest(const fs::path& folder) {
  if (std::error_code ignored; !fs::is_regular_file(folder / kManifestFile, ignored)) return recognise_report(folder);
  std::ifstream file(folder / kManifestFile);
  Manifest manifest;
  for (std::string digest, name; file >> digest >> name;)
    if (name.find('/') == std::string::npos) manifest.emplace(name, digest);
  return manifest;
}

bool write_manifest(const fs::path& folder, const Manifest& manifest) {
  const fs::path staged = staged_path(folder, "files");
  std::ofstream file(staged);
  for (const auto& [name, digest] : manifest) file << digest << "  " << name << '\n';
  file.close();
  std::error_code error;
  if (file) fs::rename(staged, folder / kManifestFile, error);
  if (file && !error) return true;
  fs::remove(staged, error);
  return false;
}

bool is_unedited(const fs::path& folder, const std::string& name, const Manifest& manifest) {
  std::error_code ignored;
  return !fs::is_symlink(folder / name, ignored) && manifest.contains({name, file_digest(folder / name).value_or("")});
}

tl::expected<void, std::string> check_replaceable(const fs::path& folder, const std::vector<std::string>& names,
                                                  const Manifest& manifest) {
  std::error_code ignored;
  for (const std::string& name : names)
    if (fs::exists(fs::symlink_status(folder / name, ignored)) && !is_unedited(folder, name, manifest))
      return tl::unexpected(
          fmt::format("{} was not written by Orrery, or was edited since, so it is not replaced; "
                      "rename it or choose another folder with --out",
                      (folder / name).string()));
  return {};
}

}  // namespace

ReportFiles::~ReportFiles() {
  std::error_code ignored;
  for (const std::string& name : names_) fs::remove(staged_path(folder_, name), ignored);
}

void ReportFiles::add(const std::string& name, std::string_view text) {
  close_file();
  names_.push_back(name);
  file_.open(staged_path(folder_, name), std::ios::binary);
  append(text);
}

void ReportFiles::append(std::string_view text) { file_ << text; }

void ReportFiles::close_file() {
  if (file_.is_open()) file_.close();
  if (!file_ && error_.empty()) error_ = fmt::format("{} cannot be written", (folder_ / names_.back()).string());
}

tl::expected<void, std::string> ReportFiles::commit() {
  close_file();
  if (!error_.empty()) return tl::unexpected(error_);
  const Manifest previous = read_manifest(folder_);
  if (auto checked = check_replaceable(folder_, names_, previous); !checked) return checked;
  const auto failure = [&](const std::string& name) {
    return tl::unexpected(fmt::format("{} cannot be written", (folder_ / name).string()));
  };
  Manifest current, both = previous;
  for (const std::string& name : names_) current.emplace(name, file_digest(staged_path(folder_, name)).value_or(""));
  // A kill between the renames leaves files of both reports, so the manifest lists both meanwhile.
  both.insert(current.begin(), current.end());
  if (!write_manifest(folder_, both)) return failure(kManifestFile);
  std::error_code error;
  for (const std::string& name : names_) {
    fs::rename(staged_path(folder_, name), folder_ / name, error);
    if (error) return failure(name);
  }
  const std::set<std::string> written(names_.begin(), names_.end());
  for (const auto& [name, digest] : previous)
    if (!written.contains(name) && is_unedited(folder_, name, previous)) fs::remove(folder_ / name, error);
  if (!write_manifest(folder_, current)) return failure(kManifestFile);
  return {};
}

tl::expected<void, std::string> check_report_folder(const fs::path& folder) {
  return check_replaceable(folder, {kReportFile, "summary.csv", "runs.csv"}, read_manifest(folder));
}

std::string reported_arguments(const fs::path& folder) {
  const std::string html = file_content(folder / kReportFile).value_or("");
  const std::size_t found = html.find(kCommandOnPage);
  if (found == std::string::npos) return {};
  const std::size_t begin = found + kCommandOnPage.size();
  std::string text = html.substr(begin, html.find('<', begin) - begin);
  for (const auto& [entity, character] :
       {std::pair{"&lt;", "<"}, {"&gt;", ">"}, {"&quot;", "\""}, {"&#39;", "'"}, {"&amp;", "&"}})
    boost::replace_all(text, entity, character);
  return text;
}

}  // namespace orrery::experiment
