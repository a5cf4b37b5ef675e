// A search in parts, as a batch can be: each part leaves its report in a file, and a merge adds them up.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json_fwd.hpp>
#include <tl/expected.hpp>

#include "study/fuzz/search.h"

namespace orrery::fuzz {

struct PartReport {
  std::size_t number = 0, count = 1;  // from 0
  bool is_complete = false;
  Report report = {};  // without examples
};

// The counts and failures of a report, without examples. The second throws if the JSON has another form.
nlohmann::json stored_variant(const VariantReport& variant);
void restore_variant(const nlohmann::json& json, VariantReport& variant);

// The part files of one search. Errors are one line.
class PartFiles {
 public:
  // `identity` is a digest of all that the runs depend on. The search must outlive this.
  PartFiles(const Search& search, std::string identity) : search_(search), identity_(std::move(identity)) {}

  const std::string& identity() const { return identity_; }
  static std::filesystem::path path(const std::filesystem::path& folder, std::size_t number, std::size_t count);
  tl::expected<void, std::string> write(const std::filesystem::path& folder, const PartReport& part) const;
  // A part that has no file has no runs yet.
  tl::expected<PartReport, std::string> read(const std::filesystem::path& folder, std::size_t number,
                                             std::size_t count) const;
  // Every part of the division that the folders hold files of. Each folder must hold one.
  tl::expected<std::vector<PartReport>, std::string> read_all(const std::vector<std::string>& folders) const;

 private:
  tl::expected<PartReport, std::string> read_file(const std::filesystem::path& file) const;

  const Search& search_;
  std::string identity_;
};

struct SlurmSearch {
  std::size_t tasks = 1;  // at most
  std::filesystem::path folder = {};
  std::string arguments = {};  // of `orrery fuzz`, quoted for a shell; without --part, --out and --jobs
  std::function<void(const std::string&)> tell = {};
  unsigned cpus_per_task = 0;  // 0: the default of the partition
};
// Runs the parts as a job array, and submits lost ones again. If is_interrupted(), it cancels the job and
// returns what the tasks have done; the same call resumes them. The error is one line.
tl::expected<std::vector<PartReport>, std::string> run_parts_on_slurm(const SlurmSearch& array, const PartFiles& files);

}  // namespace orrery::fuzz
