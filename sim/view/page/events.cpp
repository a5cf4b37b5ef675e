#include "view/page/events.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "run/run_file/event_text.h"
#include "run/run_file/looks.h"
#include "run/state_text.h"
#include "view/cards/phrases.h"
#include "view/charts/message_marks.h"
#include "view/event_prose.h"
#include "view/page/event_choice.h"
#include "view/page/pictures.h"

namespace orrery::page {

namespace {

// Base64 (RFC 4648, section 4) of a stream of bytes.
class Base64Output {
 public:
  explicit Base64Output(const TextOutput& out) : out_(out) {}
  void add(std::uint8_t byte) {
    bits_ = bits_ << 8 | byte;
    if (++held_ == 3) write(4);
  }
  void finish() {
    if (held_ > 0) {
      const int characters = held_ + 1;
      bits_ <<= 8 * (3 - held_);
      write(characters);
      text_.append(static_cast<std::size_t>(4 - characters), '=');
    }
    out_(text_);
  }

 private:
  void write(int characters) {
    constexpr std::string_view kAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    constexpr std::size_t kBlock = 1 << 16;
    for (int i = 0; i < characters; ++i) text_ += kAlphabet[bits_ >> (18 - 6 * i) & 63];
    bits_ = 0;
    held_ = 0;
    if (text_.size() < kBlock) return;
    out_(text_);
    text_.clear();
  }

  const TextOutput& out_;
  std::string text_;
  std::uint32_t bits_ = 0;
  int held_ = 0;
};

class EventWriter {
 public:
  EventWriter(const Source& source, const TextOutput& out)
      : source_(source), file_(source.file), teller_(source.file), out_(out) {
    if (source.is_long()) told_ = narrated_causes(source);
  }

  Json write() {
    const std::vector<bool> is_chosen = choose_events(source_, told_);
    const auto id_of = [&](auto position) {
      return RecordId{static_cast<std::uint64_t>(source_.run.first) + static_cast<std::uint64_t>(position)};
    };
    for (auto from = is_chosen.begin(), to = from; from != is_chosen.end(); from = to) {
      to = std::find(from, is_chosen.end(), !*from);
      if (*from)
        for_each_event({file_, id_of(from - is_chosen.begin()), id_of(to - is_chosen.begin() - 1)},
                       [this](const run_file::Event& event) { add_event(event); });
      else
        add_gap(static_cast<std::uint64_t>(to - from));
    }
    out_.finish();
    return {{"kinds", std::move(kinds_)},
            {"texts", std::move(texts_)},
            {"count", count_},
            {"passages", passages_of(source_)},
            {"tickSteps", tick_steps(source_.end - source_.begin)}};
  }

 private:
  void add_event(const run_file::Event& event) {
    const Record& record = event.record;
    ++count_;
    add(kind_of(event));
    add(static_cast<std::uint64_t>((record.time - before_).nanoseconds()));
    before_ = record.time;
    add(record.node == kNoNode ? 0 : index(record.node) + 1);
    add(record.peer == kNoNode ? 0 : index(record.peer) + 1);
    add(record.cause == kNoCause ? 0
                                 : static_cast<std::uint64_t>(record.id) - static_cast<std::uint64_t>(record.cause));
    if (is_traffic(record.kind))
      add(static_cast<std::uint64_t>((record.time - record.as<records::Traffic>().began).nanoseconds()));
    add(text_of(event));
  }

  void add_gap(std::uint64_t length) {
    count_ += length;
    add(0);
    add(length);
  }

  void add(std::uint64_t number) {
    constexpr std::uint64_t kMore = 128;
    for (; number >= kMore; number /= kMore) out_.add(static_cast<std::uint8_t>(number % kMore + kMore));
    out_.add(static_cast<std::uint8_t>(number));
  }

  std::size_t kind_of(const run_file::Event& event) {
    const Record& record = event.record;
    const bool is_message = record.kind == RecordKind::delivered || record.kind == RecordKind::dropped;
    MessageLook look{};
    bool refuses = false, is_retry = false;
    NameId reason = kNoName;
    if (is_message) {
      std::optional<run_file::Event> cause;
      look = run_file::look_of(event, [&](RecordId id) { return (cause = file_.event(id)) ? &*cause : nullptr; });
      refuses = run_file::is_refusal(event);
      is_retry = charts::attempt_of(event.details) > 1;
      if (record.kind == RecordKind::dropped) reason = record.as<records::Dropped>().reason;
    }
    const auto [known, is_new] =
        known_kinds_.try_emplace({record.kind, record.name, look, refuses, is_retry, reason}, kinds_.size());
    if (is_new) {
      const std::string name(record.name == kNoName ? "" : file_.name(record.name));
      Json kind{{"what", record_kind_text(record.kind)}, {"name", name}, {"takesTime", is_traffic(record.kind)}};
      if (record.kind == RecordKind::timer_fired) kind["awaited"] = scene::phrase::timer(name);
      const bool is_lost = record.kind == RecordKind::dropped;
      if (is_message) {
        const charts::MessageMarks marks = charts::message_marks({look, is_lost, refuses, is_retry});
        kind["message"] = {{"hidden", view::hides(source_.hidden, file_, record.name, look)},
                           {"lost", is_lost ? file_.name(reason) : ""},
                           {"line", Json::parse(style_text(marks.line))},
                           {"reach", marks.reach}};
        if (marks.end) kind["message"]["end"] = Json::parse(style_text(*marks.end));
      }
      kinds_.push_back(std::move(kind));
    }
    return known->second;
  }

  std::size_t text_of(const run_file::Event& event) {
    const Record& record = event.record;
    std::string text;
    if (record.kind == RecordKind::state)
      text = state_text(file_.info(), record);
    else if (!source_.is_long() || told_.contains(record.id))
      text = (record.kind == RecordKind::timer_fired ? view::proseOf(file_, teller_, event) : teller_.tell(event)).text;
    else
      return 0;
    const auto [known, is_new] = known_texts_.try_emplace(std::move(text), texts_.size() + 1);
    if (is_new) texts_.push_back(known->first);
    return known->second;
  }

  const Source& source_;
  const run_file::RunFile& file_;
  run_file::EventTeller teller_;
  Base64Output out_;
  std::set<RecordId> told_;
  std::map<std::tuple<RecordKind, NameId, MessageLook, bool, bool, NameId>, std::size_t> known_kinds_;
  std::map<std::string, std::size_t> known_texts_;
  Json kinds_ = Json::array({Json{{"what", "omitted"}, {"name", ""}, {"takesTime", false}}}), texts_ = Json::array();
  Instant before_ = source_.begin;
  std::uint64_t count_ = 0;
};

}  // namespace

Json write_events(const Source& source, const TextOutput& out) { return EventWriter(source, out).write(); }

}  // namespace orrery::page
