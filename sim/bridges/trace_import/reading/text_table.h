// Stores each text once.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/hash.h"
#include "bridges/trace_import/spans.h"

namespace orrery::trace_import {

class TextTable {
 public:
  // The texts are distinct, and the first is empty.
  explicit TextTable(std::vector<std::string> texts = {""}) : texts_(std::move(texts)) {
    for (TextId id = 0; id < texts_.size(); ++id) ids_.set(key_for(texts_[id]), id);
  }

  // Invalidates references to the texts.
  TextId add(std::string_view text) {
    const std::uint64_t key = key_for(text);
    if (const TextId* known = ids_.find(key)) return *known;
    const auto id = static_cast<TextId>(texts_.size());
    ids_.set(key, id);
    texts_.emplace_back(text);
    return id;
  }
  const std::string& operator[](TextId id) const { return texts_[id]; }
  std::size_t size() const { return texts_.size(); }
  std::vector<std::string> release() { return std::move(texts_); }

 private:
  std::uint64_t key_for(std::string_view text) const {
    std::uint64_t key = hash64(text);
    while (ids_.contains(key) && texts_[*ids_.find(key)] != text) ++key;
    return key;
  }

  std::vector<std::string> texts_;
  FlatTable<TextId> ids_;
};

}  // namespace orrery::trace_import
