#include "editing/breaks.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <QObject>

#include "core/value_text.h"
#include "models/qt_text.h"
#include "patterns/registry.h"

namespace orrery::gui {

namespace {

constexpr int kSlowFactor = 10;

std::string joined(const std::vector<std::string>& names) { return fmt::format("{}", fmt::join(names, " and ")); }

bool answersCalls(const NodeKind* kind) { return kind != nullptr && kind->server; }

bool hasDisk(const NodeKind* kind) { return kind != nullptr && kind->parameters->find("disk.sync") != nullptr; }

// What of a node of this kind slows it down.
std::string_view slowed(const NodeKind* kind) {
  return answersCalls(kind) && !can_lead(*kind) ? "service" : hasDisk(kind) ? "disk" : "network";
}

}  // namespace

Break lastingFor(Break fault, std::optional<Duration> lasts) {
  if (!lasts || !fault.takesDuration) return fault;
  fault.told = QObject::tr("%1 for %2").arg(fault.told, qt(exact_text(*lasts)));
  for (std::string& one : fault.faults) one += ", for: " + duration_text(*lasts);
  return fault;
}

Duration whileOf(Duration run) {
  constexpr std::int64_t kPart = 5, kTen = 10;
  const Duration most = run / kPart;
  Duration found = Duration::nanoseconds(1);
  for (Duration decade = found; decade <= most; decade = decade * kTen)
    for (const std::int64_t step : {1, 2, 5})
      if (decade * step <= most) found = decade * step;
  return found;
}

Instant breakTime(const run_file::RunFile& file, const run_file::Frame& frame) {
  const auto last = file.event(frame.event);
  const bool isJustNow = last && last->record.time == frame.time;
  return isJustNow ? frame.time + Duration::nanoseconds(1) : frame.time;
}

std::vector<Break> breaksOf(const run_file::RunFile& file, const run_file::Frame& frame, NodeId node) {
  if (frame.state.nodes[index(node)].up) return breaksOf(file, node);
  const std::string name(file.node_name(node));
  return {{QObject::tr("&Restart"), QObject::tr("restart %1").arg(qt(name)), {"restart: " + name}, false}};
}

std::vector<Break> breaksOf(const run_file::RunFile& file, NodeId node) {
  const RunInfo::NodeInfo& info = file.info().nodes[index(node)];
  const NodeKind* kind = find_node_kind(info.kind);
  const QString name = qt(info.name);
  std::vector<Break> all{
      {QObject::tr("&Crash"), QObject::tr("crash %1").arg(name), {"crash: " + info.name}},
      {QObject::tr("&Pause"), QObject::tr("pause %1").arg(name), {"pause: " + info.name}},
      {QObject::tr("&Slow"),
       QObject::tr("slow %1").arg(name),
       {fmt::format("slow: {}, what: {}, factor: {}", info.name, slowed(kind), kSlowFactor)}},
      {QObject::tr("&Isolate"), QObject::tr("isolate %1").arg(name), {"isolate: " + info.name}},
      {QObject::tr("&Kill"), QObject::tr("kill %1").arg(name), {"kill: " + info.name}},
      {QObject::tr("Stop &gracefully"), QObject::tr("stop %1").arg(name), {"stop: " + info.name}}};
  if (hasDisk(kind))
    all.push_back(
        {QObject::tr("Stall its &disk"), QObject::tr("stall the disk of %1").arg(name), {"stall: " + info.name}});
  if (answersCalls(kind))
    all.push_back({QObject::tr("Return &errors"), QObject::tr("outage of %1").arg(name), {"outage: " + info.name}});
  return all;
}

std::vector<Break> breaksOfLink(const std::string& from, const std::string& to) {
  const QString a = qt(from), b = qt(to);
  return {{QObject::tr("&Cut"), QObject::tr("cut %1 ↔ %2").arg(a, b), {fmt::format("partition: {} <-> {}", from, to)}},
          {QObject::tr("D&rop 50%"),
           QObject::tr("50% loss on %1 ↔ %2").arg(a, b),
           {fmt::format("loss: {} <-> {}, probability: 50%", from, to)}},
          {QObject::tr("&Delay 100 ms"),
           QObject::tr("delay %1 ↔ %2").arg(a, b),
           {fmt::format("delay: {} <-> {}, by: 100ms", from, to)}},
          {QObject::tr("Cut only %1 → %2").arg(a, b),
           QObject::tr("cut %1 → %2").arg(a, b),
           {fmt::format("partition: {} -> {}", from, to)}},
          {QObject::tr("Cut only %1 → %2").arg(b, a),
           QObject::tr("cut %1 → %2").arg(b, a),
           {fmt::format("partition: {} -> {}", to, from)}}};
}

std::vector<Break> breaksOfCut(const LineSides& sides, Duration lasts) {
  const QString prose = qt(exact_text(lasts));
  const std::string from = joined(sides.right), to = joined(sides.left);
  Break forAWhile, toEnd, oneWay, otherWay;
  forAWhile.takesDuration = toEnd.takesDuration = oneWay.takesDuration = otherWay.takesDuration = false;
  forAWhile.faults = {fmt::format("partition: {} <-> {}, for: {}", from, to, duration_text(lasts))};
  toEnd.faults = {fmt::format("partition: {} <-> {}", from, to)};
  oneWay.faults = {fmt::format("partition: {} -> {}", from, to)};
  otherWay.faults = {fmt::format("partition: {} -> {}", to, from)};
  const auto brief = [](const std::vector<std::string>& names) {
    constexpr std::size_t kMostNamed = 3;
    if (names.size() <= kMostNamed) return qt(joined(names));
    return QObject::tr("%1, %2 and %3 more").arg(qt(names[0]), qt(names[1]), QString::number(names.size() - 2));
  };
  const QString first = brief(sides.right), what = QObject::tr("%1 from %2").arg(first, brief(sides.left));
  forAWhile.title = QObject::tr("&Cut %1 for %2").arg(what, prose);
  forAWhile.told = QObject::tr("cut %1 for %2").arg(what, prose);
  toEnd.title = QObject::tr("Cut until the run &ends");
  toEnd.told = QObject::tr("cut %1").arg(what);
  oneWay.title = QObject::tr("Cut only traffic &from %1 until the run ends").arg(first);
  oneWay.told = QObject::tr("cut %1, one way").arg(what);
  otherWay.title = QObject::tr("Cut only traffic &to %1 until the run ends").arg(first);
  otherWay.told = QObject::tr("cut traffic to %1").arg(first);
  return {forAWhile, toEnd, oneWay, otherWay};
}

}  // namespace orrery::gui
