#include "base/input/gzip.h"

#define ZLIB_CONST
#include <zlib.h>

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/text/decimal.h"

namespace orrery {

GzipDecoder::GzipDecoder() : stream_(std::make_unique<z_stream>()) {
  constexpr int kGzipWindow = 16 + MAX_WBITS;
  const int status = inflateInit2(stream_.get(), kGzipWindow);
  ORRERY_CHECK(status == Z_OK, "zlib starts");
}

GzipDecoder::~GzipDecoder() { inflateEnd(stream_.get()); }

bool GzipDecoder::unpack(std::string_view& packed, std::string& text, std::size_t size_max) {
  constexpr std::size_t kStep = 1 << 16;
  while (!packed.empty() && text.size() < size_max) {
    if (!is_inside_member_ && packed.front() == '\0') {
      packed.remove_prefix(1);  // padding, which gzip also ignores
      continue;
    }
    const std::size_t filled = text.size();
    text.resize(std::min(filled + kStep, size_max));
    stream_->next_in = reinterpret_cast<const Bytef*>(packed.data());
    stream_->avail_in = static_cast<uInt>(packed.size());
    stream_->next_out = reinterpret_cast<Bytef*>(text.data() + filled);
    stream_->avail_out = static_cast<uInt>(text.size() - filled);
    int status = inflate(stream_.get(), Z_NO_FLUSH);
    packed.remove_prefix(packed.size() - stream_->avail_in);
    text.resize(text.size() - stream_->avail_out);
    is_inside_member_ = status != Z_STREAM_END;
    if (status == Z_STREAM_END) status = inflateReset(stream_.get());
    if (status != Z_OK) return false;
  }
  return true;
}

tl::expected<std::string, std::string> gunzip(std::string_view bytes, std::size_t limit) {
  GzipDecoder decoder;
  std::string text;
  const bool is_intact = decoder.unpack(bytes, text, limit + 1);
  if (text.size() > limit) return because(fmt::format("the unpacked file is larger than {} MiB", limit >> 20));
  if (!is_intact || decoder.is_inside_member()) return because("this gzip file is damaged or incomplete");
  return text;
}

}  // namespace orrery
