// Collects the overrides of a move that adds groups and sends calls through them.
#pragma once

#include <string>
#include <string_view>

#include "study/moves/move.h"
#include "study/moves/traffic.h"

namespace orrery::moves {

// Whether a key or value in the node names the group or one of its instances.
bool names_group(const YamlNode& node, std::string_view group);

class Rewiring {
 public:
  explicit Rewiring(const YamlNode& root) : root_(root) {}

  // The group's entry under `system`.
  const YamlNode& entry_of(const GroupSpec& group) const;
  // The value of a top-level setting as YAML, whether it is given or a default.
  std::string yaml_of(const GroupSpec& group, std::string_view setting) const;
  // False if the group shares its hosts with another, instance by instance.
  bool can_resize(const GroupSpec& group) const;

  // A fault or a network condition names both ends, so a detour would escape it.
  bool is_hit_by_fault(const Link& call) const;
  // False for such a call, and if the caller depends on what it calls, as a router does.
  bool can_redirect(const Link& call) const;
  // The same for calls to one group that are to share a proxy. False if there are none.
  bool can_redirect(const Links& calls) const;

  // These policies, and none from `call_defaults`. Otherwise each new hop would multiply the retries.
  std::string only(YamlNode policies) const;
  // The policies with which a proxy passes these calls on: their timeout, and their choice of an instance.
  YamlNode onward(const Links& calls) const;

  // Adds a group in the zones of `near`, and returns its name, which has a number if `name` is taken.
  std::string add(const std::string& name, const GroupSpec& near, const std::string& yaml);
  // An empty `setting` replaces the whole group.
  void set(const GroupSpec& group, std::string_view setting, std::string value);
  // The call and its steps go to `target`. It keeps the policies that onward() does not take, and gets those of `more`.
  void redirect(const Link& call, const std::string& target, const YamlNode& more = empty_map());
  // The call and its steps go to `target`, with exactly these policies.
  void replace(const Link& call, const std::string& target, YamlNode policies);

  Change change(std::string detail) const { return {overrides_, std::move(detail)}; }

 private:
  void pin_links_to(const SystemGraph& system, std::string_view kind);

  const YamlNode& root_;
  Overrides overrides_;
};

}  // namespace orrery::moves
