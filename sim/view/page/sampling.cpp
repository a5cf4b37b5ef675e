#include "view/page/sampling.h"

#include <algorithm>

namespace orrery::page {

namespace {

// A pause is longer than this fraction of the run. With the narrated instants, it bounds the samples over the budget.
constexpr std::int64_t kPauses = 50;
constexpr std::size_t kMostNarrated = 100;
// The part of the budget that early samples may use in advance.
constexpr double kAdvance = 0.4;

}  // namespace

void thin(std::vector<Instant>& instants, const Sampling& sampling, std::size_t most) {
  std::erase_if(instants, [&](Instant time) { return time < sampling.begin || time > sampling.end; });
  std::ranges::sort(instants);
  instants.erase(std::unique(instants.begin(), instants.end()), instants.end());
  if (instants.size() <= most) return;
  const std::int64_t interval = (sampling.end - sampling.begin).nanoseconds() / static_cast<std::int64_t>(most) + 1;
  const auto kept = std::unique(instants.rbegin(), instants.rend(), [&](Instant a, Instant b) {
    return (a - sampling.begin).nanoseconds() / interval == (b - sampling.begin).nanoseconds() / interval;
  });
  instants.erase(instants.begin(), kept.base());
}

void take_samples(Sampling sampling, const std::function<std::size_t(Instant)>& take) {
  std::vector<Instant>&all = sampling.changes, &required = sampling.narrated;
  thin(all, sampling, sampling.most);
  thin(required, sampling, kMostNarrated);
  required.insert(required.begin(), sampling.begin);
  required.push_back(sampling.end);
  all.insert(all.end(), required.begin(), required.end());
  thin(all, sampling, all.size());
  const Duration pause = (sampling.end - sampling.begin) / kPauses;
  std::size_t spent = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const double progress = static_cast<double>(i) / static_cast<double>(all.size());
    const double allowed = static_cast<double>(sampling.bytes) * (kAdvance + (1 - kAdvance) * progress);
    if (static_cast<double>(spent) <= allowed || std::ranges::binary_search(required, all[i]) ||
        (i + 1 < all.size() && all[i + 1] - all[i] > pause))
      spent += take(all[i]);
  }
}

}  // namespace orrery::page
