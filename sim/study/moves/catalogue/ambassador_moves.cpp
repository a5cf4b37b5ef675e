// The move that puts an ambassador into a call.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "study/moves/rewiring.h"
#include "study/moves/site.h"

namespace orrery::moves {

namespace {

// Any instance can answer, and a repeated request is not a repeated message.
bool can_be_proxied(const GroupSpec& target) {
  const bool has_own_data = executes_operations(target) && has_table(*target.kind) &&
                            replication_of(*target.kind) == StoreRole::Replication::none;
  return !is_broker(*target.kind) && target.kind->name != "ambassador" && !(has_own_data && target.count() > 1);
}

std::vector<Change> add_ambassador(const Site& site) {
  const Link& call = *site.call;
  const GroupSpec& target = *call.to;
  const ParameterValues& before = call.call->policies;
  Rewiring edit(site.root);
  if (is_proxy(*site.group.kind) || !can_be_proxied(target) || !edit.can_redirect(call)) return {};

  // The caller's timeout must leave room for a second attempt.
  const Duration timeout =
      std::max(Duration::microseconds(1), std::min(timeout_for(site, target), before.duration("timeout") / 2));
  const bool is_idempotent = before.boolean("idempotent");
  const bool ejects = target.count() > 1 && before.form("balance").name != "leader" && before.integer("max_fails") == 0;
  YamlNode policies = edit.onward({&call});
  put(policies, "timeout", text_node(duration_text(timeout)));
  put(policies, "retry",
      value_node(fmt::format("{{ max_attempts: 3, backoff: 5ms..50ms{} }}",
                             is_idempotent ? "" : ", non_idempotent: unstarted")));
  if (!is_idempotent) put(policies, "idempotent", text_node("false"));
  if (ejects)
    put(policies, "outlier_detection",
        value_node("{ consecutive: 3, interval: 1s, ejection: 5s..30s, max_ejected: 50% }"));

  // Nobody installs a sidecar on the users' devices, so clients share two proxies.
  const bool is_sidecar = !site.group.kind->has_operations && child(edit.entry_of(site.group), "beside") == nullptr;
  const std::int64_t retries = rounded_up(std::clamp(figures_at(site, target).rate * timeout.seconds(), 10.0, 1000.0));
  const std::string proxy = edit.add(
      target.name + "-proxy", target,
      fmt::format("{{ kind: ambassador, {}, limits: {{ retries: {} }}, calls: {{ {}: {} }} }}",
                  is_sidecar ? "beside: " + site.group.name : "count: 2", retries, target.name, edit.only(policies)));
  edit.redirect(call, proxy, value_node(is_sidecar ? "{ balance: own }" : "{}"));
  return {edit.change(fmt::format("an ambassador {} that retries after {}{}", place_text(site), time_text(timeout),
                                  ejects ? " and ejects outliers" : ""))};
}

}  // namespace

std::vector<Move> ambassador_moves() {
  return {{.id = "ambassador",
           .name = "Ambassador",
           .purpose = "Let a proxy make the calls",
           .signs = {Sign::instance_lost},
           .needs = "a direct call to a service or a store, which no fault names",
           .drawback = "each call takes another hop, and retries add load",
           .lesson = "lessons/ambassador",
           .changes = add_ambassador}};
}

}  // namespace orrery::moves
