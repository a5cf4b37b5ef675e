#include "scenario/document/yaml_edit.h"

#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"

namespace orrery {

namespace {

template <class Node>
Node* yaml_child(Node& node, const std::string& key) {
  if (auto* entry = node.find(key)) return &entry->value;
  for (std::size_t i = 0; i < node.items.size(); ++i)
    if (std::to_string(i) == key) return &node.items[i];
  return nullptr;
}

template <class Node>
Node* yaml_descendant(Node& root, std::span<const std::string> path) {
  Node* node = &root;
  for (std::size_t i = 0; i < path.size() && node != nullptr; ++i) node = yaml_child(*node, path[i]);
  return node;
}

YamlNode* yaml_parent(YamlNode& root, const YamlPath& path) {
  if (path.empty() || yaml_descendant(root, path) == nullptr) return nullptr;
  return yaml_descendant(root, std::span(path).first(path.size() - 1));
}

}  // namespace

EditedText with_edit(const std::string& text, const std::function<void(YamlNode&)>& edit) {
  std::optional<YamlNode> root = parse_map(text);
  if (!root) return tl::unexpected(std::string(kNotYaml));
  edit(*root);
  return with_tree(text, *root);
}

EditedText with_text_at(const std::string& text, const YamlPath& path, std::string value) {
  return with_edit(text, [&](YamlNode& root) { node_made_at(root, path) = text_node(std::move(value)); });
}

EditedText with_item(const std::string& text, const std::string& key, const YamlNode& item) {
  bool is_list = true;
  // The item is read back first, because the reader normalises some spaces.
  EditedText edited =
      with_edit(text, [&](YamlNode& root) { is_list = append_item(root, key, value_node(flow_yaml(item))); });
  return is_list ? edited : tl::unexpected(key + " is not a list: edit it in the text");
}

const YamlNode* yaml_at(const YamlNode& root, const YamlPath& path) { return yaml_descendant(root, path); }
YamlNode* yaml_at(YamlNode& root, const YamlPath& path) { return yaml_descendant(root, path); }

YamlNode& node_made_at(YamlNode& root, std::span<const std::string> keys) {
  YamlNode* node = &root;
  for (const std::string& key : keys) {
    if (yaml_child(*node, key) == nullptr) {
      if (!node->is_map()) *node = empty_map();
      put(*node, key, empty_map());
    }
    node = yaml_child(*node, key);
  }
  return *node;
}

bool erase_at(YamlNode& root, const YamlPath& path) {
  YamlNode* parent = yaml_parent(root, path);
  if (parent == nullptr) return false;
  if (parent->is_list()) parent->items.erase(parent->items.begin() + std::stol(path.back()));
  erase(*parent, path.back());
  return true;
}

void erase_item(YamlNode& root, YamlPath path) {
  if (const YamlNode* list = yaml_parent(root, path); list != nullptr && list->items.size() == 1) path.pop_back();
  erase_at(root, path);
}

bool rename_key(YamlNode& root, const YamlPath& path, const std::string& key) {
  YamlNode* map = yaml_parent(root, path);
  if (map == nullptr || !map->is_map() || (key != path.back() && map->find(key) != nullptr)) return false;
  map->find(path.back())->key = key;
  return true;
}

bool append_item(YamlNode& map, std::string_view key, YamlNode item) {
  const YamlNode* old = child(map, key);
  if (old == nullptr || old->is_none() || old->kind == YamlNode::Kind::nothing) put(map, key, list_node({}));
  YamlNode& list = map.find(key)->value;
  if (list.is_list()) list.items.push_back(std::move(item));
  return list.is_list();
}

}  // namespace orrery
