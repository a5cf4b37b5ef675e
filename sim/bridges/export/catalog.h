// The formats to which a run can be exported. run_formats.h describes and writes them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace orrery {

enum class RunFormat : std::uint8_t { html, shiviz, perfetto, edn, jsonl, csv, git, svg };

struct NamedRunFormat {
  RunFormat format;
  std::string_view name;        // as in `orrery export --to`
  std::size_t event_limit = 0;  // the most events that its viewer can show; 0: any number
};

inline constexpr NamedRunFormat kRunFormats[] = {{RunFormat::html, "html", 5'000'000},  // a page of about 100 MB
                                                 {RunFormat::shiviz, "shiviz", 50'000},
                                                 {RunFormat::perfetto, "perfetto"},
                                                 {RunFormat::edn, "edn"},
                                                 {RunFormat::jsonl, "jsonl"},
                                                 {RunFormat::csv, "csv"},
                                                 {RunFormat::git, "git"},
                                                 {RunFormat::svg, "svg"}};

// Traces need more than a run file holds, so they are no RunFormat (traces/otlp.h).
inline constexpr std::string_view kTracesFormatName = "otlp";

// The names of settings_formats() (call_settings.h).
inline constexpr std::string_view kSettingsFormatNames[] = {"resilience4j", "envoy", "nginx"};

inline std::vector<std::string_view> run_format_names() {
  std::vector<std::string_view> names;
  for (const NamedRunFormat& format : kRunFormats) names.push_back(format.name);
  names.push_back(kTracesFormatName);
  return names;
}

}  // namespace orrery
