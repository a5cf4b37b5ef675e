#include "base/output/digest.h"

#include <fstream>
#include <memory>

#include <fmt/format.h>
#include <xxhash.h>

#include "base/text/file_reads.h"

namespace orrery::output {

namespace {

std::string digest_text(XXH128_hash_t hash) { return fmt::format("{:016x}{:016x}", hash.high64, hash.low64); }

// Whether the whole file was read.
template <class Take>
bool read_blocks(const std::filesystem::path& path, const Take& take) {
  if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored)) return false;
  announce_read(path);
  std::ifstream file(path, std::ios::binary);
  std::string block(std::size_t{1} << 16, '\0');
  while (file) {
    file.read(block.data(), static_cast<std::streamsize>(block.size()));
    take(std::string_view(block.data(), static_cast<std::size_t>(file.gcount())));
  }
  return file.eof() && !file.bad();
}

}  // namespace

std::string digest_of(std::string_view bytes) { return digest_text(XXH3_128bits(bytes.data(), bytes.size())); }

std::optional<std::string> file_digest(const std::filesystem::path& path) {
  const std::unique_ptr<XXH3_state_t, decltype(&XXH3_freeState)> state(XXH3_createState(), XXH3_freeState);
  XXH3_128bits_reset(state.get());
  if (!read_blocks(path, [&](std::string_view block) { XXH3_128bits_update(state.get(), block.data(), block.size()); }))
    return std::nullopt;
  return digest_text(XXH3_128bits_digest(state.get()));
}

std::optional<std::string> file_content(const std::filesystem::path& path) {
  std::string content;
  if (!read_blocks(path, [&](std::string_view block) { content += block; })) return std::nullopt;
  return content;
}

}  // namespace orrery::output
