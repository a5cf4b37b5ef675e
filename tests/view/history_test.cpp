#include "view/requests/history.h"

#include <algorithm>
#include <numeric>
#include <random>

#include <catch2/catch.hpp>

#include "parts/kit/client_records.h"

namespace orrery::requests {
namespace {

using client_history::kAdd;
using client_history::kGet;
using client_history::kPut;

// Operations that overlap at random and are linearizable, and then a read of some value that was or was not written.
std::vector<Access> random_history(std::mt19937& draw, bool has_adds) {
  constexpr std::uint64_t kLength = 6;
  std::vector<Access> history(kLength);
  std::vector<std::int64_t> values{0};
  std::int64_t held = 0;
  for (std::uint64_t i = 0; i < kLength; ++i) {
    const bool is_last = i + 1 == kLength;
    const Name name = is_last || draw() % 2 == 0 ? kGet : has_adds && draw() % 2 == 0 ? kAdd : kPut;
    auto& [invoked, ended] = history[i];
    invoked.name = name.id();
    invoked.c = name == kAdd ? 1 : static_cast<std::int64_t>(100 * (i + 1));
    invoked.id = RecordId{1000 + 101 * i - 20 * (draw() % 6)};
    ended.id = RecordId{1010 + 101 * i + (is_last ? 1000 : 20 * (draw() % 8))};
    ended.kind = is_last || draw() % 4 > 0 ? RecordKind::ok : draw() % 3 > 0 ? RecordKind::info : RecordKind::failed;
    if (name != kGet) {
      values.push_back(name == kAdd ? held + 1 : invoked.c);
      if (history[i].is_ok() || (!history[i].has_failed() && draw() % 3 > 0)) held = values.back();
    }
    ended.c = is_last ? values[draw() % values.size()] : held;
  }
  return history;
}

// Tries every permutation. A write of unknown outcome that never took effect can come last.
bool is_linearizable_by_force(History history, Part order) {
  std::erase_if(order, [&](std::size_t i) { return history[i].has_failed(); });
  do {
    std::int64_t held = 0;
    RecordId latest{};
    const auto fits = [&](std::size_t i) {
      const auto& [invoked, ended] = history[i];
      latest = std::max(latest, invoked.id);
      if (invoked.name != kGet.id()) held = invoked.c + (invoked.name == kAdd.id() ? held : 0);
      return ended.kind != RecordKind::ok || (latest < ended.id && (invoked.name == kPut.id() || ended.c == held));
    };
    if (std::ranges::all_of(order, fits)) return true;
  } while (std::next_permutation(order.begin(), order.end()));
  return false;
}

// Of all subsets that include the put of each value that they read. 0 if all are linearizable.
std::size_t smallest_size_by_force(History history) {
  std::size_t smallest = 0;
  for (unsigned subset = 1; subset < 1U << history.size(); ++subset) {
    Part part, omitted;
    for (std::size_t i = 0; i < history.size(); ++i) ((subset >> i & 1) != 0 ? part : omitted).push_back(i);
    const auto reads_from = [&](std::size_t read, std::size_t put) {
      return history[read].is_read() && !history[put].is_read() && history[read].ended.c == history[put].invoked.c;
    };
    if (std::ranges::find_first_of(part, omitted, reads_from) != part.end()) continue;
    if ((smallest == 0 || part.size() < smallest) && !is_linearizable_by_force(history, part)) smallest = part.size();
  }
  return smallest;
}

TEST_CASE("the smallest history that is not linearizable agrees with brute force") {
  std::mt19937 draw(1);
  std::map<std::size_t, int> sizes;
  for (int round = 0; round < 1500; ++round) {
    INFO(round);
    const bool has_adds = round % 2 == 1;
    const std::vector<Access> history = random_history(draw, has_adds);
    Part whole(history.size());
    std::iota(whole.begin(), whole.end(), 0);
    const Part found = smallest_anomaly(history, whole.back());
    ++sizes[found.size()];
    if (!found.empty()) {
      CHECK_FALSE(is_linearizable_by_force(history, whole));
      CHECK_FALSE(is_linearizable_by_force(history, found));
    }
    if (!has_adds) CHECK(found.size() == smallest_size_by_force(history));
  }
  for (const std::size_t size : {0U, 2U, 3U, 4U}) CHECK(sizes[size] > 5);
}

}  // namespace
}  // namespace orrery::requests
