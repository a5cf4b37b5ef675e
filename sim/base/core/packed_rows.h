// Lossless, compact containers for the integers that a run remembers about each of its operations.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace orrery {

// Immutable rows in frame-of-reference encoding: a cell has only the bits that the range of its column needs.
template <std::size_t Columns>
class PackedRows {
 public:
  using Row = std::array<std::int64_t, Columns>;

  // Requires at least one row.
  explicit PackedRows(std::span<const Row> rows) : size_(rows.size()) {
    for (std::size_t column = 0; column < Columns; ++column) {
      const auto [low, high] = std::ranges::minmax_element(rows, {}, [&](const Row& row) { return row[column]; });
      bases_[column] = static_cast<std::uint64_t>((*low)[column]);
      const auto width = std::bit_width(static_cast<std::uint64_t>((*high)[column]) - bases_[column]);
      offsets_[column + 1] = static_cast<std::uint16_t>(offsets_[column] + width);
    }
    words_.resize(size_ * offsets_.back() / 64 + 2);  // every access touches two words
    for (std::size_t row = 0; row < size_; ++row)
      for (std::size_t column = 0; column < Columns; ++column) {
        const std::size_t bit = row * offsets_.back() + offsets_[column];
        const std::uint64_t cell = static_cast<std::uint64_t>(rows[row][column]) - bases_[column];
        words_[bit / 64] |= cell << (bit % 64);
        words_[bit / 64 + 1] |= cell >> 1 >> (63 - bit % 64);
      }
  }

  std::size_t size() const { return size_; }
  // `Count` cells of a row, from column `first` on.
  template <std::size_t Count = Columns>
  std::array<std::int64_t, Count> at(std::size_t row, std::size_t first = 0) const {
    std::array<std::int64_t, Count> cells{};
    for (std::size_t column = first; column < first + Count; ++column) {
      const std::size_t bit = row * offsets_.back() + offsets_[column];
      std::uint64_t cell = words_[bit / 64] >> (bit % 64) | words_[bit / 64 + 1] << 1 << (63 - bit % 64);
      if (const int width = offsets_[column + 1] - offsets_[column]; width < 64)
        cell &= (std::uint64_t{1} << width) - 1;
      cells[column - first] = static_cast<std::int64_t>(cell + bases_[column]);
    }
    return cells;
  }

 private:
  std::size_t size_;
  std::array<std::uint64_t, Columns> bases_{};
  std::array<std::uint16_t, Columns + 1> offsets_{};  // of the columns within a row, in bits
  std::vector<std::uint64_t> words_;
};

// A sorted map that buffers its latest entries and merges them into packed blocks. An entry takes a few bytes if
// neighbouring keys have similar cells, so a key should begin with a counter, such as the number of an operation.
template <std::size_t Keys, std::size_t Values = 1>
class PackedMap {
 public:
  using Key = std::array<std::int64_t, Keys>;
  using Value = std::array<std::int64_t, Values>;

  std::optional<Value> find(const Key& key) const {
    if (const auto found = buffer_.find(key); found != buffer_.end()) return found->second;
    const auto block = blocks_.lower_bound(key);
    if (block == blocks_.end()) return std::nullopt;
    const Block& rows = block->second;
    std::size_t row = 0;
    for (std::size_t step = std::bit_floor(rows.size()); step > 0; step /= 2)
      if (row + step < rows.size() && rows.template at<Keys>(row + step) <= key) row += step;
    return rows.template at<Keys>(row) == key ? std::optional(rows.template at<Values>(row, Keys)) : std::nullopt;
  }
  void set(const Key& key, const Value& value = {}) {
    buffer_.insert_or_assign(buffer_.end(), key, value);
    // Random keys rewrite every block, so the buffer grows with the map to keep the amortised cost constant.
    if (buffer_.size() < std::max(kBufferedLeast, kBufferedPerBlock * blocks_.size())) return;
    while (!buffer_.empty()) merge_next_block();
  }

 private:
  using Block = PackedRows<Keys + Values>;
  static constexpr std::size_t kBlockSize = 256, kBufferedLeast = 1024, kBufferedPerBlock = 8;

  // Rewrites the block of the buffer's first key. The last block also takes all keys beyond it.
  void merge_next_block() {
    auto block = blocks_.lower_bound(buffer_.begin()->first);
    if (block == blocks_.end() && !blocks_.empty()) --block;
    const bool is_last = blocks_.empty() || std::next(block) == blocks_.end();
    const std::size_t size = blocks_.empty() ? 0 : block->second.size();
    std::vector<typename Block::Row> rows;
    for (std::size_t old = 0; old < size || (is_last && !buffer_.empty());) {
      if (buffer_.empty() || (old < size && block->second.template at<Keys>(old) < buffer_.begin()->first)) {
        rows.push_back(block->second.at(old++));
        continue;
      }
      const auto entry = buffer_.extract(buffer_.begin());
      if (old < size && block->second.template at<Keys>(old) == entry.key()) ++old;
      std::ranges::copy(entry.mapped(), std::ranges::copy(entry.key(), rows.emplace_back().begin()).out);
    }
    if (size > 0) blocks_.erase(block);
    for (std::span<const typename Block::Row> rest = rows; !rest.empty();) {
      const Block packed(rest.size() < 2 * kBlockSize ? rest : rest.first(kBlockSize));
      blocks_.emplace(packed.template at<Keys>(packed.size() - 1), packed);
      rest = rest.subspan(packed.size());
    }
  }

  std::map<Key, Value> buffer_;
  std::map<Key, Block> blocks_;  // by their last key
};

}  // namespace orrery
