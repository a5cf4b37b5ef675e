// Which clients watch which subjects, such as keys or paths, indexed in both directions.
#pragma once

#include <map>
#include <set>
#include <utility>

namespace orrery::coordination {

template <class Subject, class Watcher>
class WatchIndex {
 public:
  const std::map<Subject, std::set<Watcher>>& by_subject() const { return by_subject_; }

  void add(const Subject& subject, const Watcher& watcher) {
    by_subject_[subject].insert(watcher);
    by_watcher_[watcher].insert(subject);
  }
  // Removes the watches on a subject, and returns their watchers.
  std::set<Watcher> take(const Subject& subject) { return take(subject, by_subject_, by_watcher_); }
  void remove(const Watcher& watcher) { take(watcher, by_watcher_, by_subject_); }

 private:
  template <class Key, class Value>
  static std::set<Value> take(const Key& key, std::map<Key, std::set<Value>>& forward,
                              std::map<Value, std::set<Key>>& backward) {
    auto taken = forward.extract(key);
    if (!taken) return {};
    for (const Value& value : taken.mapped()) {
      const auto keys = backward.find(value);
      keys->second.erase(key);
      if (keys->second.empty()) backward.erase(keys);
    }
    return std::move(taken.mapped());
  }

  std::map<Subject, std::set<Watcher>> by_subject_;
  std::map<Watcher, std::set<Subject>> by_watcher_;
};

}  // namespace orrery::coordination
