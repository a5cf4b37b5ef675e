#include "study/moves/design_settings.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "base/text/words.h"
#include "parts/kit/node_kind.h"
#include "scenario/language/call_defaults.h"

namespace orrery::moves {

namespace {

// What the application is asked to do, what its code does, and how its machines and its platform behave.
constexpr std::string_view kGivenSettings =
    "arrivals keys mix every key entities items span large keys_per_tag users begins_at start_from filter topic topics "
    "subscription retain_acked plan members initial_members initiators ids short_logs initial_balance start_full "
    "cache.start_full read_modify_write campaign_sync "
    "times operation when calling idempotent_reads effects data data_audit schema partitioned work service_time "
    "request_size disk read_time fetch_time replay.time ack_after feed.delay cold_start error_rate poison_rate "
    "poison_key poison_time projection.poison_rate "
    "hand_over projection.poison_key translation noise like breaker.like status upstream_log config tls authorization "
    "peer_authentication deployment.provision_time deployment.start_time deployment.endpoint_delay "
    "deployment.registration_delay deployment.machine_timeout deployment.sync_period deployment.memory "
    "deployment.resources";
// These can be tuned. Without them, the run would only stop modelling a part of the system.
constexpr std::string_view kNeededSections[] = {"deployment", "election", "certificate", "connection_pool"};

}  // namespace

std::span<const std::string_view> given_settings() {
  static const std::vector<std::string_view> all = words(kGivenSettings);
  return all;
}

bool is_given_setting(std::string_view key) {
  return std::ranges::any_of(given_settings(), [&](std::string_view given) {
    return key.starts_with(given) && (key.size() == given.size() || key[given.size()] == '.');
  });
}

bool changes_design(const SystemGraph& system, std::string_view path, std::string_view value) {
  const std::vector<std::string_view> keys = parts_between(path, ".");
  const auto key_from = [&](std::size_t first) {
    return fmt::to_string(fmt::join(std::span(keys).subspan(std::min(first, keys.size())), "."));
  };
  if (keys[0] == kCallDefaults) return !is_given_setting(key_from(1));
  if (keys[0] != "system" || keys.size() < 2) return false;
  if (keys.size() > 2 && keys[2] == "calls") return !is_given_setting(key_from(4));
  const GroupSpec* group = system.find(keys[1]);
  if (group == nullptr) return true;
  const std::string key = key_from(2);
  const Parameter* setting = group->values.declared().find(key);
  if (is_given_setting(key.starts_with("handles.") ? keys.back() : key)) return false;
  if (value == "none" && (key.empty() || std::ranges::count(kNeededSections, key) > 0)) return false;
  const bool bears_on_harm = setting != nullptr && setting->effects.bears_on != 0;
  // The time of a piece of work is given, and so is the size of the data.
  if (setting != nullptr &&
      (is_distribution(setting->type) || (setting->type == ParameterType::size && !bears_on_harm)))
    return false;
  // A client's own settings make the load, unless they declare a harm that they bear on.
  return !group->kind->has_operations || bears_on_harm;
}

}  // namespace orrery::moves
