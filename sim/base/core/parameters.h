// Parameters of a node kind, a fault or a policy, declared once. Validation of scenario files, `orrery describe`, the
// JSON Schema, the knobs of the window and the reference all come from this one declaration.
//
//   const Parameters Raft::parameters{
//       {"election_timeout", ParameterType::duration_range, "150ms..300ms", "1ms..1h", "drawn anew at every reset"},
//       {"pre_vote", ParameterType::boolean, "false", "", "ask before campaigning (dissertation, section 9.6)"}};
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/distribution.h"
#include "base/core/ids.h"
#include "base/core/message.h"
#include "base/core/name.h"
#include "base/core/setting_effects.h"
#include "base/core/time.h"
#include "base/core/value_files.h"

namespace orrery {

// How a parameter's text is read; value_text.h has the grammar of each.
enum class ParameterType : std::uint8_t {
  boolean,         // true | false
  integer,         // 5
  number,          // 0.99
  percent,         // 99.9%
  duration,        // 150ms
  duration_range,  // 150ms..300ms
  rate,            // 5/s
  size,            // 16KiB
  bandwidth,       // 10Gbit/s
  choice,          // one of the words that `range` lists: "lan|wan"
  name,            // [a-z][a-z0-9-]*
  group_name,      // another group of the scenario; `range` lists the kinds that it may have: "raft|service"
  text,            // anything
  distribution,    // of durations: `1ms`, `uniform 1ms..3ms`, `exponential mean=5ms`
  form,            // one of the parameter's `forms`: `poisson rate=100/s`
  trace,           // x.csv: a file of arrivals (base/core/trace.h)
  shares,          // { get: 80%, put: 20% } of the words that `range` lists: "get|put"; they add up to 100%
  section,         // the parameters below it, "retry.backoff" below "retry", stand or fall together

  size_distribution,  // `1kB`, `lognormal median=2kB sigma=1` (base/core/message_size.h)
  statistic,          // `mean`, `p95`; its value is the name (base/core/statistic.h)
  cores,              // `500m` or `0.5`; read it with number()
  memory,             // a size, also in the units of Kubernetes: `256Mi`, `128M`, `1000000`
  ratio,              // a percentage that may exceed 100%
  count_or_percent,   // `1` or `25%`; read it with count_of()
  label,              // `GET /cart`: the name of an operation (base/core/labels.h)
};
constexpr bool is_distribution(ParameterType type) {
  return type == ParameterType::distribution || type == ParameterType::size_distribution;
}
constexpr SampleKind sample_kind(ParameterType type) {
  return type == ParameterType::size_distribution ? SampleKind::size : SampleKind::duration;
}
std::string_view type_text(ParameterType type);  // "duration range"
std::string a_type_text(ParameterType type);     // "a duration range", "an integer"

struct Forms;  // base/core/form.h
struct Trace;  // base/core/trace.h

struct DurationRange {
  Duration low, high;
  friend constexpr bool operator==(DurationRange, DurationRange) = default;
};

// What a group has to do with another group that it names (parts/kit/system_graph.h).
enum class LinkType : std::uint8_t {
  none,
  calls,         // sends requests to a server
  writes_to,     // of the groups that it calls, this one gets the writes
  stores_in,     // executes operations, but keeps their data in this store
  synced_by,     // this group copies data among the groups that it calls
  reads,         // consumes the events of a source
  publishes,     // sends messages to a broker
  dead_letters,  // sends the events that it gives up on to a broker
  connects,      // has a session with a broker; later text settings of type `reads` or `publishes` name its topics
  uses,          // anything else, such as a directory or a coordinator; the default of ParameterType::group_name
};

struct Parameter {
  std::string_view path;  // "election_timeout"; a dot opens a group: "disk.sync"
  ParameterType type;
  std::string_view default_text;  // in the scenario language; empty: it must be given; see is_optional for "none"
  std::string_view range;  // allowed values: "1ms..1h" (both ends included, either may be empty); words for a choice
  std::string_view help;   // one line, no full stop
  SettingEffects effects = {};
  const Forms* forms = nullptr;  // of ParameterType::form
  LinkType link = LinkType::none;
  std::string_view no_limit = {};  // of a duration or an integer: the word for kNoTimeLimit or kNoCountLimit
};

// No run reaches these values. They are finite, so comparisons and sums need no special case.
inline constexpr Duration kNoTimeLimit = Duration::seconds(500'000'000);
inline constexpr std::int64_t kNoCountLimit = 1'000'000'000;
// Also true for what is left of kNoTimeLimit at any time of a run.
constexpr bool is_unlimited(Duration time) { return time > kNoTimeLimit / 2; }
constexpr bool is_unlimited(std::int64_t count) { return count >= kNoCountLimit; }

constexpr Parameter or_no_limit(std::string_view word, Parameter setting) {
  setting.no_limit = word;
  return setting;
}

constexpr Parameter as_link(LinkType type, Parameter setting) {
  setting.link = type;
  return setting;
}

// As the range of a text: it is a map with keys of the user's choice. Its value has one line "key=value" for each.
inline constexpr std::string_view kAnyKeys = "any keys";
// As the range of a text: commas separate its items. In any other text that is written as a list, spaces do.
inline constexpr std::string_view kCommaSeparated = "comma-separated";
// As the range of a section: many kinds have the same one, as their last settings. The reference, the schema and forms
// list it once, and the settings below it have no values, not even defaults, while it is absent.
inline constexpr std::string_view kSharedSection = "shared";

// True where the default is `none`: nothing is set unless it is given, and `none` unsets it. Not of choices, names and
// texts, where `none` is a word like any other.
bool is_optional(const Parameter& parameter);
// What is expected where a value of the parameter stands: "a duration", "arrivals such as poisson rate=100/s".
std::string expected_text(const Parameter& parameter);

class ParameterValues;

// A value of ParameterType::form: the name of the form and what it was given.
struct FormValue {
  std::string_view name;  // of Form::name
  std::shared_ptr<const ParameterValues> arguments;
};

// A value of ParameterType::shares, in the order of the declared words; fractions that add up to 1. What is not
// mentioned has 0.
using Shares = std::vector<std::pair<std::string_view, double>>;

// A value of any ParameterType. Percent is a fraction (0.999), rate per second, bandwidth bytes per second; of a
// section that it is there.
using ParameterValue = std::variant<bool, std::int64_t, double, Duration, DurationRange, std::string, Distribution,
                                    FormValue, Shares, std::shared_ptr<const Trace>>;

// What is wrong with a value, in one phrase: "expected a duration such as 150ms (at least 1ms), found '150'".
struct ValueError {
  std::string text;
};

class Parameters {
 public:
  Parameters() = default;
  Parameters(std::initializer_list<Parameter> list) : Parameters(std::vector<Parameter>(list)) {}
  explicit Parameters(std::vector<Parameter> list);

  const Parameter* find(std::string_view path) const;
  const Parameter* section_above(std::string_view path) const;  // the innermost; nullptr if there is none
  auto begin() const { return list_.begin(); }
  auto end() const { return list_.end(); }
  bool empty() const { return list_.empty(); }
  // All but the settings below a shared section (kSharedSection), and only those.
  std::span<const Parameter> own() const { return list_.first(own_count_); }
  std::span<const Parameter> shared() const { return list_.subspan(own_count_); }

 private:
  std::shared_ptr<const std::vector<Parameter>> storage_;  // copies share it
  std::span<const Parameter> list_;
  std::size_t own_count_ = 0;
};

// Reads `text` as the parameter says and holds it against its range. `files` reads a file that it names.
tl::expected<ParameterValue, ValueError> read_parameter(const Parameter& parameter, std::string_view text,
                                                        const ValueFiles& files = {});

// Holds a value of the parameter's type against its range; `text` is what the error says was found. Both ends of a
// duration range are held against it; of a distribution, its mean and the least duration that it can give.
tl::expected<void, ValueError> check_range(const Parameter& parameter, const ParameterValue& value,
                                           std::string_view text);

// The words that a choice or shares allow, in the order of their declaration.
std::vector<std::string_view> choice_words(const Parameter& parameter);
// The range of shares ends with "|...": names of the user's choice are allowed too.
bool allows_other_words(const Parameter& parameter);
// A copy that lives as long as the process, for a Name or a word of Shares that the user has chosen.
std::string_view kept_text(std::string_view text);

struct Call;
// parts/kit/system_graph.h
class SystemGraph;
struct GroupSpec;
namespace steps {
struct Handler;  // parts/kit/steps.h
}

// The values of all the parameters of one declaration, and the calls of a node to others. Reading one that was not
// declared, or as another type, is a bug. Copies share one memory until one of them is changed: every node of a group
// may keep its values.
class ParameterValues {
 public:
  ParameterValues() : ParameterValues(Parameters()) {}
  explicit ParameterValues(const Parameters& declared);  // every default; what has none stays unset
  // For tests and code: `ParameterValues(Raft::parameters, {{"heartbeat", "10ms"}})`. Bad text is a bug.
  ParameterValues(const Parameters& declared,
                  std::initializer_list<std::pair<std::string_view, std::string_view>> texts);

  tl::expected<void, ValueError> set(std::string_view path, std::string_view text, const ValueFiles& files = {});
  // For what no scalar text says, such as a mixture: the value must be of the declared type; it is held against the
  // range.
  tl::expected<void, ValueError> set_value(std::string_view path, ParameterValue value, std::string_view text);
  bool has(std::string_view path) const;
  // Says that a section is there, with the defaults of what is below it. Giving a value below it says so too.
  void include(std::string_view section);
  // Whether a section above the path is absent.
  bool is_left_out(std::string_view path) const;
  // The paths that are required and unset; what is below a section that is not there is not required.
  std::vector<std::string_view> missing() const;
  // The text that the value was read from, default or given.
  std::string_view text(std::string_view path) const;

  bool boolean(std::string_view path) const { return get<bool>(path); }
  std::int64_t integer(std::string_view path) const { return get<std::int64_t>(path); }
  double number(std::string_view path) const {
    return get<double>(path);
  }  // also percent (fraction), rate (1/s), bandwidth (B/s)
  // Of ParameterType::count_or_percent: the count, or the percentage of `total`.
  enum class Rounding : std::uint8_t { down, up };
  std::int64_t count_of(std::string_view path, std::int64_t total, Rounding rounding) const;
  Duration duration(std::string_view path) const { return get<Duration>(path); }
  DurationRange duration_range(std::string_view path) const { return get<DurationRange>(path); }
  Bytes size(std::string_view path) const { return get<std::int64_t>(path); }
  const std::string& word(std::string_view path) const { return get<std::string>(path); }  // choice, name, text
  const Distribution& distribution(std::string_view path) const { return get<Distribution>(path); }
  const FormValue& form(std::string_view path) const { return get<FormValue>(path); }
  const std::shared_ptr<const Trace>& trace(std::string_view path) const {
    return get<std::shared_ptr<const Trace>>(path);
  }
  const Shares& shares(std::string_view path) const { return get<Shares>(path); }

  // Whom the node calls and with which policies (parts/calls/policies.h), in the order of the scenario file.
  std::span<const Call> calls() const;
  void add_call(Call call);
  // The setting `handles`; nullptr without it.
  using Handlers = std::shared_ptr<const std::vector<steps::Handler>>;
  const Handlers& handlers() const { return content_->handlers; }
  void set_handlers(Handlers handlers) { own().handlers = std::move(handlers); }

  // The scenario that the values belong to, and their group in it; nullptr outside a scenario.
  const SystemGraph* system() const { return content_->system.get(); }
  const GroupSpec* group() const { return content_->group; }
  void set_system(std::shared_ptr<const SystemGraph> system, const GroupSpec* group) {
    own().system = std::move(system);
    content_->group = group;
  }

  const Parameters& declared() const { return content_->declared; }

 private:
  struct Entry {
    std::string path;
    std::string text;
    ParameterValue value;
  };
  struct Content {
    Parameters declared;
    std::vector<Entry> entries;
    std::vector<Call> calls;
    std::shared_ptr<const SystemGraph> system = {};
    const GroupSpec* group = nullptr;
    Handlers handlers = {};
  };
  // The content, to be changed: no other copy sees it.
  Content& own();
  const Entry& entry(std::string_view path) const;
  void store(std::string_view path, ParameterValue value, std::string_view text);
  void store_defaults(std::span<const Parameter> parameters);
  void include_section_of(std::string_view path);
  template <class T>
  const T& get(std::string_view path) const {
    const T* value = std::get_if<T>(&entry(path).value);
    ORRERY_CHECK(value != nullptr, "a parameter to be read as its declared type");
    return *value;
  }
  std::shared_ptr<Content> content_;
};

// A node's calls to the nodes of one group.
struct Call {
  std::string target;  // the group
  ParameterValues policies;
  bool has_when = false;  // the scenario sets that policy
};

// What an operator tells a node. peer: whom it is about, or kNoNode; value: how much, such as a weight, or 0.
struct Order {
  Name what;
  NodeId peer = kNoNode;
  std::int64_t value = 0;
};

// What an operator changes of a node while it runs, in the words of the scenario.
struct ConfigurationChange {
  std::string path;  // below the node's group: "calls.backend.timeout"
  std::string text;  // "100ms"
};

inline std::span<const Call> ParameterValues::calls() const { return content_->calls; }
inline void ParameterValues::add_call(Call call) { own().calls.push_back(std::move(call)); }

}  // namespace orrery
