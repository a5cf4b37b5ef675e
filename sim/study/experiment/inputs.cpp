#include "study/experiment/inputs.h"

#include <algorithm>
#include <fstream>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "base/input/platform_profiles.h"
#include "base/input/platform_text.h"
#include "base/output/digest.h"

namespace orrery::experiment {

namespace fs = std::filesystem;

namespace {

// Half of what SQLite stores in one value.
constexpr std::uintmax_t kMaxInputBytes = 500'000'000;

InputFile::Stamp stamp_of(const fs::path& path) {
  std::error_code ignored;
  return {fs::file_size(path, ignored), fs::last_write_time(path, ignored)};
}

std::string with_profiles_renamed(const std::string& bytes, const std::map<std::string_view, std::string_view>& names) {
  const std::string xml = prepare_platform_text(bytes).xml;
  std::string text;
  std::size_t copied = 0;
  for (const std::string_view value : profile_names(xml)) {
    const auto renamed = names.find(value);
    if (renamed == names.end()) continue;
    const auto at = static_cast<std::size_t>(value.data() - xml.data());
    (text += xml.substr(copied, at - copied)) += renamed->second;
    copied = at + value.size();
  }
  return text += xml.substr(copied);
}

// The name contains the content's digest, so a file that exists is the right one.
tl::expected<fs::path, std::string> write_copy(output::ScratchFolder& folder, const std::string& name,
                                               std::string_view text) {
  auto path = folder.file(name);
  if (std::error_code ignored; !path || fs::exists(*path, ignored)) return path;
  if (std::ofstream(*path, std::ios::binary) << text << std::flush) return path;
  return tl::unexpected(
      fmt::format("{} cannot be written: {}", path->string(), std::generic_category().message(errno)));
}

}  // namespace

bool InputFile::has_changed() const { return !path.empty() && stamp_of(path) != stamp; }

InputRecorder::InputRecorder()
    : hook_([this](NamedInput& input) {
        source_of(input.path);
        named_.emplace(input.name, input);
      }) {}

InputRecorder::Source& InputRecorder::source_of(const fs::path& path) {
  const auto known = sources_.find(path);
  return known != sources_.end() ? known->second : sources_.emplace(path, Source{stamp_of(path)}).first->second;
}

tl::expected<InputFile, std::string> InputRecorder::read(const std::string& name, const std::string& platform,
                                                         const fs::path& path) {
  Source& source = source_of(path);
  if (!source.content) {
    if (std::error_code error; fs::file_size(path, error) > kMaxInputBytes && !error)
      return tl::unexpected(fmt::format("{} is too large to store with the results; the limit is {} bytes",
                                        path.string(), kMaxInputBytes));
    auto content = output::file_content(path);
    if (!content) return tl::unexpected(fmt::format("{} cannot be read", path.string()));
    source.digest = output::digest_of(*content);
    source.content = std::make_shared<const std::string>(*std::move(content));
  }
  return InputFile{name, platform, source.digest, source.content, path, source.stamp};
}

tl::expected<std::vector<InputFile>, std::string> InputRecorder::take() {
  std::vector<InputFile> inputs;
  for (const auto& [name, named] : std::exchange(named_, {})) {
    auto input = read(name, {}, named.path);
    if (!input) return tl::unexpected(input.error());
    inputs.push_back(*input);
    if (named.kind != InputKind::platform) continue;
    auto& references = source_of(named.path).references;
    if (!references) {
      const std::string xml = prepare_platform_text(*input->content).xml;
      const std::vector<std::string_view> values = profile_names(xml);
      const std::set<std::string_view> distinct(values.begin(), values.end());
      references.emplace(distinct.begin(), distinct.end());
    }
    for (const std::string& reference : *references) {
      const fs::path path = find_profile(named.path, reference);
      if (path.empty()) continue;  // the run reports it
      auto profile = read(reference, name, path);
      if (!profile) return tl::unexpected(profile.error());
      inputs.push_back(*std::move(profile));
    }
  }
  std::ranges::sort(inputs, {}, [](const InputFile& input) { return std::tie(input.platform, input.name); });
  return inputs;
}

tl::expected<InputPaths, std::string> write_inputs(const std::vector<InputFile>& inputs,
                                                   output::ScratchFolder& folder) {
  InputPaths paths;
  for (const InputFile& input : inputs) {
    if (!input.platform.empty()) continue;
    std::map<std::string_view, std::string_view> profiles;
    for (const InputFile& profile : inputs) {
      if (profile.platform != input.name) continue;
      if (auto copy = write_copy(folder, profile.digest, *profile.content); !copy) return tl::unexpected(copy.error());
      profiles.emplace(profile.name, profile.digest);
    }
    const std::string extension = fs::path(input.name).extension().string().substr(0, 16);
    const std::string renamed = profiles.empty() ? std::string() : with_profiles_renamed(*input.content, profiles);
    const auto copy = profiles.empty() ? write_copy(folder, input.digest + extension, *input.content)
                                       : write_copy(folder, output::digest_of(renamed) + extension, renamed);
    if (!copy) return tl::unexpected(copy.error());
    paths.emplace(input.name, *copy);
  }
  return paths;
}

InputHook redirect_inputs(const InputPaths& paths) {
  return InputHook([&paths](NamedInput& input) {
    if (const auto copy = paths.find(input.name); copy != paths.end()) input.path = copy->second;
  });
}

}  // namespace orrery::experiment
