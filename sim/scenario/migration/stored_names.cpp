#include "scenario/migration/stored_names.h"

#include <algorithm>
#include <utility>

#include "base/text/replace.h"
#include "base/text/words.h"
#include "scenario/migration/old_names.h"

namespace orrery::migration {

namespace {

// A row no longer applies when the stages of its exercise or challenge change, as the marks do.
constexpr std::pair<std::string_view, std::string_view> kReleasedDigests[] = {
    {"11137a7da7b2d1bb", "4502-1k6u4ai 333a9fd4e82480f3"},  // election-night
    {"fb82d6c37ba5629c", "4359-16k20co 262779bf83f1771f"},  // exchange-rates
    {"c58e16f80b2b9400", "4088-1u9ycp9 fdaf91dc5fd5740f"},  // flu-season
    {"ae44a47510bc92c4", "4611-18ccadr 397ba3c4602a527a"},  // friday-night
    {"d38ca10f1e4e7d16", "6518-9v4pn0 1e3c1763bffcb882"},   // last-mainframe
    {"0c5c3315390e2f10", "2568-1f5t3yu 03e2671f3b616e14"},  // lunch-rush
    {"3968822ad9b92fbd", "6045-5uzbbn 07aa7d9c2571c83d"},   // moving-day
    {"551239f5b6884fe4", "3786-1gxtejo dd5c343d71d6ba19"},  // old-checkout
    {"7740627e08f10852", "5193-179k7ih 22f55fd22e518cb2"},  // parcel-peak
    {"37e1f63af7ddc8db", "6572-m28qgq 5e0277742a247bfe"},   // payday
    {"19eb5d959d27561d", "5273-3l6n76 591dfbb8b3157b8c"},   // sold-out
    {"d595d4d67e795444", "4930-p6ymw8 0b9009136d67d27f"},   // the-auditor
    {"263c0e1a836622f3", "4248-173rzcg 6530b154f0810d86"},  // window-shoppers
    {"8df1e48a9f47c710", "16531-riuq0u"},                   // circuit-breaker
    {"2a67632f1f8426cc", "21474-1rs777q"},                  // event-sourcing
    {"5bb3fe3267aa85de", "35694-pns518"},                   // leader-election
    {"1a13f949dbf5f609", "49495-dtizre"},                   // sharded-store
};

bool is_in_name(char letter) { return (letter >= 'a' && letter <= 'z') || letter == '_' || letter == '-'; }

std::string migrated_word(std::string_view word) {
  if (word != "buried" && word != "copies" && word != "end-to-end" && word != "relayed")
    for (const NameKind kind : {NameKind::event, NameKind::fault, NameKind::invariant, NameKind::metric})
      if (std::string current = current_name(kind, word); current != word) return current;
  return std::string(word);
}

}  // namespace

std::string migrated_sentence(std::string_view text) {
  std::string migrated;
  while (!text.empty()) {
    const auto length = static_cast<std::size_t>(std::ranges::find_if_not(text, is_in_name) - text.begin());
    migrated += length > 0 ? migrated_word(text.substr(0, length)) : std::string(1, text.front());
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  // A sentence may spell a measure with spaces.
  const auto spelt = [](std::string_view metric) { return replaced_all(metric, "_", " ") + " of "; };
  for (const Rename& rename : renames())
    if (rename.kind == NameKind::metric && rename.old_name.contains('_'))
      migrated = replaced_all(migrated, spelt(rename.old_name), spelt(rename.name));
  return migrated;
}

std::string current_link(std::string_view key) {
  const auto is_old = [&](const Rename& rename) { return rename.kind == NameKind::setting && rename.old_name == key; };
  const auto found = std::ranges::find_if(renames(), is_old);
  return std::string(found != renames().end() ? found->name : key);
}

std::vector<std::string_view> released_digests(std::string_view stages_digest) {
  for (const auto& [current, released] : kReleasedDigests)
    if (current == stages_digest) return words(released);
  return {};
}

}  // namespace orrery::migration
