#include "teaching/challenge/owners.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "scenario/document/yaml_nodes.h"
#include "teaching/challenge/freedom.h"
#include "teaching/challenge/normal_form.h"
#include "teaching/challenge/quantities.h"
#include "teaching/challenge/sample.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

struct Owner {
  std::string id, name;  // of the part
  Spot spot;
};
using Owners = std::vector<Owner>;

// A section or an optional setting, which a design can lack.
struct Feature {
  std::string path;
  bool is_shared = false;  // a section that holds the features of many parts
};

void add_features(const YamlNode& normal, const std::string& path, std::vector<Feature>& features) {
  const std::vector<Parameter> declared = declarations_at(normal, path);
  if (!declared.empty() && path.ends_with(declared.front().path) && is_optional(declared.front()))
    features.push_back({path, declared.front().range == kSharedSection});
  if (const YamlNode* node = yaml_at(normal, keys_from_path(path)))
    for (const YamlEntry& entry : node->entries) add_features(normal, fmt::format("{}.{}", path, entry.key), features);
}

bool has_setting(const YamlNode& normal, const std::string& path) {
  return yaml_at(normal, keys_from_path(path)) != nullptr;
}

// The value that the tree gives the setting, or else its default. Empty if the tree lacks its group or call.
std::string value_in(const YamlNode& tree, const OpenSetting& open) {
  const auto setting = find_setting(tree, open.path);
  return setting ? value_or_default(tree, open.path, *setting) : "";
}

// Compares what each part changes with what the settings can change. It goes by their effects, because a setting can
// have several spellings.
class OwnerFinder {
 public:
  explicit OwnerFinder(const Challenge& challenge)
      : challenge_(challenge), without_settings_(challenge), sample_(sample_of(challenge)) {
    without_settings_.settings.clear();
    without_settings_.has_fixed_parts = false;
  }

  Owners owners_of(const OpenSetting& open) const {
    std::vector<const Use*> uses = sellers_of_value(open);
    if (uses.empty()) uses = sellers_of_feature(open);
    Owners owners;
    owners.reserve(uses.size());
    for (const Use* use : uses) owners.push_back({use->part->id, use->part->name, use->choice.spot});
    return owners;
  }

 private:
  using Use = Sample::Use;

  const YamlNode& before(const Use& use) const { return sample_.trees[use.before]; }
  bool changes(const Use& use, const OpenSetting& open) const {
    return value_in(before(use), open) != value_in(use.after, open);
  }

  // The dearest parts that free settings could replace, and those in which students choose the value anyway.
  std::vector<const Use*> sellers_of_value(const OpenSetting& open) const {
    std::vector<const Use*> sellers, replaced;
    std::int64_t price = 0;
    for (const Use& use : sample_.uses) {
      if (!changes(use, open)) continue;
      if (is_made_by_free_settings(use)) {
        replaced.push_back(&use);
        price = std::max(price, use.part->price);
      } else if (frees(use, open)) {
        sellers.push_back(&use);
      }
    }
    if (price == 0) return {};
    for (const Use* use : replaced)
      if (use->part->price == price || frees(*use, open)) sellers.push_back(use);
    return sellers;
  }

  bool frees(const Use& use, const OpenSetting& open) const {
    return std::ranges::any_of(free_values(without_settings_, *use.part, use.choice, before(use), use.after),
                               [&](const FreeValue& free) { return overlap(free.path, open.path); });
  }

  // The values of a move are only suggestions, so any other value replaces it too.
  bool is_made_by_free_settings(const Use& use) const {
    Overrides free;
    for (const OpenSetting& open : challenge_.settings) {
      const auto setting = find_setting(before(use), open.path);
      if (!setting || !changes(use, open)) continue;
      const std::string value = value_in(use.after, open);
      const auto equals = [&](const std::string& other) { return is_same_value(*setting, value, other); };
      const bool is_allowed = open.values.empty() ? is_between(setting->parameter, value, open.low, open.high)
                                                  : std::ranges::any_of(open.values, equals);
      if ((is_allowed || use.part->move != nullptr) &&
          price_of_change(open, *setting, value_in(before(use), open), value) == 0)
        free.emplace_back(open.path, value);
    }
    const auto made = overridden(before(use), free);
    return made && distance(normal_form(*made), normal_form(use.after)) == 0;
  }

  // The parts that add the innermost feature which both the setting and a priced part can add.
  std::vector<const Use*> sellers_of_feature(const OpenSetting& open) const {
    const YamlNode start = normal_form(challenge_.start_tree);
    std::map<std::size_t, std::vector<Feature>> added;  // by the position of the tree
    std::string sold;
    for (const Use& use : sample_.uses) {
      if (use.part->price == 0) continue;
      if (!added.contains(use.before)) added[use.before] = features_added_by(open, before(use));
      for (const Feature& feature : added[use.before])
        if (feature.path.size() > sold.size() && !has_setting(start, feature.path) && sells(use, feature))
          sold = feature.path;
    }
    std::vector<const Use*> sellers;
    for (const Use& use : sample_.uses)
      if (!sold.empty() && adds(use, sold)) sellers.push_back(&use);
    return sellers;
  }

  static std::vector<Feature> features_added_by(const OpenSetting& open, const YamlNode& tree) {
    std::vector<Feature> features;
    for (const std::string& value : open.values.empty() ? std::vector{open.low, open.high} : open.values)
      if (const auto changed = overridden(tree, {{open.path, value}})) {
        const YamlNode old = normal_form(tree), now = normal_form(*changed);
        for (const Difference& one : differences(old, now))
          if (one.expected == nullptr) add_features(now, one.path(), features);
      }
    return features;
  }

  bool adds(const Use& use, const std::string& path) const {
    return has_setting(normal_form(use.after), path) && !has_setting(normal_form(before(use)), path);
  }

  // A policy move sells its first setting, and only brings the others, as a breaker brings a timeout.
  bool sells(const Use& use, const Feature& feature) const {
    std::span changed(use.choice.overrides);
    if (use.part->move != nullptr && only_sets_values(before(use), use.choice)) changed = changed.first(1);
    const auto concerns_feature = [&](const auto& change) {
      const auto setting = find_setting(use.after, change.first);
      const std::string& path = setting ? setting->spelling.declared : change.first;
      return overlap(path, feature.path) && (!feature.is_shared || path.size() <= feature.path.size());
    };
    return std::ranges::any_of(changed, concerns_feature) && adds(use, feature.path);
  }

  const Challenge& challenge_;
  Challenge without_settings_;
  Sample sample_;
};

// Sampling the designs takes longer than pricing one, so the result for the latest challenge is kept.
const Owners& owners_of(const Challenge& challenge, const OpenSetting& open) {
  thread_local std::string source;
  thread_local std::map<std::string, Owners> by_path;
  if (source != challenge.source) {
    const OwnerFinder finder(challenge);
    by_path.clear();
    for (const OpenSetting& one : challenge.settings) by_path[one.path] = finder.owners_of(one);
    source = challenge.source;
  }
  return by_path.at(open.path);
}

}  // namespace

bool belongs_to(const Challenge& challenge, const OpenSetting& open, const Placed& placed, const Names& names) {
  return std::ranges::any_of(owners_of(challenge, open), [&](const Owner& owner) {
    return owner.id == placed.part->id && names.own(owner.spot) == placed.spot;
  });
}

bool is_unlocked(const Challenge& challenge, const OpenSetting& open, std::span<const Placed> parts,
                 const Names& names) {
  return owners_of(challenge, open).empty() ||
         std::ranges::any_of(parts, [&](const Placed& placed) { return belongs_to(challenge, open, placed, names); });
}

std::string needed_part_text(const Challenge& challenge, const OpenSetting& open) {
  std::vector<std::string> names;
  for (const Owner& owner : owners_of(challenge, open))
    if (std::ranges::count(names, owner.name) == 0) names.push_back(owner.name);
  return names.empty() ? "" : fmt::format("the part “{}”", fmt::join(names, "” or “"));
}

}  // namespace orrery::challenge
