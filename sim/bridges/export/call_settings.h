// The settings of one call of a scenario, as a file that the real system reads which Orrery's policies are modelled on:
// what was found out here can be tried there.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/core/parameters.h"

namespace orrery {

struct ExportedCall {
  std::string scenario;  // as it was asked for; named in the file's first line
  std::string caller;    // the groups
  std::string target;
  std::vector<std::string> endpoints;  // the target's instances
  const ParameterValues* policies = nullptr;
  // Of the caller itself: the limits and health checks of a proxy are among them. Null: it has none.
  const ParameterValues* own = nullptr;
  // Of a facade's route: the steps of its migration's plan, such as "shadow", "5%" and "primary".
  std::vector<std::string> steps = {};
  std::vector<std::string> old_endpoints = {};  // of a facade's route: the instances of the old system
  std::string_view kind = {};                   // of the caller
};

// A system whose settings can be written.
struct SettingsFormat {
  std::string_view name;  // as in `orrery export --to`
  std::string_view help;  // one line
  std::string (*text)(const ExportedCall& call);
  // Of all routes of a facade; nullptr: a file holds one call.
  std::string (*text_of_routes)(const std::vector<ExportedCall>& calls) = nullptr;
};
const std::vector<SettingsFormat>& settings_formats();

// Spring Boot's application.yml for resilience4j 2.x: one instance of each module, named after the target. What
// resilience4j knows no setting for, or holds no such value of, is listed in comments at the top.
std::string resilience4j_settings(const ExportedCall& call);

// A bootstrap file of Envoy (API v3): a listener that routes everything to one cluster with the target's endpoints.
// What Envoy knows no setting for, or holds no such value of, is listed in comments at the top.
std::string envoy_settings(const ExportedCall& call);

// A configuration of nginx: of a facade's route how users are split between both systems, and how requests are copied.
std::string nginx_settings(const ExportedCall& call);
std::string nginx_routes(const std::vector<ExportedCall>& calls);  // of one facade; there is one at least

}  // namespace orrery
