#include "bridges/trace_import/reading/read_traces.h"

#include <filesystem>

#include <fmt/format.h>

#include "base/text/decimal.h"
#include "base/text/safe_text.h"
#include "bridges/trace_import/reading/span_collector.h"

namespace orrery::trace_import {

namespace {

constexpr std::int64_t kProgressBytes = 1 << 20;
// The parser holds a whole string in memory, and a small gzip file can unpack to a huge one.
constexpr std::int64_t kBytesBetweenSpansMax = 64 << 20;
// From this share of the limit on, the number of spans is extrapolated. The margin allows for uneven files.
constexpr double kEstimateShare = 0.02, kEstimateMargin = 1.2;

constexpr std::string_view kExpectedFormats = "Expected OTLP as JSON or JSON Lines, Jaeger's JSON or Zipkin's JSON";

// Advice for a file that is not text. Empty for any other.
std::string binary_advice(std::string_view start) {
  struct Packing {
    std::size_t offset;
    std::string_view magic, name, command;
  };
  constexpr std::string_view kZstd = "\x28\xB5\x2F\xFD";
  constexpr Packing kPackings[] = {{0, kZstd, "zstd", "zstd -d"},           {0, "PK\x03\x04", "zip", "unzip"},
                                   {0, "BZh", "bzip2", "bunzip2"},          {0, "\3757zXZ", "xz", "unxz"},
                                   {0, "\x1F\x8B", "gzip twice", "gunzip"}, {256, {"\0ustar", 6}, "tar", "tar -xf"}};
  for (const auto& [offset, magic, name, command] : kPackings)
    if (start.size() > offset && start.substr(offset).starts_with(magic))
      return fmt::format("this file is packed with {}. Unpack it with `{}` first", name, command);
  if (std::ranges::none_of(start.substr(0, 32),
                           [](unsigned char c) { return c < ' ' && c != '\t' && c != '\n' && c != '\r'; }))
    return {};
  return "this file is binary, perhaps protobuf. To get JSON, send the traces through an OpenTelemetry Collector whose "
         "file exporter has `format: json` and no `compression`";
}

std::int64_t stored_size(const TraceFile& file) {
  if (file.content) return static_cast<std::int64_t>(file.content->size());
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(file.name, error);
  return error ? 0 : static_cast<std::int64_t>(size);
}

class FilesReader {
 public:
  FilesReader(const std::vector<TraceFile>& files, const ReadOptions& options) : options_(options) {
    for (const TraceFile& file : files) {
      progress_.bytes_total += stored_size(file);
      are_files_alike_ = are_files_alike_ && file.name.ends_with(".gz") == files.front().name.ends_with(".gz");
    }
  }

  // Returns what follows the file's name in the error, or nothing.
  std::string read(const TraceFile& file) {
    collected_.set.files.push_back(file.name);
    before_file_ = progress_;
    file_size_ = stored_size(file);
    text_at_span_ = text_at_block_ = 0;
    TextStream stream(file, [&] { on_block(stream); });
    if (std::string advice = binary_advice(stream.ahead()); !advice.empty() && !skip_hole(stream))
      stream.fail(std::move(advice));
    const std::string error = read_values(stream);
    return stream.failure().empty() ? error : ": " + stream.failure();
  }

  tl::expected<SpanSet, std::string> finish() {
    SpanSet& set = collected_.set;
    if (set.spans.empty()) return because(single_line(why_no_spans()));
    set.texts = collected_.texts.release();
    set.spans_left_out = collected_.tallies.spans_left_out();
    collected_.tallies.append_to(set.tallies);
    // The invalid spans are the last of the reader's tallies.
    if (!collected_.first_invalid.empty())
      set.tallies.back().text += " (" + single_line(collected_.first_invalid) + ")";
    return std::move(set);
  }

 private:
  // A log that is rotated by truncation begins with zeros. True if JSON follows them.
  bool skip_hole(TextStream& stream) {
    for (; !stream.at_end() && stream.peek() == '\0'; stream.advance()) text_at_span_ = stream.text_bytes_read();
    return stream.skip_blanks() && (stream.peek() == '{' || stream.peek() == '[') &&
           binary_advice(stream.ahead()).empty();
  }

  std::string read_values(TextStream& stream) {
    SpanCollector collector(collected_, stream);
    std::int64_t other_values = 0;
    bool is_cut = false;
    while (stream.skip_blanks()) {
      if (stream.peek() != '{' && stream.peek() != '[') {
        stream.advance();
        return fmt::format(":{}: this is not a JSON object or list. {}", stream.location(), kExpectedFormats);
      }
      const std::int64_t seen = collected_.seen;
      const JsonOutcome outcome = read_json_value(stream, collector);
      if (outcome.kind == JsonOutcome::Kind::invalid) return fmt::format(":{}: {}", outcome.location, outcome.reason);
      is_cut = outcome.kind == JsonOutcome::Kind::cut;
      collector.finish_group(is_cut);
      if (!is_cut && collected_.seen == seen) ++other_values;
      text_at_span_ = stream.text_bytes_read();
    }
    if (is_cut || stream.is_cut_gzip()) {
      collected_.tallies.add(Mess::cut_files);
      last_cut_ = collected_.set.files.back() + ":" + stream.location();
    } else if (collected_.seen == before_file_.spans) {
      if (collector.has_foreign_object()) return fmt::format(":1:1: this JSON holds no spans. {}", kExpectedFormats);
      collected_.tallies.add(Mess::empty_files);
      return {};
    }
    collected_.tallies.add(Mess::other_values, other_values);
    return {};
  }

  void on_block(TextStream& stream) {
    const std::int64_t text = stream.text_bytes_read();
    if (collected_.seen > progress_.spans) text_at_span_ = text;
    if (text - text_at_span_ > kBytesBetweenSpansMax)
      stream.fail(fmt::format("{} MiB of this file hold no span. {}", kBytesBetweenSpansMax >> 20, kExpectedFormats));
    progress_.spans = collected_.seen;
    progress_.bytes = before_file_.bytes + std::min(file_size_, stream.stored_bytes_read());
    check_span_limit(stream);
    unreported_ += text - std::exchange(text_at_block_, text);
    if (unreported_ < kProgressBytes) return;
    unreported_ = 0;
    if (options_.on_progress && !options_.on_progress(progress_)) stream.fail("the import was cancelled");
  }

  void check_span_limit(TextStream& stream) const {
    // A packed file says nothing about the density of a plain one, so with both kinds only this file is extrapolated.
    const ReadProgress from = are_files_alike_ ? ReadProgress() : before_file_;
    const auto total = static_cast<double>(are_files_alike_ ? progress_.bytes_total : file_size_);
    const auto spans = static_cast<double>(progress_.spans - from.spans),
               bytes = static_cast<double>(progress_.bytes - from.bytes);
    const auto limit = static_cast<double>(options_.spans_max);
    const double estimate =
        bytes > 0 && spans >= limit * kEstimateShare ? static_cast<double>(from.spans) + spans * total / bytes : 0;
    const bool is_far_over = estimate > limit * kEstimateMargin;
    if (!is_far_over && progress_.spans <= options_.spans_max) return;
    stream.fail(fmt::format("the limit is {} spans, and the traces have {}. Import fewer files or a shorter period",
                            options_.spans_max,
                            is_far_over ? fmt::format("about {:.1f} times as many", estimate / limit) : "more"));
  }

  std::string why_no_spans() const {
    const std::vector<std::string>& files = collected_.set.files;
    if (!collected_.first_invalid.empty()) return collected_.first_invalid + ", and no other span is valid";
    if (!last_cut_.empty()) return last_cut_ + ": the file is cut off before the end of its first trace";
    if (files.size() == 1) return fmt::format("{}: this file holds no spans. {}", files.front(), kExpectedFormats);
    return fmt::format("none of the {} files holds a span. {}", files.size(), kExpectedFormats);
  }

  const ReadOptions& options_;
  CollectedSpans collected_;
  ReadProgress progress_, before_file_;
  std::int64_t file_size_ = 0;
  std::int64_t text_at_span_ = 0, text_at_block_ = 0;  // positions in the text of the current file
  std::int64_t unreported_ = 0;                        // bytes of text since the last report of progress
  bool are_files_alike_ = true;
  std::string last_cut_;  // its location
};

}  // namespace

tl::expected<SpanSet, std::string> read_traces(const std::vector<TraceFile>& files, const ReadOptions& options) {
  FilesReader reader(files, options);
  for (const TraceFile& file : files)
    if (const std::string error = reader.read(file); !error.empty()) return because(single_line(file.name + error));
  return reader.finish();
}

}  // namespace orrery::trace_import
