// Finds what is unreadable or untrue in a scene. It reads only shapes and the nodes' state, not the layout.
#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "view/scene/scene.h"
#include "view/text_metrics.h"

namespace orrery::test {

using Findings = std::vector<std::string>;

inline scene::Rect cell_area(const picture::Shape& shape) {
  const picture::Point from = shape.points.front(), to = shape.points.back();
  return {from.x, from.y, to.x - from.x, to.y - from.y};
}

inline scene::Rect text_area(const picture::Shape& shape, Instant time) {
  const double width = picture::text_width(shape.text, {shape.text_size, shape.is_bold});
  const double along = shape.align == picture::Align::left ? 0 : shape.align == picture::Align::right ? 1 : 0.5;
  const scene::Rect cell = cell_area(shape);
  const picture::Point moved =
      shape.motion ? offset_at(*shape.motion, time).value_or(picture::Point{}) : picture::Point{};
  return {cell.x + (cell.width - width) * along + moved.x, cell.centre().y - shape.text_size / 2 + moved.y, width,
          shape.text_size};
}

inline bool encloses(const scene::Rect& outer, const scene::Rect& inner) {
  return outer.grown(0.6).contains({inner.x, inner.y}) && outer.grown(0.6).contains({inner.right(), inner.bottom()});
}

// A label may lie on one link, which is its own.
inline Findings labels_on_other_lines(const picture::Diagram& diagram) {
  Findings findings;
  for (const picture::Shape& pill : diagram.shapes) {
    if (pill.form != picture::Form::cell || pill.fill.ink != picture::Ink::surface ||
        pill.stroke.ink != picture::Ink::none)
      continue;
    std::set<std::pair<NodeId, NodeId>> links;
    for (const picture::Shape& line : diagram.shapes)
      for (std::size_t i = 1; line.subject.type == "link" && i < line.points.size(); ++i) {
        const view::Vec2 from{line.points[i - 1].x, line.points[i - 1].y}, to{line.points[i].x, line.points[i].y};
        for (int steps = 1 + static_cast<int>(norm(to - from) / 6), step = 0; step < steps; ++step)
          if (cell_area(pill).contains(from + (to - from) * (1.0 * step / steps)))
            links.insert(std::minmax({line.subject.node, line.subject.peer}));
      }
    if (links.size() > 1)
      findings.push_back(
          fmt::format("the label at {:.0f}, {:.0f} lies on another line", pill.points[0].x, pill.points[0].y));
  }
  return findings;
}

inline Findings unreadable_in(const picture::Diagram& diagram, Instant time) {
  Findings findings = labels_on_other_lines(diagram);
  std::vector<scene::Rect> cards;
  for (const picture::Shape& shape : diagram.shapes) {
    if (shape.form != picture::Form::cell || shape.subject.node == kNoNode || shape.fill.opacity < 1) continue;
    if (shape.fill.ink != picture::Ink::surface && shape.fill.ink != picture::Ink::hairline) continue;
    if (std::ranges::any_of(cards, [&](const scene::Rect& card) { return card.overlaps(cell_area(shape)); }))
      findings.push_back("a card overlaps another: " + shape.tip);
    cards.push_back(cell_area(shape));
  }
  std::vector<std::pair<scene::Rect, std::string>> texts;
  for (const picture::Shape& shape : diagram.shapes) {
    if (shape.text.empty()) continue;
    const scene::Rect area = text_area(shape, time);
    const bool is_too_wide = shape.form == picture::Form::cell && area.width > cell_area(shape).width;
    if (shape.text_size < 12) findings.push_back("too small: " + shape.text);
    if (is_too_wide || shape.text.find("…") != std::string::npos ||
        !encloses({0, 0, diagram.width, diagram.height}, area))
      findings.push_back("cut: " + shape.text);
    for (const scene::Rect& card : cards)
      if (card.overlaps(area) && !encloses(card, area)) findings.push_back("on a card's border: " + shape.text);
    for (const auto& [other, text] : texts)
      if (other.overlaps(area)) findings.push_back(fmt::format("'{}' overlaps '{}'", shape.text, text));
    texts.emplace_back(area, shape.text);
  }
  return findings;
}

inline Findings untrue_in(const scene::Content& content, const run_file::RunFile& file, const run_file::Frame& frame) {
  Findings findings;
  const auto state = [&](NodeId node) -> const run_file::NodeState& { return frame.state.nodes[index(node)]; };
  const auto add = [&](NodeId node, std::string_view what) {
    findings.push_back(fmt::format("{} {}", file.node_name(node), what));
  };
  for (const scene::Traffic& traffic : content.traffic)
    if (traffic.rate > 0 && (!state(traffic.from).up || state(traffic.from).paused))
      add(traffic.from, "sends, but does not run");
  for (const scene::Transfer& transfer : content.transfers)
    if (!state(transfer.from).up) add(transfer.from, "transfers data, but is down");
  for (const scene::Flight& flight : content.flights)
    if (!state(flight.from).up && flight.sent > state(flight.from).since)
      add(flight.from, "sent a message after its crash");
  for (std::uint32_t i = 0; i < content.nodes.size(); ++i) {
    const std::string& shown = content.nodes[i].state.text;
    const bool is_stopped = shown.starts_with("down") || shown == "not started" || shown == "no instance" ||
                            shown == "being created" || shown == "crash loop";
    const bool can_be_either = shown == "starting" || shown == "being removed";
    if ((state(NodeId{i}).up == is_stopped && !can_be_either) || state(NodeId{i}).vacant != (shown == "no instance"))
      add(NodeId{i}, "has the wrong state: " + shown);
  }
  return findings;
}

inline Findings stale_in(const std::string& headline, const run_file::RunFile& file, const run_file::Frame& frame) {
  Findings findings;
  const auto reject = [&](const std::string& words) {
    if (fmt::format(" {}", headline).find(words) != std::string::npos) findings.push_back(words);
  };
  if (headline.empty()) findings.emplace_back("no headline");
  reject(" starts:");
  for (const RunInfo::FaultInfo& fault : file.info().faults) reject(fmt::format("\"{}\"", fault.id));
  for (std::uint32_t i = 0; i < frame.state.nodes.size(); ++i) {
    reject(fmt::format(" {} {}", file.node_name(NodeId{i}), frame.state.nodes[i].up ? "is down" : "leads"));
    if (!frame.state.nodes[i].paused) reject(fmt::format(" {} is paused", file.node_name(NodeId{i})));
  }
  return findings;
}

}  // namespace orrery::test
