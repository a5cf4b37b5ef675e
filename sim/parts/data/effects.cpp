#include "parts/data/effects.h"

#include <algorithm>
#include <utility>

namespace orrery {

namespace {
constexpr Bytes kClientSize = 16;  // a client and the number of an operation
constexpr Bytes kEffectSize = 16;  // the number of an operation and a value
}  // namespace

std::size_t Effects::count_before(const Client& client, OperationNumber operation) {
  std::size_t low = 0;
  std::size_t high = client.effects.size();
  while (low < high) {
    const std::size_t middle = (low + high) / 2;
    if (client.effects[middle].operation < operation)
      low = middle + 1;
    else
      high = middle;
  }
  return low;
}

const Effects::Effect* Effects::find(const Client& client, OperationNumber operation, IdempotencyKey key) {
  for (std::size_t place = count_before(client, operation);
       place < client.effects.size() && client.effects[place].operation == operation; ++place)
    if (client.effects[place].key == key) return &client.effects[place];
  return nullptr;
}

bool Effects::is_forgotten(const Origin& origin) const {
  const auto client = clients_.find(origin.client);
  return origin.answered_to != kRedeliverable && client != clients_.end() &&
         origin.operation <= client->second.forgotten_to;
}

std::optional<Result> Effects::past_answer(OperationNumber operation, IdempotencyKey key) const {
  const auto covers = [&](const auto& block) { return block.first <= operation && operation <= block.last; };
  const auto answer_of = [](const Past& effect) {
    const auto [ignored, entity, value, version, status] = effect;
    return Result{static_cast<AnswerStatus>(status), value, version};
  };
  for (std::size_t row = 0; covers(latest_) && row < latest_.effects.size(); ++row)
    if (latest_.effects[row].front() == key) return answer_of(latest_.effects[row]);
  for (auto block = past_.rbegin(); block != past_.rend(); ++block)
    for (std::size_t row = 0; covers(**block) && row < kBlockSize; ++row)
      if ((*block)->effects.at<1>(row).front() == key) return answer_of((*block)->effects.at(row));
  return std::nullopt;
}

void Effects::retire(OperationNumber first, OperationNumber last, const Past& effect) {
  latest_.first = latest_.effects.empty() ? first : std::min(latest_.first, first);
  latest_.last = std::max(latest_.last, last);
  latest_.effects.push_back(effect);
  if (latest_.effects.size() < kBlockSize) return;
  past_.push_back(
      std::make_shared<const FullBlock>(FullBlock{latest_.first, latest_.last, PackedRows<5>(latest_.effects)}));
  latest_ = {};
  if (past_.size() > kBlocksMax) past_.erase(past_.begin(), past_.end() - kBlocksMax);
}

std::optional<Result> Effects::answer(const Origin& origin, IdempotencyKey key) const {
  if (origin.answered_to == kRedeliverable) {
    const auto first = redeliverable_.find(key);
    if (first == redeliverable_.end()) return std::nullopt;
    Result result = first->second.answer;
    result.is_duplicate = result.status == AnswerStatus::ok && first->second.operation != origin.operation;
    return result;
  }
  const auto client = clients_.find(origin.client);
  if (client == clients_.end()) return std::nullopt;
  const Effect* known = find(client->second, origin.operation, key);
  if (known != nullptr) return known->answer;
  return origin.operation <= client->second.forgotten_to ? past_answer(origin.operation, key) : std::nullopt;
}

void Effects::remember(const Origin& origin, IdempotencyKey key, std::int64_t entity, const Result& answer) {
  const Effect effect{origin.operation, key, entity, answer};
  if (origin.answered_to == kRedeliverable)
    redeliverable_[key] = effect;
  else
    add(clients_[origin.client], effect);
}

void Effects::add(Client& client, const Effect& effect) {
  auto& effects = client.effects;
  // Operations mostly take effect in the order of their numbers.
  std::size_t place = effects.size();
  while (place > 0 && effects[place - 1].operation > effect.operation) --place;
  for (std::size_t same = place; same > 0 && effects[same - 1].operation == effect.operation; --same)
    if (effects[same - 1].key == effect.key) {
      effects[same - 1] = effect;
      return;
    }
  effects.insert(place, effect);
}

void Effects::forget(const Origin& origin) {
  if (origin.answered_to <= 0) return;
  Client& client = clients_[origin.client];
  client.forgotten_to = std::max(client.forgotten_to, origin.answered_to);
  for (; !client.effects.empty() && client.effects.front().operation <= client.forgotten_to;
       client.effects.pop_front()) {
    const auto& [operation, key, entity, answer] = client.effects.front();
    retire(operation, operation, {key, entity, answer.value, answer.version, static_cast<std::int64_t>(answer.status)});
  }
}

Effects Effects::part(const StateMachine::KeyTest& is_wanted) const {
  Effects part;
  const auto take_wanted = [&](const auto& block) {
    for (std::size_t row = 0; row < block.effects.size(); ++row)
      if (const Past effect = block.effects.at(row); is_wanted(effect[1])) part.retire(block.first, block.last, effect);
  };
  for (const auto& block : past_) take_wanted(*block);
  take_wanted(latest_);
  for (const auto& [node, client] : clients_) {
    Client& its = part.clients_[node];
    its.forgotten_to = client.forgotten_to;
    for (std::size_t i = 0; i < client.effects.size(); ++i)
      if (is_wanted(client.effects[i].entity)) its.effects.push_back(client.effects[i]);
  }
  for (const auto& [key, effect] : redeliverable_)
    if (is_wanted(effect.entity)) part.redeliverable_.emplace_hint(part.redeliverable_.end(), key, effect);
  return part;
}

void Effects::join(const Effects& part) {
  past_.insert(past_.end(), part.past_.begin(), part.past_.end());
  for (const Past& effect : part.latest_.effects) retire(part.latest_.first, part.latest_.last, effect);
  for (const auto& [node, theirs] : part.clients_) {
    Client& client = clients_[node];
    for (std::size_t i = 0; i < theirs.effects.size(); ++i) add(client, theirs.effects[i]);
    forget({node, 0, theirs.forgotten_to});
  }
  for (const auto& [key, effect] : part.redeliverable_) redeliverable_[key] = effect;
}

void Effects::drop(const StateMachine::KeyTest& is_gone) {
  *this = part([&](std::int64_t entity) { return !is_gone(entity); });
}

Bytes Effects::size() const {
  Bytes size = kEffectSize * static_cast<Bytes>(redeliverable_.size());
  for (const auto& [node, client] : clients_)
    size += kClientSize + kEffectSize * static_cast<Bytes>(client.effects.size());
  return size;
}

}  // namespace orrery
