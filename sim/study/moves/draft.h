// Collects the settings of one change, and keeps them consistent with the scenario's other settings.
#pragma once

#include "study/moves/site.h"

namespace orrery::moves {

class Draft {
 public:
  explicit Draft(const Site& site) : site_(site) {}

  // These leave out a value that the setting has already. A call that the text only implies has no settings to change.
  void set(const GroupSpec& group, std::string_view key, const std::string& value);
  void set(const Link& call, std::string_view policy, const std::string& value);
  // Sets timeout_for() its target if that is much shorter than the call's timeout, and mentions it.
  void shorten_timeout(const Link& call);
  // Adds to the detail: "..., with a timeout of 150 ms".
  void mention(std::string part) { mentioned_.push_back(std::move(part)); }

  bool is_empty() const { return overrides_.empty(); }
  // The change, whose detail is `what` at the site. There is none if it sets nothing, or if its values are in conflict.
  std::vector<Change> offer(std::string_view what) const;

 private:
  void add(std::string path, const std::string& value);

  const Site& site_;
  Overrides overrides_;
  std::vector<std::string> mentioned_;
  std::map<const GroupSpec*, ParameterValues> values_;  // of the changed groups
  std::map<const Call*, ParameterValues> policies_;     // of the changed calls
  bool is_in_range_ = true;
};

// What shorten_timeout() makes of the call's timeout.
Duration shortened_timeout(const Site& site, const Link& call);

std::vector<Change> either(std::vector<Change> first, const std::vector<Change>& second);

}  // namespace orrery::moves
