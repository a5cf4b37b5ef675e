#include "parts/clients/keys.h"

#include <algorithm>
#include <cmath>

#include "base/core/check.h"

namespace orrery {

namespace {

constexpr Parameter kItems{"items", ParameterType::integer, "", "1..1000000000000", "Number of distinct keys"};
constexpr Parameter kFirstKey{
    "first", ParameterType::integer, "1", "1..1000000000000",
    "Lowest key. All keys are shifted to start here, so that groups can use different ranges"};

}  // namespace

const Forms key_forms{
    "keys",
    "Distribution of the keys that operations access; keys are numbered from 1",
    "zipf items=1000 exponent=0.99",
    {
        {"uniform", "Every key is equally likely", {kItems, kFirstKey}},
        {"zipf",
         "Zipf distribution: key k has a probability proportional to k^-exponent, so key 1 is the most popular",
         {kItems,
          {"exponent", ParameterType::number, "", "0..20",
           "How strongly operations favour the most popular keys: 0 makes all keys equally likely, and the YCSB "
           "database benchmark uses 0.99"},
          kFirstKey}},
        {"hot-spot",
         "A small set of hot keys (the lowest-numbered) receives a fixed percentage of the operations",
         {kItems,
          {"hot", ParameterType::percent, "", "",
           "Percentage of the keys that are hot (heavily used); at least one key is hot"},
          {"load", ParameterType::percent, "", "",
           "Percentage of the operations that access the hot (heavily used) keys"},
          kFirstKey}},
        {"increasing",
         "Monotonically increasing keys, like timestamps or auto-increment ids; clients never share a key",
         {{"uses", ParameterType::integer, "1", "1..1000000", "Number of consecutive operations that use each key"},
          kFirstKey}},
    }};

Keys::Keys(const FormValue& keys, std::int64_t position, std::int64_t clients)
    : of_(Increasing{position, clients}), offset_(keys.arguments->integer("first") - 1) {
  ORRERY_CHECK(position >= 0 && position < clients, "a client among its clients");
  const ParameterValues& given = *keys.arguments;
  if (keys.name == "uniform") {
    of_ = Uniform{given.integer("items")};
  } else if (keys.name == "zipf") {
    of_ = Zipf(given.integer("items"), given.number("exponent"));
  } else if (keys.name == "hot-spot") {
    const std::int64_t items = given.integer("items");
    const auto hot = static_cast<std::int64_t>(std::llround(static_cast<double>(items) * given.number("hot")));
    of_ = HotSpot{items, std::clamp<std::int64_t>(hot, 1, items), given.number("load")};
  } else {
    ORRERY_CHECK(keys.name == "increasing", "keys of the table");
    of_ = Increasing{position, clients, given.integer("uses")};
  }
}

// Unsigned, because increasing keys may wrap.
std::int64_t Keys::next(RandomStream& random, std::int64_t serial) const {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(next_from_one(random, serial)) +
                                   static_cast<std::uint64_t>(offset_));
}

std::int64_t Keys::next_from_one(RandomStream& random, std::int64_t serial) const {
  if (const auto* uniform = std::get_if<Uniform>(&of_)) return random.between(1, uniform->items);
  if (const auto* zipf = std::get_if<Zipf>(&of_)) return zipf->sample(random);
  if (const auto* spot = std::get_if<HotSpot>(&of_)) {
    const bool is_hot = random.chance(spot->load) || spot->hot == spot->items;
    return is_hot ? random.between(1, spot->hot) : random.between(spot->hot + 1, spot->items);
  }
  const auto& increasing = std::get<Increasing>(of_);
  // Unsigned: after a restart late in a run of days it may not fit, and wraps.
  const auto earlier =
      static_cast<std::uint64_t>((serial - 1) / increasing.uses) * static_cast<std::uint64_t>(increasing.clients);
  return static_cast<std::int64_t>(earlier + static_cast<std::uint64_t>(increasing.position) + 1);
}

}  // namespace orrery
