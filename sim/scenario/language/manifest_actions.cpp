#include "scenario/language/manifest_actions.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/text/words.h"
#include "parts/deployment/deployment_settings.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery {
namespace {

constexpr std::string_view kPreStop = "deployment.pre_stop";

// The key of `handles` that an HTTP path names; empty if there is none.
std::string operation_of_path(const std::string& path, const YamlNode* operations) {
  const std::string route = path.substr(0, path.find('?'));
  for (const std::string& label : {"GET " + route, route, path.substr(path.rfind('/') + 1)})
    if (operations != nullptr && operations->find(label) != nullptr) return label;
  return {};
}

// The time in a command such as `sleep 5` or `sh -c "sleep 5 && nginx -s quit"`.
struct SleepCommand {
  std::size_t item = 0;   // of `command`
  std::string_view time;  // a part of that item's text
  bool does_more = false;
};

// Nothing if the command does not sleep exactly once.
std::optional<SleepCommand> find_sleep(const std::vector<const YamlNode*>& command) {
  std::vector<SleepCommand> parts;
  for (std::size_t i = 0; i < command.size(); ++i)
    for (const std::string_view line : parts_between(command[i]->text, "\n"))
      for (const std::string_view statement : parts_between(line, ";"))
        for (const std::string_view word : words(statement)) parts.push_back({i, word});
  if (parts.size() > 2 && parts[0].time.ends_with("sh") && parts[1].time.starts_with('-'))
    parts.erase(parts.begin(), parts.begin() + 2);
  const auto is_sleep = [](const SleepCommand& part) { return part.time == "sleep" || part.time.ends_with("/sleep"); };
  const auto is_control = [](const SleepCommand& part) { return is_one_of(part.time, "while until for if || &"); };
  const auto sleep = std::ranges::find_if(parts, is_sleep);
  if (std::ranges::count_if(parts, is_sleep) != 1 || sleep + 1 == parts.end() || std::ranges::any_of(parts, is_control))
    return std::nullopt;
  SleepCommand found = *(sleep + 1);
  found.does_more = parts.size() > 2;
  return read_number(found.time) || read_duration(found.time) ? std::optional(found) : std::nullopt;
}

void add_pre_stop(ManifestNotes& notes, ManifestPosition from, YamlNode time, std::string before = {},
                  std::string after = {}) {
  from.at = ManifestPath().below("preStop");
  time.text = from.at.alias->to_declared(time.text);
  notes.manifest().values.push_back(
      {std::string(kPreStop), std::move(time), std::move(from), false, std::move(before), std::move(after)});
}

// Returns false if the command's time is unknown.
bool read_sleep_command(ManifestNotes& notes, const ManifestPosition& exec, const YamlNode& node) {
  const std::vector<const YamlNode*> items = items_at(node, "command");
  const std::optional<SleepCommand> sleep = find_sleep(items);
  if (!sleep || (sleep->does_more && notes.find(kPreStop) != nullptr)) return false;
  const YamlNode& item = *items[sleep->item];
  const YamlEntry& command = *node.find("command");
  const auto begin = static_cast<std::size_t>(sleep->time.data() - item.text.data());
  add_pre_stop(notes, command.value.is_list() ? exec.below(command).item(sleep->item, item) : exec.below(command),
               text_node(std::string(sleep->time), item.place), item.text.substr(0, begin),
               item.text.substr(begin + sleep->time.size()));
  if (sleep->does_more) notes.add_gap("preStop", item.place, "only the sleep of this command counts", "pre_stop");
  return true;
}

void read_sleep_action(ManifestNotes& notes, const ManifestPosition& sleep, const YamlEntry& entry) {
  const YamlEntry* seconds = entry.value.find("seconds");
  if (seconds == nullptr) return notes.refuse_value(entry, "a map such as { seconds: ... }");
  for (const YamlEntry& other : entry.value.entries)
    if (&other != seconds) notes.add_other_key(sleep, other);
  check_integer(notes, *seconds);
  add_pre_stop(notes, sleep.below(*seconds), seconds->value);
  const ManifestValue* given = notes.find("deployment.grace");
  if (given != nullptr && given->from.at.alias == nullptr) return;  // Kubernetes does not see `grace`
  const std::string_view grace =
      given != nullptr ? given->value.text : deployment::settings().find("deployment.grace")->default_text;
  const auto time = read_duration(notes.manifest().values.back().value.text), limit = read_duration(grace);
  if (time && limit && *time > *limit)
    notes.refuse(seconds->value.place,
                 fmt::format("the sleep must not exceed terminationGracePeriodSeconds, which is {}", grace));
}

}  // namespace

void read_probe_handler(ManifestNotes& notes, const ManifestPosition& probe, const YamlEntry& handler,
                        const YamlNode* operations) {
  if (!handler.value.is_map()) return notes.refuse_value(handler, "a map");
  const ManifestPosition position = probe.below(handler);
  const std::string type = probe.at.path + ".type";
  if (handler.key == "tcpSocket") notes.imply(type, "tcp", position);
  if (handler.key == "exec") {
    notes.imply(type, "exec", position);
    notes.add_gap("exec", handler.key_place, "the command is not run, so the probe passes even if the server hangs",
                  type.substr(type.find('.') + 1));
  }
  const YamlEntry* path = handler.value.find("path");
  const std::string operation = path != nullptr ? operation_of_path(path->value.text, operations) : "";
  if (!operation.empty()) notes.imply(probe.at.path + ".operation", operation, position.below(*path));
  notes.add_other_keys(position, handler.value);
}

void read_hook(ManifestNotes& notes, const ManifestPosition& position, const YamlNode& hook) {
  const bool is_pre_stop = position.keys.back() == "preStop";
  if (std::ranges::count_if(hook.entries, [&](const YamlEntry& one) { return position.type.has(one.key); }) != 1)
    notes.refuse(position.place, "a hook needs exactly one of exec, httpGet and sleep");
  for (const YamlEntry& entry : hook.entries) {
    ManifestPosition action = position.below(entry);
    action.owner = position.keys.size();
    if (!position.type.has(entry.key)) {
      notes.add_other_key(position, entry);
    } else if (is_pre_stop && entry.key == "sleep") {
      read_sleep_action(notes, action, entry);
    } else if (!entry.value.is_map()) {
      notes.refuse_value(entry, "a map");
    } else {
      notes.add_other_keys(action, entry.value);
      if (!is_pre_stop)
        notes.add_gap("postStart", position.place, "the hook is not run, so it does not delay the start", "start_time");
      else if (entry.key != "exec" || !read_sleep_command(notes, action, entry.value))
        notes.add_gap("preStop", position.place, "the hook is not run, and its time is unknown", "pre_stop");
    }
  }
}

void check_integer(ManifestNotes& notes, const YamlEntry& entry) {
  const YamlNode& value = entry.value;
  if (value.is_text() && !value.is_none() && (value.is_quoted || !read_integer(value.text)))
    notes.refuse(value.place, fmt::format("{} must be a whole number without quotes or a unit", entry.key),
                 "Orrery's own name for the setting takes other values; `orrery describe` has that name");
}

}  // namespace orrery
