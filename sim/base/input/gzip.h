// Unpacks gzip files, such as rotated logs.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

struct z_stream_s;

namespace orrery {

inline bool is_gzip(std::string_view bytes) { return bytes.starts_with("\x1F\x8B"); }

// Unpacks a gzip file that arrives in pieces. The file may have several members, and zeros between them.
class GzipDecoder {
 public:
  GzipDecoder();
  ~GzipDecoder();

  // Consumes the start of `packed` and appends its content to `text`, until `packed` is empty or `text` has `size_max`
  // bytes. False if the file is damaged.
  bool unpack(std::string_view& packed, std::string& text, std::size_t size_max);
  // If this is true at the end of the file, the file is incomplete.
  bool is_inside_member() const { return is_inside_member_; }

 private:
  std::unique_ptr<z_stream_s> stream_;
  bool is_inside_member_ = false;
};

// The content of all members, if it has at most `limit` bytes. Errors are reasons.
tl::expected<std::string, std::string> gunzip(std::string_view bytes, std::size_t limit);

}  // namespace orrery
