#include "patterns/preset_proxies.h"

#include <algorithm>

namespace orrery::products {

Preset plain_proxy(Preset preset) {
  preset.values.insert(preset.values.end(), {{"call.retry", "{}"},
                                             {"call.retry.jitter", "none"},
                                             {"call.retry.backoff", "0ms..0ms"},
                                             {"call.panic_threshold", "0%"},
                                             {"status.broken_connection", "502"},
                                             {"limits.connections", "1000000"},
                                             {"limits.requests", "1000000"},
                                             {"limits.retries", "1000000"}});
  preset.unmodelled = {
      {"a timeout that begins again with each part of a slow response", "call.bandwidth call.link_saturated"},
      {"the round trip that opens a connection, unless connection_pool is set", "call.delay"},
      {"retries of responses with a 4xx status", "call.request_denied"}};
  return preset;
}

bool lists(Product product, std::string_view name, std::string_view word) {
  return std::ranges::count(listed(product.word(name)), word) > 0;
}

std::string retried(Product product, std::string_view name, std::string_view conditions) {
  const std::string failures = translated(product.word(name), conditions);
  return listed(failures).empty() ? "" : failures;
}

}  // namespace orrery::products
