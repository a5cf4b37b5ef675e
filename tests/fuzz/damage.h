// Damages an SQLite file cell by cell. Flipping its bytes would test SQLite rather than Orrery.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string_view>

namespace orrery::fuzz {

// Removes up to `bytes` bytes from the front of the input, as a little-endian number.
std::uint64_t take(std::string_view& input, std::size_t bytes);

// Copies the file of originals/ that the input's next byte selects, and returns its path.
std::filesystem::path copy_original(std::string_view& input, const std::filesystem::path& copy);

// Every 13 bytes of `edits` change a cell or delete a row. The SQL goes to standard error.
void damage(const std::filesystem::path& file, std::string_view edits);

}  // namespace orrery::fuzz
