// Filters the names of all calls. Names that then have the same text become one, unless they behave differently.
#include <algorithm>

#include <fmt/format.h>

#include "bridges/trace_import/cleaning/behaviour.h"
#include "bridges/trace_import/cleaning/calls.h"
#include "bridges/trace_import/cleaning/name_filter.h"
#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

// How many of the names with one text are compared. The bound keeps the work linear.
constexpr std::size_t kComparedMax = 100;

// "{id2}" in place of the last "{id}", for the second behaviour.
std::string with_number(std::string text, std::size_t number) {
  const std::size_t at = text.rfind(kIdPlaceholder);
  if (number == 1 || at == std::string::npos) return text;
  return safe_name(text.replace(at, kIdPlaceholder.size(), fmt::format("{{id{}}}", number)));
}

using CallField = TextId Call::*;

// Rewrites one field of the calls: their service or their operation.
class Renaming {
 public:
  Renaming(Calls& calls, CallField field, const Vocabulary& vocabulary, TextTable& texts)
      : calls_(calls), field_(field), vocabulary_(vocabulary), texts_(texts) {}

  void add(Index call, TextId scope) {
    const Key key = key_of({scope, calls_[call].*field_});
    if (members_[key].empty()) names_.push_back({scope, calls_[call].*field_});
    members_.add(key, call);
  }

  void apply(Pseudonyms& pseudonyms) {
    for (Index i = 0; i < names_.size(); ++i) names_[i].count = static_cast<std::uint32_t>(members_.all()[i].size());
    results_ = filter_names(names_, vocabulary_, texts_, pseudonyms);
    Groups namesakes;
    for (Index i = 0; i < names_.size(); ++i)
      if (names_[i].count >= kBehaviourCallsMin) namesakes.add(key_of({names_[i].scope, hash64(results_[i])}), i);
    for (const std::vector<Index>& names : namesakes.all())
      if (names.size() > 1) tell_apart(names);
    if (field_ == &Call::service) mark_merged_peers();
    for (Index i = 0; i < names_.size(); ++i) {
      const TextId text = texts_.add(safe_name(results_[i]));
      if (text == names_[i].name) continue;
      for (const Index call : members_.all()[i]) {
        calls_[call].*field_ = text;
        calls_[call].has_placeholder = true;
      }
    }
  }

 private:
  void mark_merged_peers() {
    const auto result_of = [&](Index name) { return key_of({names_[name].scope, hash64(results_[name])}); };
    Counts sources;
    for (Index i = 0; i < names_.size(); ++i) sources.add(result_of(i));
    for (Index i = 0; i < names_.size(); ++i)
      if (sources[result_of(i)] > 1)
        for (const Index call : members_.all()[i]) calls_[call].guesses.add(Mess::merged_addresses);
  }

  void tell_apart(std::vector<Index> names) {
    sort_indices(names, [&](Index a, Index b) {
      return names_[a].count != names_[b].count ? names_[a].count > names_[b].count
                                                : texts_[names_[a].name] < texts_[names_[b].name];
    });
    names.resize(std::min(names.size(), kComparedMax));
    std::vector<Behaviour> behaviours;
    behaviours.reserve(names.size());
    for (const Index name : names) behaviours.push_back(behaviour_of(name));
    std::vector<const Behaviour*> distinct;
    for (std::size_t i = 0; i < names.size(); ++i) {
      const Behaviour& own = behaviours[i];
      const auto makes_other_calls = [&](const Behaviour& other) {
        return &other == &own || own.has_other_traits(other);
      };
      // A route with calls of its own has code of its own, so it is not the path of one user.
      if (vocabulary_.is_declared(names_[names[i]].name) && std::ranges::all_of(behaviours, makes_other_calls)) {
        results_[names[i]] = texts_[names_[names[i]].name];
        continue;
      }
      const auto alike = std::ranges::find_if(distinct, [&](const Behaviour* other) {
        return !own.has_other_traits(*other) && !own.has_other_length(*other);
      });
      const auto position = static_cast<std::size_t>(alike - distinct.begin());
      if (position == distinct.size()) distinct.push_back(&own);
      results_[names[i]] = with_number(results_[names[i]], position + 1);
    }
  }

  // The traits of an operation are its calls. Those of a peer are also its operation and its caller.
  Behaviour behaviour_of(Index name) {
    if (children_.all().empty())
      for (Index i = 0; i < calls_.size(); ++i) children_.add(calls_[i].parent, i);
    std::vector<Behaviour::Sample> samples;
    for (const Index i : members_.all()[name]) {
      const Call& call = calls_[i];
      Behaviour::Sample& sample = samples.emplace_back();
      sample.length = call.at_callee.length();
      for (const Index child : children_[i]) sample.traits.push_back(trait_of(calls_[child]));
      if (field_ != &Call::service) continue;
      sample.traits.push_back(pattern_of(call.operation));
      if (call.parent != kNone) sample.traits.push_back(trait_of(calls_[call.parent]));
    }
    return Behaviour(samples);
  }

  Key trait_of(const Call& call) { return key_of({pattern_of(call.service), pattern_of(call.operation)}); }

  Key pattern_of(TextId name) {
    if (!patterns_.contains(name)) patterns_.set(name, name_pattern(texts_[name], vocabulary_));
    return *patterns_.find(name);
  }

  Calls& calls_;
  CallField field_;
  const Vocabulary& vocabulary_;
  TextTable& texts_;
  std::vector<NameUse> names_;
  Groups members_;                    // the calls of each name, in the order of names_
  std::vector<std::string> results_;  // in the same order
  Groups children_;                   // by parent; filled on first use
  FlatTable<Key> patterns_;           // by TextId
};

}  // namespace

void remove_ids(Calls& calls, const Vocabulary& vocabulary, TextTable& texts, Pseudonyms& pseudonyms) {
  // Hosts, databases and topics come first, so that the operations of those that become one are compared.
  {
    Counts traced;
    for (const Call& call : calls)
      if (call.callee != Callee::unseen) traced.add(call.service);
    Renaming peers(calls, &Call::service, vocabulary, texts);
    for (Index i = 0; i < calls.size(); ++i)
      if (traced[calls[i].service] == 0) peers.add(i, static_cast<TextId>(calls[i].kind));
    peers.apply(pseudonyms);
  }
  Renaming operations(calls, &Call::operation, vocabulary, texts);
  for (Index i = 0; i < calls.size(); ++i) operations.add(i, calls[i].service);
  operations.apply(pseudonyms);
}

void hide_names(Calls& calls, TextTable& texts, Pseudonyms& pseudonyms) {
  FlatTable<TextId> hidden;
  for (const CallField field : {&Call::service, &Call::operation})
    for (Call& call : calls) {
      if (!hidden.contains(call.*field)) hidden.set(call.*field, texts.add(pseudonyms.of(texts[call.*field])));
      call.*field = *hidden.find(call.*field);
    }
}

}  // namespace orrery::trace_import::cleaning
