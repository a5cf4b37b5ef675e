#include "teaching/exercise/design_file.h"

#include "base/text/text_encoding.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/migration/migration.h"

namespace orrery::exercise {

namespace {

std::optional<YamlNode> design_root(const std::string& text) {
  constexpr std::size_t kBytesMax = 200'000;  // no design is this large, and parsing could take seconds
  return text.size() <= kBytesMax ? parse_map(text) : std::nullopt;
}

}  // namespace

std::string design_text(const std::string& bytes) {
  const std::string text = utf8_or_latin1(decode_text(bytes));
  return check_text(text).value_or(text);
}

bool resembles_design(const std::string& bytes) {
  const std::string text = design_text(bytes);
  if (text.starts_with("# orrery run ")) return false;
  const auto root = design_root(text);
  return root ? root->find("system") != nullptr : ("\n" + text).find("\nsystem:") != std::string::npos;
}

std::string bare_design(const std::string& bytes) {
  auto root = design_root(design_text(bytes));
  if (root) migration::migrate(*root);
  return root ? flow_text(*root) : bytes;
}

}  // namespace orrery::exercise
