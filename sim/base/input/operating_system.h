// The services that Linux and the browser provide differently.
#pragma once

#include <cstddef>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

namespace orrery::os {

// False if there can be no other thread, and no other process that sees the same files.
bool has_concurrency();

std::filesystem::path find_own_executable();

// A hint that about `size` bytes will soon be allocated in small pieces.
void reserve_heap(std::size_t size);

// The descriptor of a new file in memory that has no name; negative on failure.
int open_memory_file();

// Calls `use` with the path of a file in memory that holds `text`. The path is valid only during the call.
void with_memory_file(std::string_view text, const std::function<void(const std::string&)>& use);
// What every such path starts with.
std::string memory_file_prefix();

}  // namespace orrery::os
