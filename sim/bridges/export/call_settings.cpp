#include "bridges/export/call_settings.h"

namespace orrery {

const std::vector<SettingsFormat>& settings_formats() {
  static const std::vector<SettingsFormat> formats{
      {"resilience4j", "a Spring Boot application.yml for resilience4j 2.x", resilience4j_settings},
      {"envoy", "an Envoy bootstrap file (API v3)", envoy_settings},
      {"nginx", "an nginx configuration with a facade's traffic splitting and mirroring", nginx_settings, nginx_routes},
  };
  return formats;
}

}  // namespace orrery
