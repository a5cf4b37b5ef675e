// Each answer is a file of three lines: the digest of the other two, the inputs, and the answer. So a file that was
// written only in part, or damaged later, is not found.
#include "study/trials/answer_cache.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/input/installation.h"
#include "base/input/user_folders.h"
#include "base/output/digest.h"
#include "base/text/json.h"
#include "study/experiment/inputs.h"

namespace orrery::trials {

namespace {

namespace fs = std::filesystem;

constexpr std::uintmax_t kCacheBytes = 100'000'000;
constexpr const char* kAnswerExtension = ".answer";

// Two builds of an edited source tree have the same version.
std::string build_key() {
  std::error_code error;
  return fmt::format("{} {} {}\n", program_version(), fs::file_size(own_executable(), error),
                     fs::last_write_time(own_executable(), error).time_since_epoch().count());
}

void remove_least_recently_used(const fs::path& folder) {
  std::vector<std::tuple<fs::file_time_type, std::uintmax_t, fs::path>> files;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; at != end; at.increment(error))
    if (const std::uintmax_t size = at->file_size(error); !error && at->path().extension() == kAnswerExtension)
      files.emplace_back(at->last_write_time(error), size, at->path());
  std::ranges::sort(files, std::greater());
  std::uintmax_t bytes = 0;
  for (const auto& [used, size, path] : files) {
    bytes += size;
    if (bytes > kCacheBytes) fs::remove(path, error);
  }
}

class AnswerCache final : public AnswerStore {
 public:
  explicit AnswerCache(fs::path folder) : folder_(std::move(folder)) {}

  std::optional<std::string> find(const std::string& key) override {
    const fs::path file = file_of(key);
    std::ifstream stream(file);
    std::string digest, inputs, answer;
    if (!std::getline(stream, digest) || !std::getline(stream, inputs) || !std::getline(stream, answer) ||
        digest != output::digest_of(inputs + answer) || !are_unchanged(parse_json(inputs)))
      return std::nullopt;
    std::error_code error;
    fs::last_write_time(file, fs::file_time_type::clock::now(), error);
    return answer;
  }

  nlohmann::ordered_json inputs_of(const std::function<void()>& work) override {
    experiment::InputRecorder recorder;
    work();
    const auto files = recorder.take();
    if (!files || std::ranges::any_of(*files, &experiment::InputFile::has_changed)) return nullptr;
    nlohmann::ordered_json digests = nlohmann::ordered_json::object();
    for (const experiment::InputFile& file : *files) digests[fs::absolute(file.path).string()] = file.digest;
    return digests;
  }

  void keep(const std::string& key, const nlohmann::ordered_json& inputs,
            const nlohmann::ordered_json& answer) override {
    const std::string first = dump_json(inputs), second = dump_json(answer);
    std::ofstream(file_of(key)) << output::digest_of(first + second) << '\n' << first << '\n' << second << '\n';
  }

 private:
  fs::path file_of(const std::string& key) const {
    return folder_ / (output::digest_of(build_ + key) + kAnswerExtension);
  }

  bool are_unchanged(const nlohmann::ordered_json& inputs) {
    for (const auto& input : inputs.items()) {
      const auto [known, is_new] = digests_.try_emplace(input.key());
      if (is_new) known->second = output::file_digest(input.key()).value_or("");
      if (input.value() != known->second) return false;
    }
    return true;
  }

  fs::path folder_;
  std::string build_ = build_key();
  std::map<std::string, std::string> digests_;  // of the input files, by path
};

}  // namespace

std::unique_ptr<AnswerStore> open_answer_cache() {
  const char* const reuse = std::getenv("ORRERY_REUSE");
  const fs::path cache = user_cache_folder();
  if ((reuse != nullptr && std::string_view(reuse) == "0") || cache.empty()) return nullptr;
  const fs::path folder = cache / "runs";
  std::error_code error;
  fs::create_directories(folder, error);
  // The answers describe the user's system.
  if (!error) fs::permissions(folder, fs::perms::owner_all, error);
  if (error) return nullptr;
  remove_least_recently_used(folder);
  return std::make_unique<AnswerCache>(folder);
}

}  // namespace orrery::trials
