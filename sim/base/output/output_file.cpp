#include "base/output/output_file.h"

#include <unistd.h>

#include <cerrno>
#include <cstring>

#include <fmt/format.h>

namespace orrery::output {

namespace fs = std::filesystem;

namespace {

bool is_same_file(const std::string& a, const std::string& b) {
  std::error_code error;
  return fs::equivalent(a, b, error) && !error;
}

// Where a chain of symbolic links ends, whether or not there is a file; as many links as Linux itself follows.
fs::path followed(fs::path path) {
  constexpr int kLinksMost = 40;
  std::error_code error;
  for (int links = 0; links < kLinksMost && fs::is_symlink(path, error); ++links)
    path = path.parent_path() / fs::read_symlink(path, error);
  return path;
}

// The regular file, there or to be, that `path` leads to; empty where it leads to anything else.
std::string regular_file(const std::string& path) {
  std::error_code error;
  const fs::file_status status = fs::status(path, error);
  if (fs::exists(status) && !fs::is_regular_file(status)) return {};
  std::string file = followed(path).string();
  // A link of /proc can lead to a file that has no name any more.
  return fs::exists(status) && !is_same_file(file, path) ? std::string() : file;
}

}  // namespace

tl::expected<OutputFile, std::string> OutputFile::open(const fs::path& path) {
  const auto failure = [&](std::string_view why) {
    return tl::unexpected(fmt::format("{} cannot be written: {}", path.string(), why));
  };
  OutputFile output(nullptr);
  output.path_ = path;
  output.replaced_ = regular_file(path);
  if (!output.replaced_.empty()) {
    if (::access(path.c_str(), W_OK) != 0 && errno != ENOENT) return failure(std::strerror(errno));
    auto staged = Temporary::file(output.replaced_.parent_path(), kStagingPrefix);
    if (!staged) return failure(staged.error());
    output.staged_ = *std::move(staged);
  }
  output.file_.reset(std::fopen((output.replaced_.empty() ? path : output.staged_.path()).c_str(), "wbe"));
  if (output.file_ == nullptr) return failure(std::strerror(errno));
  std::error_code error;
  if (const fs::file_status old = fs::status(output.replaced_, error); !error)
    fs::permissions(output.staged_.path(), old.permissions(), error);
  return output;
}

void OutputFile::write(std::string_view text) {
  if (print_ != nullptr) return print_(text);
  if (error_ == 0 && std::fwrite(text.data(), 1, text.size(), file_.get()) != text.size()) error_ = errno;
}

tl::expected<void, std::string> OutputFile::finish() {
  if (print_ != nullptr) return {};
  // Without the sync, a power failure after the rename could leave neither the old content nor the new.
  if (error_ == 0 && !replaced_.empty() && (std::fflush(file_.get()) != 0 || ::fsync(::fileno(file_.get())) != 0))
    error_ = errno;
  if (std::fclose(file_.release()) != 0 && error_ == 0) error_ = errno;
  if (error_ == 0 && !replaced_.empty() && std::rename(staged_.path().c_str(), replaced_.c_str()) != 0) error_ = errno;
  staged_ = {};
  if (error_ == 0) return {};
  return tl::unexpected(fmt::format("{} could not be written completely{}: {}", path_.string(),
                                    replaced_.empty() ? "" : ", and was left unchanged", std::strerror(error_)));
}

tl::expected<void, std::string> write_file(const fs::path& path, std::string_view content) {
  auto file = OutputFile::open(path);
  if (!file) return tl::unexpected(file.error());
  file->write(content);
  return file->finish();
}

}  // namespace orrery::output
