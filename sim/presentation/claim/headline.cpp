#include <algorithm>

#include "presentation/claim/chapters.h"
#include "presentation/claim/framing.h"

namespace orrery::scene {

std::string headline_of(const ContentReader& reader, const Content& content) {
  std::vector<Condition> conditions = content.conditions;
  std::ranges::stable_sort(conditions, {}, &Condition::rank);
  std::string headline;
  for (const Condition& condition : conditions)
    if (headline.empty() || headline.size() + condition.text.size() < 110)
      headline.append(headline.empty() ? "" : " ").append(sentence_case(reader.file(), condition.text)).append(".");
  return headline;
}

}  // namespace orrery::scene
