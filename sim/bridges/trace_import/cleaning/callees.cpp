#include <array>

#include "base/text/ascii.h"
#include "bridges/trace_import/cleaning/calls.h"
#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

// For each key, a call with the most common callee.
class Examples {
 public:
  explicit Examples(const Calls& calls) : calls_(calls) {}

  // Only keys that are wanted take memory.
  void want(Key key) { best_.set(key, kNone); }
  void offer(Key key, Index call) {
    Index* best = best_.find(key);
    if (key == 0 || best == nullptr) return;
    const std::uint32_t votes = votes_.add(key_of({key, calls_[call].operation_key()}));
    if (*best == kNone || votes > votes_[key_of({key, calls_[*best].operation_key()})]) *best = call;
  }
  const Call* find(Key key) const {
    const Index* best = best_.find(key);
    return best == nullptr || *best == kNone ? nullptr : &calls_[*best];
  }

 private:
  const Calls& calls_;
  Counts votes_;
  FlatTable<Index> best_;
};

// The ways in which two client spans can be alike, from the closest on. 0: it does not apply.
constexpr std::size_t kSameOperationKeys = 4;
std::array<Key, 6> likeness_keys(const Call& call, TextId caller) {
  const CallerView& view = call.view;
  // A library can give one name to all its spans, so only a route, a method or a path outweighs another address.
  const bool names_operation = view.name_source == NameSource::declared || view.name_source == NameSource::url;
  const bool is_addressed_only = !names_operation && view.peer == 0 && call.address != 0;
  return {
      key_of({1, caller, view.name, call.method, view.peer, call.address, view.wrapper}),
      key_of({2, caller, view.name, call.method, view.peer, call.address}),
      is_addressed_only ? 0 : key_of({3, caller, view.name, view.peer, view.wrapper}),
      is_addressed_only ? 0 : key_of({4, view.name_source == NameSource::declared ? 0 : caller, view.name, view.peer}),
      call.address == 0 ? 0 : key_of({5, view.peer, call.address}),
      view.peer == 0 ? 0 : key_of({6, view.peer})};
}

void follow_example(Call& call, const Call& example, bool is_same_operation) {
  call.service = example.service;
  call.kind = example.kind;
  if ((is_same_operation || call.name_source == NameSource::generic) && call.can_have_method_of(example)) {
    call.operation = example.operation;
    if (call.method == 0) call.method = example.method;
    call.name_source = example.name_source;
    call.purpose = std::max(call.purpose, example.purpose);
  }
  // Some libraries set no error when the connection fails.
  if (is_same_operation && call.status == Status::ok && example.view.has_response && !call.view.has_response)
    call.status = Status::error;
}

// A driver can omit the attributes of a database from some spans, such as those of a batch or a commit.
void find_unmarked_queries(Calls& calls) {
  const auto target_of = [&](const Call& call) {
    return key_of({calls[call.parent].service, call.view.peer, call.address});
  };
  Counts queries;
  for (const Call& call : calls)
    if (call.kind == PeerKind::database && call.has_caller_span && call.view.peer != 0) queries.add(target_of(call));
  for (Call& call : calls)
    if (call.is_unanswered() && queries[target_of(call)] > 0) call.kind = PeerKind::database;
}

void name_after_answered_calls(Calls& calls) {
  Examples examples(calls);
  const auto keys_of = [&](const Call& call) { return likeness_keys(call, calls[call.parent].service); };
  const auto needs_name = [](const Call& call) {
    return call.callee == Callee::unseen && call.kind != PeerKind::topic;
  };
  for (const Call& call : calls)
    if (needs_name(call))
      for (const Key key : keys_of(call)) examples.want(key);
  for (Index i = 0; i < calls.size(); ++i)
    if (calls[i].has_caller_span && calls[i].callee != Callee::unseen)
      for (const Key key : keys_of(calls[i])) examples.offer(key, i);
  for (Call& call : calls) {
    if (!needs_name(call)) continue;
    const auto keys = keys_of(call);
    for (std::size_t level = 0; level < keys.size() && call.service == 0; ++level)
      if (const Call* example = examples.find(keys[level]); example != nullptr && example->kind >= call.kind)
        follow_example(call, *example, level < kSameOperationKeys);
  }
}

// Equal for "cart", "CartService" and "cart-service".
Key spelling_key(std::string_view name) {
  std::string letters = ascii::lower(name);
  std::erase_if(letters, [](char c) { return c == '-' || c == '_'; });
  if (letters.ends_with("service")) letters.resize(letters.rfind("service"));
  return hash64(letters);
}

// "Cart" for "shop.Cart/Add". Empty for other names.
std::string rpc_service(std::string_view name) {
  if (name.find(' ') != std::string_view::npos || name.find('/') == std::string_view::npos) return {};
  name = name.substr(0, name.rfind('/'));
  name.remove_prefix(name.find_last_of("./") + 1);
  return !name.empty() && ascii::is_upper(name[0]) ? std::string(name) : "";
}

class KnownServices {
 public:
  KnownServices(const Calls& calls, TextTable& texts) : texts_(texts) {
    for (const Call& call : calls) {
      if (call.callee == Callee::unseen || services_.contains(key_of({call.service}))) continue;
      services_.set(key_of({call.service}), call.service);
      services_.set(spelling_key(texts[call.service]), call.service);
    }
    for (const Call& call : calls) {
      const TextId service = call.callee == Callee::server ? call.service : call.is_unanswered() ? call.view.peer : 0;
      if (service == 0 || call.name_source == NameSource::generic) continue;
      const TextId* earlier = by_operation_.find(call.operation);
      by_operation_.set(call.operation, earlier == nullptr || *earlier == service ? service : 0);
    }
  }

  TextId callee_of(const Call& call, TextId caller) {
    TextId peer = call.view.peer;
    if (const TextId* only = by_operation_.find(call.operation); peer == 0 && only != nullptr && *only != caller)
      peer = *only;
    if (peer == 0 && call.name_source == NameSource::declared) peer = texts_.add(rpc_service(texts_[call.operation]));
    if (peer == 0) return texts_.add(safe_name(std::string(kNamelessPeer) + texts_[caller]));
    if (services_.contains(key_of({peer}))) return peer;
    // "cart.shop" is a service in a namespace, but "api.example.com" is not the service "api".
    std::string_view host = texts_[peer];
    if (host.find('.') == host.rfind('.')) host = host.substr(0, host.find('.'));
    const TextId* known = services_.find(spelling_key(host));
    return known != nullptr && *known != caller ? *known : peer;
  }

 private:
  TextTable& texts_;
  FlatTable<TextId> services_;
  FlatTable<TextId> by_operation_;  // 0: several services have it
};

void name_after_peers(Calls& calls, TextTable& texts) {
  KnownServices known(calls, texts);
  FlatTable<TextId> messages;  // an operation of each topic
  for (Call& call : calls) {
    if (call.service != 0) continue;
    const TextId caller = call.parent == kNone ? 0 : calls[call.parent].service;
    if (call.kind == PeerKind::service)
      call.service = known.callee_of(call, caller);
    else
      call.service = call.view.peer != 0 ? call.view.peer : caller;  // separate_kinds() adds a word
    if (call.kind == PeerKind::topic && call.operation != 0) messages.set(call.service, call.operation);
  }
  for (Call& call : calls)
    if (call.kind == PeerKind::topic && call.operation == 0)
      call.operation = messages.contains(call.service) ? *messages.find(call.service) : texts.add("message");
}

}  // namespace

void name_callees(Calls& calls, TextTable& texts) {
  find_unmarked_queries(calls);
  name_after_answered_calls(calls);
  name_after_peers(calls, texts);
}

// A database with spans of its own is a service if it makes calls or starts traces.
void separate_kinds(Calls& calls, TextTable& texts) {
  Counts active, queried, uses;
  for (const Call& call : calls) {
    const Call& actor = call.parent == kNone ? call : calls[call.parent];
    if (actor.kind != PeerKind::topic) active.add(actor.service);
    if (call.parent != kNone && actor.kind == PeerKind::topic) active.add(call.service);
    if (call.kind == PeerKind::database && call.callee != Callee::unseen) queried.add(call.service);
  }
  for (Call& call : calls) {
    if (call.kind != PeerKind::topic && active[call.service] == 0 && queried[call.service] > 0)
      call.kind = PeerKind::database;
    else if (call.callee != Callee::unseen)
      call.kind = PeerKind::service;
    if (call.kind == PeerKind::service) active.add(call.service);
    if (call.kind != PeerKind::topic) uses.add(call.service);
  }
  for (Call& call : calls) {
    if (call.kind == PeerKind::database && active[call.service] > 0)
      call.service = texts.add(safe_name("database of " + texts[call.service]));
    if (call.kind == PeerKind::topic && uses[call.service] > 0)
      call.service = texts.add(safe_name("topic " + texts[call.service]));
  }
}

void name_forwarded_requests(Calls& calls, TextTable& texts) {
  // A proxy's operation sends each request on to one service, perhaps with retries. A few may also need other calls.
  constexpr std::uint32_t kForwardedPerOther = 10;
  std::vector<Index> first_child(calls.size(), kNone);
  Counts forwarded, other;
  for (Index i = 0; i < calls.size(); ++i) {
    const Index parent = calls[i].parent;
    if (parent == kNone || calls[parent].name_source != NameSource::generic) continue;
    if (first_child[parent] == kNone) first_child[parent] = i;
    const bool is_same =
        calls[i].kind == PeerKind::service && calls[i].operation_key() == calls[first_child[parent]].operation_key();
    (is_same ? forwarded : other).add(calls[parent].operation_key());
  }
  // pair_spans() puts each call after its parent.
  for (std::size_t i = calls.size(); i-- > 0;) {
    Call& call = calls[i];
    const Key key = call.operation_key();
    if (first_child[i] != kNone && call.kind == PeerKind::service && forwarded[key] > kForwardedPerOther * other[key]) {
      const Call& child = calls[first_child[i]];
      if (child.name_source != NameSource::generic && child.service != call.service) {
        call.operation = child.operation;
        call.name_source = child.name_source;
        call.purpose = std::max(call.purpose, child.purpose);
      }
    }
    if (call.operation == 0) call.operation = texts.add(call.kind == PeerKind::database ? "query" : "request");
  }
}

}  // namespace orrery::trace_import::cleaning
