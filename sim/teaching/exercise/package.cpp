#include "teaching/exercise/package.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <clocale>
#include <fstream>
#include <functional>
#include <memory>

#include <fmt/format.h>

#include "base/text/ascii.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t kEntriesMax = 200'000, kNameBytesMax = 1'000, kBlockBytes = 1U << 16U;
// A tar file has no index, so listing it decompresses all of it.
constexpr std::int64_t kTarBytesMax = std::int64_t{1} << 30U;
constexpr std::int64_t kAheadFileBytesMax = 256 << 10, kAheadBytesMax = 64 << 20;

// Such a name starts with the student's, which can start with a dot.
bool is_from_moodle(const fs::path& part) {
  return part.native().find("_assignsubmission_") != std::string::npos && !is_system_file(part);
}

bool is_tool_name(const fs::path& part) {
  if (is_from_moodle(part)) return false;
  return part.native().starts_with('.') || part == "__pycache__" || part == "__MACOSX" || part == "node_modules" ||
         part == "site-packages" || part == kUnpackedFolder;
}

// These are in the environments of venv, virtualenv and conda, whatever their name.
constexpr const char* kEnvironmentMarks[] = {"pyvenv.cfg", "conda-meta"};

// libarchive converts names to the thread's locale, and drops those that the C locale cannot express.
class Utf8Locale {
 public:
  Utf8Locale() = default;
  Utf8Locale(const Utf8Locale&) = delete;
  Utf8Locale& operator=(const Utf8Locale&) = delete;
  ~Utf8Locale() {
    ::uselocale(before_);
    if (utf8_ != nullptr) ::freelocale(utf8_);
  }

 private:
  locale_t utf8_ = ::newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  locale_t before_ = ::uselocale(utf8_);
};

PackagingProblem unreadable(const fs::path& package, archive* reader) {
  const char* const reason = archive_error_string(reader);
  return {fmt::format("cannot read {} as a zip or tar archive: {}", package.filename().string(),
                      reason != nullptr ? reason : "it is damaged"),
          true};
}

void for_each_member(const fs::path& package, const std::function<void(const fs::path& name, archive*)>& visit,
                     Names* others = nullptr) {
  const auto refuse = [&](const std::string& why) {
    throw PackagingProblem{fmt::format("the archive {} {}", package.filename().string(), why)};
  };
  const Utf8Locale locale;
  const std::unique_ptr<archive, int (*)(archive*)> reader(archive_read_new(), archive_read_free);
  // Only the seekable reader of zip files notices that an upload was cut short.
  for (const auto support :
       {archive_read_support_format_zip_seekable, archive_read_support_format_tar, archive_read_support_filter_gzip,
        archive_read_support_filter_bzip2, archive_read_support_filter_xz})
    support(reader.get());
  if (archive_read_open_filename(reader.get(), package.c_str(), kBlockBytes) != ARCHIVE_OK)
    throw unreadable(package, reader.get());
  std::int64_t tar_bytes = 0;
  for (std::size_t count = 1;; ++count) {
    archive_entry* entry = nullptr;
    const int status = archive_read_next_header(reader.get(), &entry);
    if (status == ARCHIVE_EOF) return;
    if ((status != ARCHIVE_OK && status != ARCHIVE_WARN) || archive_entry_pathname(entry) == nullptr)
      throw unreadable(package, reader.get());
    if (count > kEntriesMax) refuse(fmt::format("has more than {} entries", kEntriesMax));
    if (archive_format(reader.get()) != ARCHIVE_FORMAT_ZIP)
      tar_bytes += std::min(archive_entry_size(entry), kTarBytesMax + 1);
    if (tar_bytes > kTarBytesMax) refuse("unpacks to more than 1 GiB");
    std::string text = archive_entry_pathname(entry);
    if (text.size() > kNameBytesMax) refuse(fmt::format("has a name of more than {} bytes", kNameBytesMax));
    std::ranges::replace(text, '\\', '/');
    const fs::path name = fs::path(text).lexically_normal();
    if (others != nullptr && archive_entry_filetype(entry) != AE_IFREG)
      others->insert(archive_entry_filetype(entry) == AE_IFDIR ? name / "" : name);
    if (archive_entry_filetype(entry) != AE_IFREG || name.empty()) continue;
    if (name.is_absolute() || *name.begin() == "..") refuse(fmt::format("is unsafe: {} leads out of it", text));
    if (archive_entry_is_encrypted(entry) != 0) refuse("needs a password");
    visit(name, reader.get());
  }
}

Names list_archive(const fs::path& package, Names& ignored) {
  Names names, environments;
  const auto add = [&](const fs::path& name, archive*) {
    fs::path folder;
    for (const fs::path& part : name) {
      if (is_tool_name(part)) {
        ignored.insert(folder / part);
        return;
      }
      if (std::ranges::count(kEnvironmentMarks, part.native()) > 0) environments.insert(folder);
      folder /= part;
    }
    names.insert(name);
  };
  for_each_member(package, add, &ignored);
  // After `python -m venv .`, the solution itself is in an environment.
  std::erase_if(names, [&](const fs::path& name) {
    for (fs::path folder = name.parent_path(); !folder.empty(); folder = folder.parent_path())
      if (environments.contains(folder) && folder != name.parent_path()) return true;
    return false;
  });
  return names;
}

Names list_folder(const fs::path& package, Names& ignored, fs::directory_options options) {
  Names names;
  for (fs::recursive_directory_iterator at(package, options), end; at != end; ++at) {
    std::error_code error;
    const auto has = [&](const char* mark) { return fs::exists(at->path() / mark, error); };
    const fs::path name = at->path().lexically_relative(package);
    const bool is_folder = fs::is_directory(at->symlink_status());
    if (is_tool_name(name.filename()) ||
        (is_folder && !is_from_moodle(name.filename()) && std::ranges::any_of(kEnvironmentMarks, has))) {
      at.disable_recursion_pending();
      ignored.insert(name);
    } else if (fs::is_regular_file(at->symlink_status())) {
      names.insert(name);
    } else {
      ignored.insert(is_folder ? name / "" : name);
    }
  }
  return names;
}

}  // namespace

bool is_archive(const fs::path& name) {
  static const Names kEndings{".zip", ".tar", ".tgz", ".gz", ".bz2", ".xz"};
  return kEndings.contains(ascii::lower(name.extension().native()));
}

bool is_system_file(const fs::path& name) {
  return std::ranges::any_of(name, [](const std::string& part) {
    // "._12_assignsubmission_file" is the student ".".
    return part == "__MACOSX" || part == ".DS_Store" ||
           (part.starts_with("._") && part.find("_assignsubmission_") != 2 + ascii::leading_digits(part.substr(2)));
  });
}

Names list_files(const fs::path& package, Names* ignored) try {
  using enum fs::directory_options;
  Names others;
  Names names = fs::is_directory(package)
                    ? list_folder(package, others, ignored != nullptr ? skip_permission_denied : none)
                    : list_archive(package, others);
  std::erase_if(others, is_system_file);
  if (ignored != nullptr) *ignored = std::move(others);
  return names;
} catch (const fs::filesystem_error& error) {
  throw PackagingProblem{fmt::format("cannot read {}: {}", error.path1().string(), error.code().message()), true};
}

Files read_ahead(const fs::path& package) try {
  Files files;
  if (std::error_code error; fs::is_directory(package, error)) return files;
  Names seen;
  std::int64_t bytes = 0;
  std::string block(kAheadFileBytesMax, '\0');
  for_each_member(package, [&](const fs::path& name, archive* reader) {
    if (!seen.insert(name).second) {
      files.erase(name);
    } else if (bytes < kAheadBytesMax) {
      const la_ssize_t count = archive_read_data(reader, block.data(), block.size());
      bytes += count >= 0 ? count : kAheadFileBytesMax;
      if (count >= 0 && count < kAheadFileBytesMax) files[name] = block.substr(0, static_cast<std::size_t>(count));
    }
  });
  return files;
} catch (const PackagingProblem&) {
  return {};
}

Files read_files(const fs::path& package, const Names& names, std::size_t& bytes, std::size_t mebibytes_max,
                 const Files* ahead) {
  Files files;
  // Counts what arrives, because an archive can state any size.
  const auto read = [&](const std::string& name, const std::function<std::size_t(char*)>& read_block) {
    if (files.contains(name)) throw PackagingProblem{fmt::format("the archive has two files named {}", name)};
    std::string &content = files[name], block(kBlockBytes, '\0');
    while (const std::size_t count = read_block(block.data())) {
      bytes += count;
      if (bytes > mebibytes_max << 20U)
        throw PackagingProblem{fmt::format("with {}, the submission is larger than {} MiB", name, mebibytes_max)};
      content.append(block, 0, count);
    }
  };
  if (std::error_code error; fs::is_directory(package, error)) {
    for (const std::string& name : names) {
      std::ifstream file(package / name, std::ios::binary);
      read(name, [&](char* block) { return static_cast<std::size_t>(file.read(block, kBlockBytes).gcount()); });
      if (!file.eof()) throw PackagingProblem{fmt::format("cannot read {}", (package / name).string()), true};
    }
  } else if (ahead != nullptr && std::ranges::all_of(names, [&](const auto& name) { return ahead->contains(name); })) {
    for (const std::string& name : names) {
      std::size_t done = 0;
      read(name, [&](char* block) {
        const std::size_t count = ahead->at(name).copy(block, kBlockBytes, done);
        done += count;
        return count;
      });
    }
  } else if (!names.empty()) {
    for_each_member(package, [&](const fs::path& name, archive* reader) {
      if (!names.contains(name)) return;
      read(name, [&](char* block) {
        const la_ssize_t count = archive_read_data(reader, block, kBlockBytes);
        return count >= 0 ? static_cast<std::size_t>(count) : throw unreadable(package, reader);
      });
    });
  }
  return files;
}

tl::expected<std::string, std::string> zip_of(const Files& files) {
  const Utf8Locale locale;
  std::string bytes;
  const std::unique_ptr<archive, int (*)(archive*)> writer(archive_write_new(), archive_write_free);
  const auto write = [](archive*, void* into, const void* block, std::size_t size) {
    static_cast<std::string*>(into)->append(static_cast<const char*>(block), size);
    return static_cast<la_ssize_t>(size);
  };
  archive_write_set_format_zip(writer.get());
  archive_write_set_bytes_in_last_block(writer.get(), 1);
  bool is_whole = archive_write_open(writer.get(), &bytes, nullptr, write, nullptr) == ARCHIVE_OK;
  for (const auto& [name, content] : files) {
    const std::unique_ptr<archive_entry, void (*)(archive_entry*)> entry(archive_entry_new(), archive_entry_free);
    archive_entry_set_pathname(entry.get(), name.c_str());
    archive_entry_set_mode(entry.get(), AE_IFREG | (content.starts_with("#!") ? 0700U : 0600U));
    archive_entry_set_size(entry.get(), std::ssize(content));
    is_whole = is_whole && archive_write_header(writer.get(), entry.get()) >= ARCHIVE_WARN &&
               archive_write_data(writer.get(), content.data(), content.size()) == std::ssize(content);
  }
  if (!is_whole || archive_write_close(writer.get()) != ARCHIVE_OK)
    return tl::unexpected(std::string("cannot write the zip file"));
  return bytes;
}

}  // namespace orrery::exercise
