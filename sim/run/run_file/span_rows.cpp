// A packed block has the columns of each span in turn, each as its signed difference from that of the span before.
#include "run/run_file/span_rows.h"

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "run/run_file/damage.h"
#include "run/run_file/packed_numbers.h"

namespace orrery::run_file {

namespace {

// The columns of the table `spans`, in order.
constexpr std::size_t kSpanColumns = 21;
using SpanCells = std::array<std::int64_t, kSpanColumns>;

constexpr std::int64_t kAbsent = -1;  // a node or a time
// The value of each column that is stored as NULL.
constexpr std::int64_t kNotNull = std::numeric_limits<std::int64_t>::min();
constexpr SpanCells kNullCells{kNotNull, 0,       0,        0,        kNotNull, kNotNull, kAbsent,
                               0,        0,       kNotNull, kNotNull, kNotNull, 0,        0,
                               kNotNull, kAbsent, kAbsent,  kNotNull, kNotNull, kNotNull, 0};

SpanCells cells_of_span(const Span& span) {
  const auto cell = [](auto value) { return static_cast<std::int64_t>(value); };
  const auto time = [](Instant at) { return at == Instant::max() ? kAbsent : at.nanoseconds(); };
  return {cell(span.id),
          cell(span.parent),
          cell(span.call),
          span.request,
          cell(span.role),
          index(span.node),
          span.peer == kNoNode ? kAbsent : index(span.peer),
          cell(span.name),
          cell(span.topic),
          span.attempt,
          cell(span.form),
          cell(span.need),
          cell(span.began_by),
          cell(span.ended_by),
          time(span.began),
          time(span.started),
          time(span.worked),
          time(span.ended),
          span.queued,
          cell(span.end),
          cell(span.reason)};
}

Span span_from_cells(const SpanCells& cells, const RunInfo& info) {
  constexpr std::int64_t kAny = std::numeric_limits<std::int64_t>::max();
  constexpr std::int64_t kAnyCount = std::numeric_limits<std::int32_t>::max();
  auto cell = cells.begin();
  const auto next = [&](std::int64_t least, std::int64_t most, std::string_view what) {
    if (*cell < least || *cell > most) [[unlikely]]
      throw_outside(*cell, least, most, fmt::format("the {} of span {}", what, cells[0]));
    return *cell++;
  };
  const auto choice = [&](std::span<const std::string_view> texts, std::string_view what) {
    return next(0, std::ssize(texts) - 1, what);
  };
  const auto name = [&](std::string_view what) {
    return static_cast<NameId>(next(0, std::numeric_limits<std::uint32_t>::max(), what));
  };
  const auto node = [&](std::int64_t least, std::string_view what) {
    const std::int64_t number = next(least, std::ssize(info.nodes) - 1, what);
    return number == kAbsent ? kNoNode : static_cast<NodeId>(number);
  };
  const auto time = [&](std::int64_t least, std::string_view what) {
    const std::int64_t at = next(least, info.end.nanoseconds(), what);
    return at == kAbsent ? Instant::max() : Instant::nanoseconds(at);
  };
  Span span;
  span.id = static_cast<SpanId>(next(1, kAny, "id"));
  span.parent = static_cast<SpanId>(next(0, cells[0] - 1, "parent"));
  span.call = static_cast<SpanId>(next(0, cells[0], "call"));
  span.request = next(-kAny, kAny, "request");
  span.role = static_cast<Span::Role>(choice(span_role_texts(), "role"));
  span.node = node(0, "node");
  span.peer = node(span.role == Span::Role::attempt || span.role == Span::Role::serving ? 0 : kAbsent, "peer");
  span.name = name("name");
  span.topic = name("topic");
  span.attempt = static_cast<std::int32_t>(next(0, kAnyCount, "attempt"));
  span.form = static_cast<Span::Form>(choice(span_form_texts(), "form"));
  span.need = static_cast<Span::Need>(choice(span_need_texts(), "need"));
  span.began_by = static_cast<RecordId>(next(0, kAny, "first event"));
  span.ended_by = static_cast<RecordId>(next(0, kAny, "last event"));
  span.began = time(0, "beginning");
  span.started = time(kAbsent, "start of work");
  span.worked = time(kAbsent, "end of work");
  span.ended = time(span.began.nanoseconds(), "end");
  span.queued = static_cast<std::int32_t>(next(0, kAnyCount, "queue length"));
  span.end = static_cast<Span::End>(choice(span_end_texts(), "outcome"));
  span.reason = name("reason");
  return span;
}

SpanReader::Extent extent_of_spans(std::span<const Span> spans) {
  SpanReader::Extent extent{std::ssize(spans)};
  for (const Span& span : spans) {
    extent.began = std::min(extent.began, span.began);
    extent.ended = std::max(extent.ended, span.ended);
    if (span.request <= 0) continue;
    extent.first_request = extent.last_request == 0 ? span.request : std::min(extent.first_request, span.request);
    extent.last_request = std::max(extent.last_request, span.request);
  }
  return extent;
}

// The sums and differences are unsigned, so that damage cannot overflow them.
std::int64_t wrapping_sum(std::int64_t one, std::int64_t other) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(one) + static_cast<std::uint64_t>(other));
}

std::string packed_spans(std::span<const Span> spans) {
  std::string bytes;
  SpanCells before{};
  for (const Span& span : spans) {
    const SpanCells cells = cells_of_span(span);
    std::array<char, kSpanColumns * kLongestNumber> row;  // NOLINT(cppcoreguidelines-pro-type-member-init)
    char* end = row.data();
    for (std::size_t i = 0; i < kSpanColumns; ++i) end = write_number(end, zigzag(cells[i] - before[i]));
    bytes.append(row.data(), end);
    before = cells;
  }
  return bytes;
}

}  // namespace

SpanWriter::SpanWriter(Database& database, EventForm form)
    : insert_block_(database, "INSERT INTO span_blocks VALUES (NULL, ?, ?, ?, ?, ?, CAST(? AS BLOB))") {
  if (form == EventForm::rows) rows_.emplace(database, "spans", kSpanColumns);
}

void SpanWriter::write(std::span<const Span> block) {
  if (block.empty()) return;
  const SpanReader::Extent extent = extent_of_spans(block);
  insert_block_.bind(1, extent.count).bind(2, extent.began.nanoseconds()).bind(3, extent.ended.nanoseconds());
  insert_block_.bind(4, extent.first_request).bind(5, extent.last_request);
  if (!rows_) {
    const std::string bytes = packed_spans(block);
    return insert_block_.bind(6, std::string_view(bytes)).run();
  }
  for (const Span& span : block) {
    const SpanCells cells = cells_of_span(span);
    for (std::size_t i = 0; i < kSpanColumns; ++i) rows_->add_unless(kNullCells[i], cells[i]);
  }
  rows_->flush();
  insert_block_.bind_null(6).run();
}

void SpanReader::refresh(Instant reached) {
  constexpr std::int64_t kCountMax = std::int64_t{1} << 32;
  reached_ = reached;
  auto rows = statements_.lend(
      "SELECT id, count, began, ended, first_request, last_request FROM span_blocks WHERE id > ? ORDER BY id");
  rows->bind(1, static_cast<std::int64_t>(blocks_.size()));
  while (rows->step()) {
    if (rows->number(0) != std::ssize(blocks_) + 1)
      throw SqliteError::damage(fmt::format("block {} of its spans is missing", blocks_.size() + 1));
    blocks_.push_back({{integer_within(*rows, 1, 1, kCountMax, "the number of spans in a block"),
                        Instant::nanoseconds(rows->number(2)), Instant::nanoseconds(rows->number(3)), rows->number(4),
                        rows->number(5)},
                       blocks_.empty() ? 1 : blocks_.back().first_row + blocks_.back().extent.count});
  }
}

void SpanReader::adopt(std::vector<Span> spans, Instant reached) {
  constexpr std::size_t kBlockSize = 256;
  reached_ = reached;
  blocks_.clear();
  std::ranges::stable_sort(spans, {}, &Span::ended);
  for (std::size_t first = 0; first < spans.size(); first += kBlockSize) {
    const auto part = std::span(spans).subspan(first, std::min(kBlockSize, spans.size() - first));
    blocks_.push_back({extent_of_spans(part), 0, {part.begin(), part.end()}});
  }
}

void SpanReader::load(Block& block) {
  constexpr std::int64_t kLoadedMax = 500'000;
  if (loaded_ > kLoadedMax) {
    for (Block& other : blocks_) other.spans = std::vector<Span>();
    loaded_ = 0;
  }
  const auto place = static_cast<std::size_t>(&block - blocks_.data());
  std::vector<Span> spans;
  SpanCells cells{};
  auto stored = statements_.lend("SELECT spans FROM span_blocks WHERE id = ?");
  if (stored->bind(1, static_cast<std::int64_t>(place + 1)).step() && !stored->is_null(0)) {
    for (NumberReader numbers{stored->text(0), place}; !numbers.rest.empty();) {
      for (std::int64_t& cell : cells) cell = wrapping_sum(cell, numbers.next_signed());
      spans.push_back(span_from_cells(cells, info_));
    }
  } else {
    auto rows = statements_.lend("SELECT * FROM spans WHERE rowid >= ? ORDER BY rowid LIMIT ?");
    for (rows->bind(1, block.first_row).bind(2, block.extent.count); rows->step();) {
      for (int i = 0; std::cmp_less(i, kSpanColumns); ++i)
        cells[static_cast<std::size_t>(i)] =
            rows->is_null(i) ? kNullCells[static_cast<std::size_t>(i)] : rows->number(i);
      spans.push_back(span_from_cells(cells, info_));
    }
  }
  if (std::ssize(spans) != block.extent.count)
    throw SqliteError::damage(fmt::format("block {} of its spans is incomplete", place + 1));
  block.spans = std::move(spans);
  loaded_ += block.extent.count;
}

void SpanReader::visit_block(Block& block, const std::function<void(const Span&)>& visit) {
  if (block.spans.empty()) load(block);
  for (const Span& span : block.spans) {
    if (span.ended <= reached_) {
      visit(span);
    } else if (span.began <= reached_) {
      Span cut = span;
      for (Instant* time : {&cut.started, &cut.worked})
        if (*time > reached_) *time = Instant::max();
      cut.ended = reached_;
      cut.ended_by = cut.began_by;
      cut.end = Span::End::unfinished;
      cut.reason = kNoName;
      visit(cut);
    }
  }
}

void SpanReader::for_each(Instant from, Instant to, const std::function<void(const Span&)>& visit) {
  for (Block& block : blocks_)
    if (block.extent.began <= to && from <= block.extent.ended)
      visit_block(block, [&](const Span& span) {
        if (span.began <= to && from <= span.ended) visit(span);
      });
}

std::vector<Span> SpanReader::of_request(std::int64_t request) {
  std::vector<Span> found;
  for (Block& block : blocks_)
    if (block.extent.first_request <= request && request <= block.extent.last_request)
      visit_block(block, [&](const Span& span) {
        if (span.request == request) found.push_back(span);
      });
  std::ranges::sort(found, {}, &Span::id);
  return found;
}

}  // namespace orrery::run_file
