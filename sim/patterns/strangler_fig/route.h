// A route of the facade: a part of the application that moves from the old system to a service of its own.
//
//   legacy --> shadow --> canary (a share of the users) --> primary --> retired
//      ^          |              |                             |            |
//      +----------+--------------+-----------------------------+------------+   back, whenever one wants
//
// After the Strangler Fig pattern of the Azure Architecture Center and Fowler's "StranglerFigApplication" (2004). What
// a route's state is stands in a map with epochs, as the owner of a shard does: the newer one holds. Facades may go by
// different epochs for a while; a store that knows a later one refuses what bears an earlier (Fence).
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "parts/protocol/fence.h"
#include "patterns/strangler_fig/splitter.h"

namespace orrery::strangler {

enum class Stage : std::uint8_t {
  legacy,   // the old system answers
  shadow,   // the old system answers; reads go to the new one too, and their answers are compared
  canary,   // the new system answers a share of the users, for good
  primary,  // the new system answers everybody; the old one is kept up to date, to go back to
  retired,  // the new system answers everybody, and the old one hears nothing any more
};
inline constexpr std::string_view kStageTexts[] = {"legacy", "shadow", "canary", "primary", "retired"};
constexpr std::string_view text_of(Stage stage) { return kStageTexts[static_cast<std::size_t>(stage)]; }

// Where a route is to stand. Of a canary the share is of the users; of the other stages it follows from the stage.
struct Step {
  Stage stage = Stage::legacy;
  Share share = 0;

  static constexpr Step at(Stage stage, Share canary = 0) {
    return {stage, stage == Stage::canary ? canary : stage >= Stage::primary ? kAll : 0};
  }
  // As one number, for an order.
  constexpr std::int64_t number() const { return static_cast<std::int64_t>(stage) * (kAll + 1) + share; }
  static constexpr Step from_number(std::int64_t number) {
    return {static_cast<Stage>(number / (kAll + 1)), number % (kAll + 1)};
  }
  // Order in which a plan may name steps: the new system's part only grows.
  friend constexpr auto operator<=>(const Step&, const Step&) = default;
};
// "legacy", "shadow", "25%", "primary"
std::string to_text(const Step& step);
// "shadow, 5%, 25%, primary": steps in order, each further than the one before. The error says what is wrong.
tl::expected<std::vector<Step>, std::string> read_plan(std::string_view text);

struct Route {
  Step step;
  Step next;               // where it is about to go; requests of the users whom that moves wait. Otherwise as `step`
  std::int64_t epoch = 0;  // counts the changes of this route
  // Nobody moves it on but an operator: it was rolled back, or he has said so.
  bool is_held = false;
};

enum class Side : std::uint8_t { old_system, new_system };

// How users are told apart.
struct Audience {
  std::int64_t first = 0;     // users below it ask for the new system by a header: they have it at any share
  std::int64_t together = 1;  // users of a group, such as a company, change sides at once
  // Of the group's id. 0 is among every share, as of nginx's empty key.
  std::uint32_t hash_of(std::int64_t user) const {
    return user < first ? 0 : murmur_hash2(std::to_string(group_of(user)));
  }
  std::int64_t group_of(std::int64_t user) const { return user / together; }
};

// Who answers a user of the route, by the hash of his key.
inline Side side_of(const Step& step, std::uint32_t user_hash) {
  return is_among(user_hash, step.share) ? Side::new_system : Side::old_system;
}

// Whether the user is about to change sides.
inline bool is_moving(const Route& route, std::uint32_t user_hash) {
  return side_of(route.step, user_hash) != side_of(route.next, user_hash);
}

// What one party believes of all routes.
class RouteMap {
 public:
  explicit RouteMap(std::size_t routes = 0) : routes_(routes) {}
  std::size_t size() const { return routes_.size(); }
  const Route& operator[](std::size_t route) const { return routes_[route]; }
  // False where it knows this or a newer state already.
  bool adopt(std::size_t route, const Route& state) {
    if (state.epoch <= routes_[route].epoch) return false;
    routes_[route] = state;
    return true;
  }

 private:
  std::vector<Route> routes_;
};

}  // namespace orrery::strangler
