#include "run/report_data.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "run/findings/text.h"
#include "run/text_table.h"

namespace orrery {

namespace {

constexpr std::size_t kLabelWidth = 11, kDataColumn = kLabelWidth + 2;
constexpr std::size_t kBriefAccounts = 4, kBriefVariants = 3;

std::string writes_text(std::int64_t count) { return fmt::format("{} write{}", count, count == 1 ? "" : "s"); }

std::string keys_text(std::int64_t count) {
  return fmt::format("{} {}", count, count == 1 ? "key differs" : "keys differ");
}

bool has_damage(const DataAccount& account) {
  return std::ranges::any_of(kDamages, [&](const Damage& damage) { return account.count(damage.anomaly) > 0; });
}

// "40 operations of shop left half done"
std::string damage_text(const DataAccount& account, const Damage& damage) {
  const std::int64_t count = account.count(damage.anomaly);
  return fmt::format("{} {}", count, caption_text(*find_metric(damage.metric), "", account.group, count == 1));
}

bool has_incident(const DataAccount& account) {
  return has_damage(account) || !account.losses.empty() || account.repeated || account.broken_saga ||
         !account.differences.empty() || account.count(Anomaly::ignored) + account.count(Anomaly::not_isolated) > 0;
}
bool has_incidents(const RunResult* result) { return std::ranges::any_of(result->data.accounts, has_incident); }

// "398 kept by db, 14 lost"
std::string account_text(const DataAccount& account) {
  if (account.role == "program") return fmt::format("{} unknown, because {}", account.unknown, account.unknown_because);
  const bool is_store = account.role == "store";
  std::vector<std::string> parts;
  const auto add = [&](std::int64_t count, std::string_view outcome) {
    if (count > 0) parts.push_back(fmt::format("{} {}", count, outcome));
  };
  if (account.role == "service") {
    add(account.duplicated, "effects repeated by " + account.group);
    add(account.lost, fmt::format("effects of {} lost", account.group));
    add(account.pending, fmt::format("effects of {} pending", account.group));
    add(account.count(Anomaly::ignored), fmt::format("calls to {} failed and ignored", account.group));
    return fmt::to_string(fmt::join(parts, ", "));
  }
  // The writes of a migration count at the side that got them first.
  if (account.acknowledged == 0 && account.losses.empty() && account.anomalies.empty() && !account.differences.empty())
    return fmt::format("{} in {}", keys_text(account.differing()), account.group);
  if (account.kept > 0 || account.on_disk == 0)
    parts.push_back(fmt::format("{} {} by {}", account.kept, is_store ? "kept" : "processed", account.group));
  add(account.on_disk, parts.empty() ? fmt::format("on the disk of {}, which is down", account.group)
                                     : "on the disk of a node that is down");
  add(account.count(Anomaly::refused), "of them refused");
  std::map<std::string, std::int64_t> elsewhere;
  for (const DataIncident& loss : account.losses)
    if (!loss.involves.empty()) elsewhere[loss.involves] += loss.count;
  for (const auto& [store, count] : elsewhere) add(count, "more that " + store + " lacks");
  add(account.lost_by(account.group) - account.lost_unacknowledged, "lost");
  add(account.lost_unacknowledged, "committed without an acknowledgement and lost");
  add(account.pending - account.on_disk, "pending");
  add(account.set_aside, "set aside");
  add(account.count(Anomaly::ignored), "failed and ignored");
  add(account.duplicated, "duplicated");
  add(account.unknown, "unknown");
  add(account.unacknowledged, is_store ? "unacknowledged but applied" : "unacknowledged but processed");
  add(account.unconfirmed, "failed but may be on some replicas");
  add(account.pending_unacknowledged, "unacknowledged and pending");
  add(account.set_aside_unacknowledged, "unacknowledged and set aside");
  if (!account.differences.empty()) parts.push_back(keys_text(account.differing()));
  return fmt::to_string(fmt::join(parts, ", "));
}

// "90 sagas of booking done, 7 undone, 3 broken"
std::string sagas_text(const DataAccount& account) {
  std::string text =
      fmt::format("{} sagas of {} done, {} undone", account.sagas_done, account.group, account.sagas_undone);
  if (account.sagas_broken > 0) text += fmt::format(", {} broken", account.sagas_broken);
  if (const std::int64_t count = account.count(Anomaly::not_isolated))
    text += fmt::format(", {} overwritten by another's undo", count);
  return account.sagas_pending > 0 ? text + fmt::format(", {} pending", account.sagas_pending) : text;
}

std::string counts_text(const DataReport& data, std::size_t accounts_max) {
  std::vector<const DataAccount*> accounts;
  for (const DataAccount& account : data.accounts)
    if (account.acknowledged + account.lost_unacknowledged + account.duplicated + account.unacknowledged +
            account.unconfirmed + account.pending_unacknowledged + account.count(Anomaly::ignored) +
            account.differing() >
        0)
      accounts.push_back(&account);
  if (accounts.size() > accounts_max)
    std::ranges::stable_sort(accounts, {}, [](const DataAccount* account) {
      return std::pair(!has_incident(*account), account->anomalies.empty());
    });
  std::vector<std::string> parts;
  for (std::size_t at = 0; at < std::min(accounts.size(), accounts_max); ++at)
    parts.push_back(account_text(*accounts[at]));
  if (accounts.size() > parts.size())
    parts.push_back(fmt::format("{} more in --metrics", accounts.size() - parts.size()));
  for (const DataAccount& account : data.accounts)
    if (account.sagas() > 0) parts.push_back(sagas_text(account));
  for (const DataAccount& account : data.accounts)
    for (const Damage& damage : kDamages)
      if (account.count(damage.anomaly) > 0) parts.push_back(damage_text(account, damage));
  if (parts.empty()) return {};
  return fmt::format("{}{}", data.acknowledged > 0 ? writes_text(data.acknowledged) + " acknowledged: " : "",
                     fmt::join(parts, "; "));
}

std::vector<std::pair<std::string_view, std::int64_t>> outcomes_of(const DataAccount& account) {
  return {{account.role == "store" ? "kept" : "processed", account.kept},
          {"on disk, node down", account.on_disk},
          {"lost", account.lost_by(account.group)},
          {"lost by another store", account.count("data_lost") - account.lost_by(account.group)},
          {"pending", account.pending - account.on_disk},
          {"set aside", account.set_aside},
          {"refused", account.count(Anomaly::refused)},
          {"failed and ignored", account.count(Anomaly::ignored)},
          {"duplicated", account.duplicated},
          {"half done", account.count(Anomaly::half_done)},
          {"multiplied", account.count(Anomaly::multiplied)},
          {"circulating", account.count(Anomaly::circulating)},
          {"unknown", account.unknown},
          {"keys that differ", account.differing()},
          {"sagas done", account.sagas_done},
          {"sagas undone", account.sagas_undone},
          {"sagas broken", account.sagas_broken}};
}

struct Labelled {
  std::string label;
  const DataIncident* incident;
  int rank = 0;  // a cause comes before the keys that differ because of it
};

// Once each, although the consumers downstream have lost the same writes. Those that nothing allows come first.
std::vector<Labelled> incidents_of(const DataReport& data, bool is_full) {
  std::vector<Labelled> all;
  for (const DataAccount& account : data.accounts) {
    for (const DataIncident& loss : account.losses)
      if (loss.place == account.group)
        all.push_back({account.role == "store" ? "first lost" : "first lost for " + account.group, &loss});
    if (const auto& repeated = account.repeated) all.push_back({"first repeated", &*repeated});
    if (const auto& broken = account.broken_saga) all.push_back({"first broken saga", &*broken});
    for (const DataAnomaly& one : account.anomalies)
      if (find_damage(one.anomaly) != nullptr)
        all.push_back({"first for " + account.group, &one, 3});
      else if (is_full || one.anomaly == Anomaly::ignored || one.anomaly == Anomaly::not_isolated)
        all.push_back({"first for " + account.group, &one, 1});
    for (const DataAnomaly& difference : account.differences) all.push_back({"first difference", &difference, 2});
  }
  std::ranges::stable_sort(all, {}, [](const Labelled& one) {
    return std::tuple(one.incident->is_chosen || one.incident->is_expected, one.rank, one.incident->operation);
  });
  return all;
}

}  // namespace

std::string data_text(std::span<const RunResult> results, DataDetail detail, const Page& page) {
  const bool is_full = detail == DataDetail::full;
  std::vector<const RunResult*> shown;
  for (const RunResult& result : results)
    if (detail != DataDetail::incidents || has_incidents(&result)) shown.push_back(&result);
  if (shown.size() > kBriefVariants) {
    std::ranges::stable_partition(shown, has_incidents);
    shown.resize(kBriefVariants);
  }
  std::string text;
  const auto add = [&](const std::string& line) {
    text += fmt::format("{}  {}\n", padded(text.empty() ? "Data" : "", kLabelWidth), hanging(line, kDataColumn, page));
  };
  bool has_explained = false;
  for (const RunResult* result : shown) {
    const std::string counts = counts_text(result->data, is_full ? result->data.accounts.size() : kBriefAccounts);
    if (counts.empty()) continue;
    add(results.size() > 1 ? result->variant + ": " + counts : counts);
    for (const auto& [label, incident, rank] : incidents_of(result->data, is_full)) {
      if (detail == DataDetail::brief || (std::exchange(has_explained, true) && !is_full)) break;
      add(fmt::format("{}: {} (orrery why RUN {})", label, incident->text, number(incident->record)));
      if (!incident->setting.empty()) add(incident->setting);
    }
  }
  return text;
}

TableRows data_rows(std::span<const RunResult> results) {
  std::vector<const DataAccount*> accounts;
  for (const RunResult& result : results)
    for (const DataAccount& account : result.data.accounts)
      if (account.acknowledged + account.duplicated + account.sagas() > 0 || has_incident(account))
        accounts.push_back(&account);
  std::ranges::stable_partition(accounts, [](const DataAccount* account) { return has_incident(*account); });
  TableRows rows;
  std::set<std::string_view> shown;
  for (const DataAccount* account : accounts) {
    if (!shown.insert(account->group).second || shown.size() > kBriefAccounts) continue;
    std::string name = "writes at " + account->group;
    const auto outcomes = outcomes_of(*account);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      std::vector<std::string> row{name, std::string(outcomes[i].first)};
      bool occurs = false;
      for (const RunResult& result : results) {
        const auto own = std::ranges::find(result.data.accounts, account->group, &DataAccount::group);
        const std::int64_t count = own == result.data.accounts.end() ? 0 : outcomes_of(*own)[i].second;
        occurs = occurs || count > 0;
        row.push_back(std::to_string(count));
      }
      if (!occurs) continue;
      rows.push_back(std::move(row));
      name.clear();
    }
  }
  return rows;
}

}  // namespace orrery
