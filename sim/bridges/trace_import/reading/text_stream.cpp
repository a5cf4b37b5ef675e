#include "bridges/trace_import/reading/text_stream.h"

#include <cerrno>
#include <cstring>
#include <utility>

#include <fmt/format.h>

#include "base/text/text_encoding.h"

namespace orrery::trace_import {

namespace {

constexpr std::size_t kBlockSize = 1 << 16;

std::string system_failure() { return fmt::format("cannot read this file ({})", std::strerror(errno)); }

}  // namespace

TextStream::TextStream(const TraceFile& file, std::function<void()> on_block)
    : on_block_(std::move(on_block)), content_(file.content.value_or("")) {
  if (!file.content) {
    file_ = std::fopen(file.name.c_str(), "rb");
    if (file_ == nullptr) fail(system_failure());
  }
  if (load_stored() && is_gzip(stored_)) gzip_.emplace();
  load_block();
}

TextStream::~TextStream() {
  if (file_ != nullptr) std::fclose(file_);
}

void TextStream::fail(std::string reason) {
  if (failure_.empty()) failure_ = std::move(reason);
  end_ = next_;
}

bool TextStream::skip_blanks() {
  constexpr std::string_view kBlanks = " \t\r\n\xEF\xBB\xBF";
  while (!at_end() && (peek() == '\0' || kBlanks.find(peek()) != std::string_view::npos)) advance();
  return !at_end();
}

bool TextStream::stops_here() {
  if (has_ended_) return true;
  const char last = next_ == block_.data() ? ' ' : next_[-1];
  return (last == '\n' || last == '\r' || last == '\0') && !skip_blanks();
}

TextStream::Line TextStream::line_after(std::string_view start_of_block) const {
  Line line = line_;
  for (auto at = start_of_block.find('\n'); at != std::string_view::npos; at = start_of_block.find('\n', at + 1))
    line = {line.number + 1, block_offset_ + static_cast<std::int64_t>(at) + 1};
  return line;
}

std::string TextStream::location() const {
  const Line line = line_after({block_.data(), next_ == block_.data() ? next_ : next_ - 1});
  return fmt::format("{}:{}", line.number, std::max<std::int64_t>(1, text_bytes_read() - line.offset));
}

bool TextStream::refill() {
  if (has_ended_ || !failure_.empty()) return false;
  on_block_();
  if (!failure_.empty()) return false;
  line_ = line_after(block_);
  block_offset_ += static_cast<std::int64_t>(block_.size());
  load_block();
  return !has_ended_;
}

void TextStream::load_block() {
  block_.clear();
  if (gzip_) {
    GzipDecoder& gzip = *gzip_;
    while (block_.size() < kBlockSize && failure_.empty() && load_stored())
      if (!gzip.unpack(stored_, block_, kBlockSize)) fail("this gzip file is damaged");
  } else if (load_stored()) {
    block_ = std::exchange(stored_, {});
  }
  if (block_offset_ == 0 && (block_.starts_with("\xFF\xFE") || block_.starts_with("\xFE\xFF"))) {
    utf16_mark_ = block_.substr(0, 2);
    block_.erase(0, 2);
  }
  if (!utf16_mark_.empty()) convert_utf16();
  next_ = block_.data();
  end_ = next_ + block_.size();
  has_ended_ = block_.empty();
}

bool TextStream::load_stored() {
  if (!stored_.empty()) return true;
  if (file_ == nullptr) {
    stored_ = content_.substr(0, kBlockSize);
    content_.remove_prefix(stored_.size());
  } else {
    file_buffer_.resize(kBlockSize);
    stored_ = {file_buffer_.data(), std::fread(file_buffer_.data(), 1, kBlockSize, file_)};
    if (std::ferror(file_) != 0) fail(system_failure());
  }
  stored_read_ += static_cast<std::int64_t>(stored_.size());
  return !stored_.empty();
}

void TextStream::convert_utf16() {
  std::string units = utf16_mark_ + utf16_rest_ + block_;
  std::size_t whole = units.size() - units.size() % 2;
  // The first half of a surrogate pair waits for the next block.
  const char high_byte = units[whole - (utf16_mark_[0] == '\xFF' ? 1 : 2)];
  if ((high_byte & 0xFC) == 0xD8) whole -= 2;
  utf16_rest_ = units.substr(whole);
  units.resize(whole);
  block_ = decode_text(std::move(units));
}

}  // namespace orrery::trace_import
