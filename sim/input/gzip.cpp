#include "input/gzip.h"

#define ZLIB_CONST
#include <zlib.h>

#include <fmt/format.h>

#include "text/decimal.h"

namespace orrery {

tl::expected<std::string, std::string> gunzip(std::string_view bytes, std::size_t limit) {
  constexpr int kGzipWindow = 16 + MAX_WBITS;
  z_stream stream{};
  stream.next_in = reinterpret_cast<const Bytef*>(bytes.data());
  stream.avail_in = static_cast<uInt>(bytes.size());
  std::string text, block(std::size_t{1} << 16, '\0');
  int status = inflateInit2(&stream, kGzipWindow);
  while (status == Z_OK && text.size() <= limit) {
    stream.next_out = reinterpret_cast<Bytef*>(block.data());
    stream.avail_out = static_cast<uInt>(block.size());
    status = inflate(&stream, Z_NO_FLUSH);
    text.append(block, 0, block.size() - stream.avail_out);
    if (status == Z_STREAM_END && stream.avail_in > 0) status = inflateReset(&stream);
  }
  inflateEnd(&stream);
  if (text.size() > limit) return because(fmt::format("the unpacked file is larger than {} MiB", limit >> 20));
  if (status != Z_STREAM_END) return because("this gzip file is damaged or incomplete");
  return text;
}

}  // namespace orrery
