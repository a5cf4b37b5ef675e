// A rate is only meaningful for a time in which the recording ran. So each file is split at its pauses, and the pieces
// are joined where they overlap or continue each other.
#include <algorithm>
#include <tuple>

#include "bridges/trace_import/cleaning/calls.h"

namespace orrery::trace_import::cleaning {

namespace {

// Fewer traces give no rate. Such files are pooled, since some tools write one file for each trace.
constexpr std::size_t kTracesForRate = 20;
// A pause lasts a minute, and many times as long as nine in ten of the gaps between traces.
constexpr std::int64_t kPauseMin = 60'000'000'000, kPauseFactor = 30;
// Random arrivals leave a gap of ten mean gaps once in 22,000. After a gap of a second, the rates must also be similar.
constexpr std::int64_t kSeamGaps = 10, kSeamlessGap = 1'000'000'000, kRateRatioMax = 2;

struct Piece {
  Interval time;
  std::vector<Index> ranks;  // positions in the list of roots

  std::int64_t mean_gap() const { return time.length() / std::max<std::int64_t>(1, std::ssize(ranks) - 1); }
};

void split_at_pauses(const std::vector<Index>& ranks, const std::vector<std::int64_t>& starts,
                     std::vector<Piece>& pieces) {
  std::vector<std::int64_t> gaps;
  for (std::size_t i = 1; i < ranks.size(); ++i) gaps.push_back(starts[ranks[i]] - starts[ranks[i - 1]]);
  const std::int64_t usual = value_at_percent(gaps, 90);
  for (std::size_t i = 0; i < ranks.size(); ++i) {
    const std::int64_t start = starts[ranks[i]];
    if (i == 0 || (gaps[i - 1] > kPauseMin && gaps[i - 1] / kPauseFactor > usual))
      pieces.push_back({{start, start}, {}});
    pieces.back().time.end = start;
    pieces.back().ranks.push_back(ranks[i]);
  }
}

bool continues(const Piece& earlier, const Piece& later) {
  const std::int64_t gap = later.time.start - earlier.time.end;
  if (gap <= kSeamlessGap) return true;
  const bool is_earlier_larger = earlier.ranks.size() >= later.ranks.size();
  const Piece &larger = is_earlier_larger ? earlier : later, &smaller = is_earlier_larger ? later : earlier;
  const std::int64_t one = larger.mean_gap(), other = smaller.ranks.size() < kTracesForRate ? one : smaller.mean_gap();
  return gap / kSeamGaps <= std::min(one, other) && std::max(one, other) / kRateRatioMax <= std::min(one, other);
}

std::vector<Piece> join_pieces(std::vector<Piece> pieces) {
  std::vector<Index> order = all_indices(pieces.size());
  sort_indices(order, [&](Index a, Index b) { return pieces[a].time.start < pieces[b].time.start; });
  std::vector<Piece> joined;
  for (const Index i : order) {
    if (joined.empty() || !continues(joined.back(), pieces[i])) joined.push_back({pieces[i].time, {}});
    joined.back().time.end = std::max(joined.back().time.end, pieces[i].time.end);
    joined.back().ranks.insert(joined.back().ranks.end(), pieces[i].ranks.begin(), pieces[i].ranks.end());
  }
  return joined;
}

}  // namespace

std::vector<CallPeriod> find_periods(const Calls& calls, const std::vector<Index>& roots) {
  Counts traces;
  std::vector<std::int64_t> starts;
  Index first_file = kNone;
  for (const Index root : roots) {
    traces.add(calls[root].file);
    starts.push_back(calls[root].at_caller.start);
    first_file = std::min(first_file, calls[root].file);
  }
  const auto source_of = [&](Index file) { return traces[file] < kTracesForRate ? kNone : file; };
  Groups sources;
  for (Index rank = 0; rank < roots.size(); ++rank) sources.add(source_of(calls[roots[rank]].file), rank);
  std::vector<Piece> pieces;
  for (const std::vector<Index>& ranks : sources.all()) split_at_pauses(ranks, starts, pieces);

  std::vector<CallPeriod> periods;
  std::vector<std::int64_t> from_first_file;
  for (Piece& piece : join_pieces(std::move(pieces))) {
    sort_indices(piece.ranks, std::less());
    CallPeriod& period = periods.emplace_back();
    from_first_file.push_back(0);
    Counts listed;
    for (const Index rank : piece.ranks) {
      const Index file = calls[roots[rank]].file;
      period.roots.push_back(roots[rank]);
      if (listed.add(file) == 1) period.files.push_back(file);
      if (source_of(file) == source_of(first_file)) ++from_first_file.back();
    }
    // Among pooled files, the first one still decides if its period gives a rate.
    if (source_of(first_file) == kNone && listed[first_file] > 0 && period.roots.size() >= kTracesForRate)
      from_first_file.back() += std::ssize(roots);
    sort_indices(period.files, std::less());
  }
  const auto main = periods.begin() + (std::ranges::max_element(from_first_file) - from_first_file.begin());
  std::rotate(periods.begin(), main, main + 1);
  return periods;
}

}  // namespace orrery::trace_import::cleaning
