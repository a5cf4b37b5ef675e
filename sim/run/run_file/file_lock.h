// The lock that marks a file as being written. On NFS and SMB, flock() locks every byte and so shuts SQLite out
// (flock(2), "NFS details"). This locks one byte that SQLite neither locks nor stores data in.
#pragma once

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <system_error>

namespace orrery::run_file {

// The lock lasts until every copy of the descriptor is closed. Fails with std::errc::device_or_resource_busy if someone
// else holds it for longer than `patience`; any other error means that the file cannot be locked.
std::error_code lock_for_writing(int descriptor, std::chrono::milliseconds patience);
std::string lock_error_text(const std::filesystem::path& path, std::error_code error);

// A descriptor for reading that all callers in this process share; null on failure. Closing any descriptor of a file
// drops the locks that SQLite holds on it for the whole process (fcntl(2)).
std::shared_ptr<const int> shared_descriptor(const std::filesystem::path& path);

// Whether someone holds the lock through another descriptor.
bool is_being_written(int descriptor);

// Whether the path still names the open file.
bool is_file_at(int descriptor, const std::filesystem::path& path);

}  // namespace orrery::run_file
