#include "run/run_file/looks.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "run/run_file/json_text.h"
#include "run/state_text.h"

namespace orrery::run_file {

namespace {

bool is_keep_alive(const MessageType& type, const Event& end) {
  if (type.look == MessageLook::keep_alive) return true;
  return !type.cargo.empty() && scalar_in(end.details, type.cargo) == "0";
}

}  // namespace

std::span<const Field> fields_of(const RunInfo& info, NodeId node) {
  const NodeKind* kind = index(node) < info.nodes.size() ? find_node_kind(info.nodes[index(node)].kind) : nullptr;
  return kind == nullptr ? std::span<const Field>() : kind->fields;
}

Standing standing_of(const RunInfo& info, NodeId node, NameId field, std::int64_t value) {
  for (const Field& one : fields_of(info, node))
    if (one.id() == field) return standing_of(one, value);
  return Standing::serving;
}

std::vector<Field> fields_with_words(const RunInfo& info) {
  std::vector<Field> all;
  for (std::uint32_t node = 0; node < info.nodes.size(); ++node)
    for (const Field& field : fields_of(info, NodeId{node}))
      if (!field.words.empty() &&
          std::none_of(all.begin(), all.end(), [&](const Field& known) { return known.name == field.name; }))
        all.push_back(field);
  return all;
}

std::string caption_of(const RunInfo& info, const Field& field, std::int64_t value) {
  std::string value_text = state_text(info, value, field.type);
  // "half_open", as scenarios have it, is half-open in a sentence.
  if (find_word(field, value) != nullptr) std::replace(value_text.begin(), value_text.end(), '_', '-');
  return fmt::format(fmt::runtime(field.caption), value_text);
}

MessageLook look_of(const Event& end, const FindEvent& find) {
  const MessageType* type = find_message(end.record.name);
  if (type == nullptr) return MessageLook::request;
  if (is_keep_alive(*type, end)) return MessageLook::keep_alive;
  if (type->look != MessageLook::reply) return type->look;
  const NodeId asker = end.record.node;
  const Event* asked = find(end.record.cause);
  if (asked == nullptr || asked->record.kind != RecordKind::delivered || asked->record.peer != asker) return type->look;
  const MessageType* question = find_message(asked->record.name);
  return question != nullptr && is_keep_alive(*question, *asked) ? MessageLook::keep_alive : type->look;
}

bool is_refusal(const Event& end) {
  const MessageType* type = find_message(end.record.name);
  if (type == nullptr) return false;
  return std::any_of(type->refusals.begin(), type->refusals.end(), [&](const Said& said) {
    const std::string_view value = scalar_in(end.details, said.part);
    // Details write a boolean as "yes" or "no".
    return value.starts_with(said.value) || (said.value == "false" && value.starts_with("no"));
  });
}

}  // namespace orrery::run_file
