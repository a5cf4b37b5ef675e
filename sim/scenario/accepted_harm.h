// The harms that fail a run by default, and the names by which a scenario's `accept` allows them.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace orrery {

enum class SevereHarm : std::uint8_t {
  // Damage. A single case fails a run.
  violations,
  lost_writes,
  repeated_effects,
  half_done_operations,
  wrong_data,
  stale_writes,
  // Outages.
  failed_requests,
  failed_job_runs,
  leader_outages,
  // Only `orrery weak-points` judges this.
  weak_point,
};

constexpr bool is_damage(SevereHarm harm) { return harm < SevereHarm::failed_requests; }

// "lost writes at db", "violations of linearizability", or without a subject "lost writes".
struct HarmName {
  SevereHarm harm = SevereHarm::violations;
  std::string subject = {};  // a group, an invariant or a weak point; empty: any

  std::string text() const;
  bool covers(const HarmName& other) const {
    return harm == other.harm && (subject.empty() || subject == other.subject);
  }
  friend bool operator==(const HarmName&, const HarmName&) = default;
};

// The inverse of HarmName::text. It does not check the subject.
std::optional<HarmName> read_harm_name(std::string_view text);
// "lost writes", "repeated effects", and so on, in the order of SevereHarm.
std::span<const std::string_view> harm_nouns();
bool is_accepted(std::span<const HarmName> accepted, const HarmName& harm);
// The line of a scenario: "accept: [lost writes at db, wrong data at search]".
std::string accept_line(std::span<const HarmName> accepted);

}  // namespace orrery
