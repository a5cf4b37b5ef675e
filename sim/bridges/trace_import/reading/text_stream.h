// The text of a trace file, block by block. It unpacks gzip, and converts UTF-16, which PowerShell writes.
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/input/gzip.h"
#include "bridges/trace_import/reading/read_traces.h"

namespace orrery::trace_import {

class TextStream {
 public:
  // `on_block` is called before each block after the first. It may call fail().
  TextStream(const TraceFile& file, std::function<void()> on_block);
  TextStream(const TextStream&) = delete;
  TextStream& operator=(const TextStream&) = delete;
  ~TextStream();

  bool at_end() { return next_ == end_ && !refill(); }
  // These two require !at_end().
  char peek() const { return *next_; }
  void advance() { ++next_; }
  // The unread part of the current block.
  std::string_view ahead() const { return {next_, end_}; }
  // Stays within the current block.
  void skip_spaces() {
    next_ = std::find_if(next_, end_, [](char c) { return c != ' '; });
  }
  // Skips white space, byte order marks, and the zeros that a crash can leave. False at the end.
  bool skip_blanks();
  // Call it after a syntax error. True if the cause is only that the text stops there. It may consume blanks.
  bool stops_here();

  // Ends the text. The first reason stays.
  void fail(std::string reason);
  const std::string& failure() const { return failure_; }
  bool is_cut_gzip() const { return has_ended_ && gzip_ && gzip_->is_inside_member(); }
  std::int64_t stored_bytes_read() const { return stored_read_ - static_cast<std::int64_t>(stored_.size()); }
  std::int64_t text_bytes_read() const { return block_offset_ + (next_ - block_.data()); }
  // "LINE:COLUMN" of the last byte that was read.
  std::string location() const;

 private:
  struct Line {
    std::int64_t number = 1, offset = 0;
  };

  bool refill();
  void load_block();
  bool load_stored();
  void convert_utf16();
  Line line_after(std::string_view start_of_block) const;

  std::function<void()> on_block_;
  std::FILE* file_ = nullptr;
  std::string_view content_;  // the unread part of a file in memory
  std::string file_buffer_;
  std::string_view stored_;  // read from the file, but not yet decoded
  std::int64_t stored_read_ = 0;
  std::optional<GzipDecoder> gzip_;
  std::string utf16_mark_, utf16_rest_;
  std::string block_;
  const char *next_ = nullptr, *end_ = nullptr;
  std::int64_t block_offset_ = 0;
  Line line_;  // in which the block starts
  bool has_ended_ = false;
  std::string failure_;
};

}  // namespace orrery::trace_import
