// The preset of Cloud Pub/Sub. The sources are in google-cloud-pubsub 2.35 for Python: FlowControl in types.py, the
// thread pool in scheduler.py, and the deadlines in streaming_pull_manager.py.
#include <algorithm>

#include "patterns/presets/preset_table.h"

namespace orrery::products {

namespace {

constexpr std::string_view kExtensionMin = "min_duration_per_lease_extension";
constexpr std::string_view kExtensionMax = "max_duration_per_lease_extension";

bool is_pulled(Product product) { return product.word("delivery") == "pull"; }

// The library limits each deadline to the range of the service. A setting of zero stands for `fallback`.
Duration library_deadline(Product product, std::string_view setting, Duration fallback) {
  const Duration given = product.duration(setting);
  return given == Duration() ? fallback : std::clamp(given, Duration::seconds(10), Duration::seconds(600));
}

Duration shortest_extension(Product product) {
  const bool is_exactly_once = product.boolean("enable_exactly_once_delivery");
  return library_deadline(product, kExtensionMin, Duration::seconds(is_exactly_once ? 60 : 10));
}

// If the two limits conflict, the minimum wins.
std::string longest_extension_text(Product product, Duration fallback) {
  return duration_text(std::max(shortest_extension(product), library_deadline(product, kExtensionMax, fallback)));
}

std::vector<PresetValue> pubsub_values() {
  return {{"create_subscription", "at-start"},
          {"workers", "max_workers,max_messages",
           [](Product product) {
             const std::int64_t busy = std::min(product.integer("max_workers"), product.integer("max_messages"));
             return is_pulled(product) ? std::to_string(busy) : "";
           }},
          // A stream has its own deadline, which replaces that of the subscription.
          {"ack_deadline", "ack_deadline_seconds",
           [](Product product) {
             return is_pulled(product) ? longest_extension_text(product, Duration::seconds(60))
                                       : duration_text(product.duration("ack_deadline_seconds"));
           }},
          {"extension_min", kExtensionMin,
           [](Product product) {
             if (!is_pulled(product) || product.duration("max_lease_duration") == Duration()) return std::string();
             const Duration most = product.has("extension_max") ? product.duration("extension_max") : Duration::max();
             return duration_text(std::min(shortest_extension(product), most));
           }},
          {"extension_max", kExtensionMax,
           [](Product product) { return longest_extension_text(product, Duration::seconds(600)); }}};
}

}  // namespace

Preset cloud_pubsub() {
  return {"pubsub",
          "subscriber",
          "",
          "A subscription of Google Cloud Pub/Sub, pulled by the Python client library 2.35 or pushed to an endpoint",
          {{"max_workers", "10", "", "", integer, "1..100000"},
           {"max_messages", "1000", "", "max_in_flight"},
           {"max_lease_duration", "60min", "s", "max_lease"},
           {kExtensionMin, "0s", "s", "", duration, "0ms.."},
           {kExtensionMax, "0s", "s", "", duration, "0ms.."},
           {"ack_deadline_seconds", "10s", "s", "", duration, "10s..600s 0=10s"},
           {"message_retention_duration", "168h", "s", "retention", duration, "10min..744h"},
           {"retain_acked_messages", "false", "", "retain_acked"},
           {"enable_message_ordering", "false", "", "ordering"},
           {"enable_exactly_once_delivery", "false", "", "exactly_once"},
           not_modelled("max_bytes", "flow control counts only messages", "max_messages", "104857600.."),
           not_modelled("retry_policy", "the backoff has a setting of its own", "retry_backoff"),
           not_modelled("dead_letter_policy", "the attempts and the topic have settings of their own", "max_attempts"),
           not_modelled("push_config", "the endpoint is this group", "delivery"),
           not_modelled("expiration_policy", "a subscription never expires"),
           harmless("name,labels"),
           {"", "none", "", "extension_max"},
           {"", "pull", "", "delivery"}},
          pubsub_values(),
          nullptr,
          {{"max_workers,max_messages,max_lease_duration,min_duration_per_lease_extension,"
            "max_duration_per_lease_extension",
            "'delivery: pull'", is_pulled},
           {"ack_deadline_seconds", "'delivery: push'", [](Product product) { return !is_pulled(product); }}},
          {},
          {"m=1min d=24h"}};
}

}  // namespace orrery::products
