#include "view/requests/history_chart.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "parts/kit/client_records.h"
#include "run/run_file/closing.h"
#include "view/cards/phrases.h"

namespace orrery::requests {
namespace {

using picture::Ink;

// By value. Empty unless all writes are puts, and values and versions correspond one to one.
std::map<std::int64_t, std::int64_t> versions_of_values(History history) {
  std::map<std::int64_t, std::int64_t> versions, values;
  for (const Access& one : history) {
    if (!one.is_read() && one.invoked.name != client_history::kPut.id()) return {};
    if (!one.is_ok()) continue;
    const std::int64_t value = one.value().value_or(0);
    if (versions.try_emplace(value, one.version()).first->second != one.version() ||
        values.try_emplace(one.version(), value).first->second != value || (value != 0 && one.version() == 0))
      return {};
  }
  return versions;
}

class HistoryCharter {
 public:
  HistoryCharter(const run_file::RunFile& file, const ClientRequests& requests, const Access& request, RecordId now)
      : file_(file),
        history_(requests.history_of(request)),
        is_register_(is_of_register(history_)),
        is_impossible_(request.ended.id <= now && requests.is_impossible(request)),
        staleness_(request.ended.id <= now ? requests.staleness_of(request) : nullptr) {
    // Versions are easier to read than values, but the text of a violation quotes values.
    if (!is_impossible_) versions_ = versions_of_values(history_);
    std::erase_if(history_, [&](const Access& one) { return one.invoked.id > now; });
    for (std::size_t i = 0; i < history_.size(); ++i) {
      if (history_[i].ended.id > now) history_[i] = {history_[i].invoked};
      if (history_[i].invoked.id == request.invoked.id) own_ = i;
    }
  }

  Chart make() {
    Chart chart{.title = fmt::format("History of key {}", own().key()), .is_ordinal = true};
    Part part = is_wrong() ? explain(chart) : Part();
    if (part.empty()) part = latest();
    if (!is_wrong() && is_register_) place_dots(part);
    if (!dots_.empty()) chart.note = "Each dot is an instant at which the operation can have taken effect.";
    std::map<NodeId, std::vector<Bar>> rows;
    for (const std::size_t position : part) add_bars(position, rows[history_[position].invoked.node]);
    for (auto& [client, bars] : rows) {
      std::ranges::stable_sort(bars, {}, &Bar::from);
      chart.rows.push_back({scene::phrase::node(file_, client), 0, std::move(bars)});
    }
    return chart;
  }

 private:
  const Access& own() const { return history_[own_]; }
  bool is_wrong() const { return is_impossible_ || staleness_ != nullptr; }
  const std::string& client_of(const Access& one) const { return scene::phrase::node(file_, one.invoked.node); }

  // Sets the title and the note. Empty if no small part shows the anomaly.
  Part explain(Chart& chart) {
    Part part = smallest_anomaly(history_, own_);
    if (part.size() > 1) {
      chart.title = fmt::format("Key {}: the smallest history that is not linearizable", own().key());
    } else if (is_impossible_) {
      chart.title = fmt::format("Key {}: the end of a history that is not linearizable", own().key());
      part.clear();
    } else {
      chart.title = fmt::format("Key {}: a stale read", own().key());
      is_register_ = false;
      part = stale_versions();
    }
    chart.note = fmt::format("{} got {}, {}.", client_of(own()), value_text(own()), contradiction(part));
    return part;
  }

  std::string contradiction(const Part& part) const {
    const Access* last = nullptr;
    for (const std::size_t position : part) {
      const Access& one = history_[position];
      if (one.has_failed() && part.size() == 2) return "although the write of that value failed";
      if (one.precedes(own()) && (last == nullptr || last->ended.id < one.ended.id)) last = &one;
    }
    const auto adds = [](const Access& one) { return one.invoked.name == client_history::kAdd.id(); };
    if (last != nullptr && is_register_ && std::ranges::any_of(history_, adds) &&
        (adds(own()) || last->value() < own().value()))
      return fmt::format("but the writes in between do not lead there from {}", value_text(*last));
    if (last != nullptr && own().is_read() && value_text(*last) != value_text(own()))
      return fmt::format("although {} had {} {} before this read began", client_of(*last),
                         last->is_read() ? "read" : "written", value_text(*last));
    return is_impossible_ ? "which no order of the operations explains" : "although a client had seen a newer write";
  }

  // The write of the version that was read, the first response with a newer version, and the read.
  Part stale_versions() const {
    const auto newer = std::ranges::find_if(history_, [&](const Access& one) {
      return one.precedes(own()) && one.version() > own().version() &&
             (!staleness_->misses_own || (one.invoked.node == own().invoked.node && !one.is_read()));
    });
    if (newer == history_.end()) return {};
    Part part{static_cast<std::size_t>(newer - history_.begin()), own_};
    const auto source = std::find_if(history_.begin(), newer, [&](const Access& one) {
      return one.is_ok() && !one.is_read() && one.version() == own().version();
    });
    if (source != newer) part.insert(part.begin(), static_cast<std::size_t>(source - history_.begin()));
    return part;
  }

  // The last two writes, and the last reads, that began before the request ended.
  Part latest() const {
    constexpr std::size_t kShown = 5;
    std::set<std::size_t> chosen{own_};
    for (const bool takes_reads : {false, true})
      for (std::size_t i = history_.size(); i-- > 0 && chosen.size() < (takes_reads ? kShown : 3);)
        if (history_[i].invoked.id < own().ended.id && (takes_reads || !history_[i].is_read())) chosen.insert(i);
    return {chosen.begin(), chosen.end()};
  }

  // Each operation takes effect as early as the order allows. While one is open, the order is not settled.
  void place_dots(const Part& part) {
    if (std::ranges::any_of(part, [&](std::size_t i) { return history_[i].ended.id == kNever; })) return;
    std::map<Instant, Part> gaps;
    Instant earliest;
    for (const std::size_t position : linearization(history_, part).value_or(Part())) {
      earliest = std::max(earliest, history_[position].invoked.time);
      gaps[earliest].push_back(position);
    }
    for (const auto& [after, positions] : gaps)
      for (std::size_t i = 0; i < positions.size(); ++i) {
        const double share = static_cast<double>(i + 1) / static_cast<double>(positions.size() + 1);
        const Access& one = history_[positions[i]];
        dots_[positions[i]] = {after, one.is_ok() && one.ended.time == after ? 0 : share};
      }
  }

  std::string value_text(const Access& one) const {
    if (!is_register_) return one.is_ok() && (one.version() > 0 || is_wrong()) ? fmt::format("v{}", one.version()) : "";
    const auto value = one.value();
    if (!value) return "";
    if (versions_.empty()) return std::to_string(*value);
    return versions_.contains(*value) ? fmt::format("v{}", versions_.at(*value)) : "";
  }

  void add_bars(std::size_t position, std::vector<Bar>& bars) const {
    const Access& one = history_[position];
    const bool is_open = one.ended.id == kNever, adds = one.invoked.name == client_history::kAdd.id();
    Bar bar{one.invoked.time, one.ended.time, std::string(file_.name(one.invoked.name)),
            one.is_read() ? Ink::good : Ink::serving, is_open ? one.invoked.id : one.ended.id};
    bar.needs_text = true;
    if (adds) bar.text += fmt::format(" {}", one.argument());
    if (const std::string value = value_text(one); !value.empty()) bar.text += (adds ? " = " : " ") + value;
    if (is_open) bar.text += one.is_read() ? " ?" : ", waiting";
    if (!is_open && !one.is_ok()) bar.ink = Ink::down;
    if (position == own_ && is_wrong()) bar.ink = Ink::refusing;
    if (dots_.contains(position)) bar.dot = dots_.at(position);
    const bool may_follow = !is_open && !one.is_ok() && !one.has_failed() && !one.is_read();
    if (!is_open && !one.is_ok() && !may_follow) bar.text += " failed";
    bars.push_back(bar);
    if (may_follow) bars.push_back({bar.to, Instant::max(), "outcome unknown", Ink::down, bar.event, {}, false, true});
  }

  const run_file::RunFile& file_;
  std::vector<Access> history_;
  std::size_t own_ = 0;
  bool is_register_;
  const bool is_impossible_;
  const ReadAge* const staleness_;
  std::map<std::int64_t, std::int64_t> versions_;
  std::map<std::size_t, Dot> dots_;  // by position
};

class HistoryDiagram final : public picture::DiagramSource {
 public:
  explicit HistoryDiagram(const run_file::RunFile& file) : file_(file) {}

  void refresh() override {
    if (requests_ != nullptr && read_ == file_.last()) return;
    requests_ = std::make_unique<ClientRequests>(file_, system_in(run_file::scenario_of(file_)));
    read_ = file_.last();
    steps_.clear();
    for (const Access& one : requests_->all()) steps_.insert({{one.invoked.id, &one}, {one.ended.id, &one}});
  }

  picture::Diagram at(const run_file::Frame& frame) override {
    constexpr double kWidth = 680, kHeight = 260;
    refresh();
    const auto later = steps_.upper_bound(frame.event);
    const Chart chart = later == steps_.begin()
                            ? Chart{"No client has sent a request yet"}
                            : history_chart(file_, *requests_, *std::prev(later)->second, frame.event);
    picture::Diagram diagram =
        draw_chart(chart, {.width = kWidth, .top = chart.note.empty() ? 49.0 : 30.0, .line_height = 56});
    diagram.shapes.push_back({.form = picture::Form::label,
                              .points = {{0, 16}},
                              .text = chart.title,
                              .text_size = 14,
                              .is_bold = true,
                              .align = picture::Align::left});
    diagram.height = std::max(diagram.height, kHeight);
    return diagram;
  }

  std::vector<Instant> changes() const override {
    std::set<Instant> times;
    for (const auto& [event, request] : steps_) times.insert({request->invoked.time, request->ended.time});
    times.erase(Instant::max());
    return {times.begin(), times.end()};
  }

 private:
  const run_file::RunFile& file_;
  std::unique_ptr<ClientRequests> requests_;
  RecordId read_{};
  std::map<RecordId, const Access*> steps_;  // by invocation and by response
};

}  // namespace

Chart history_chart(const run_file::RunFile& file, const ClientRequests& requests, const Access& request,
                    RecordId now) {
  return HistoryCharter(file, requests, request, now).make();
}

std::vector<picture::Offered<picture::DiagramSource>> lesson_diagrams_of(const run_file::RunFile& file) {
  auto diagrams = picture::diagrams_of(file);
  diagrams.push_back({std::string(kHistoryDiagram), "History", std::make_unique<HistoryDiagram>(file)});
  return diagrams;
}

}  // namespace orrery::requests
