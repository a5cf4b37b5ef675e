// Content digests: XXH3-128 as 32 hexadecimal digits.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace orrery::output {

std::string digest_of(std::string_view bytes);
// Nothing if the path is not a readable regular file.
std::optional<std::string> file_digest(const std::filesystem::path& path);
std::optional<std::string> file_content(const std::filesystem::path& path);

}  // namespace orrery::output
