#include "engine/simgrid_message.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <vector>

#include "base/core/value_text.h"
#include "base/input/operating_system.h"
#include "base/text/words.h"

namespace orrery {
namespace {

bool starts_with(std::string_view text, std::string_view start) { return text.substr(0, start.size()) == start; }

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kBlank = " \t\r*";
  const std::size_t first = text.find_first_not_of(kBlank);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(kBlank) + 1 - first);
}

// The first line that says something; with the next one where it only leads up to a list.
std::string first_sentence(std::string_view text) {
  std::string sentence;
  while (!text.empty()) {
    const std::string_view line = trimmed(text.substr(0, text.find('\n')));
    text.remove_prefix(
        std::min(text.size(), text.find('\n') == std::string_view::npos ? text.size() : text.find('\n') + 1));
    if (line.empty()) continue;
    if (!sentence.empty()) sentence += ' ';
    sentence += line;
    if (sentence.back() != ':') break;
  }
  return sentence;
}

// "Parse error at FILE:LINE: what": takes LINE out and leaves what.
std::optional<int> take_place(std::string_view& text, std::string_view loaded) {
  const std::string in_memory = "Parse error at " + os::memory_file_prefix();
  const std::string start = fmt::format("Parse error at {}:", loaded);
  if (!starts_with(text, start) && !starts_with(text, in_memory)) return std::nullopt;
  text.remove_prefix(starts_with(text, start) ? start.size() : text.find(':') + 1);
  int line = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), line);
  if (error != std::errc()) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  if (starts_with(text, ": ")) text.remove_prefix(2);
  return line;
}

// "Invalid XML (XML input line 4, state 74): what": the place is known already.
void drop_parser_state(std::string_view& text) {
  constexpr std::string_view kStart = "Invalid XML (";
  constexpr std::string_view kEnd = "): ";
  if (!starts_with(text, kStart)) return;
  const std::size_t end = text.find(kEnd);
  if (end != std::string_view::npos) text.remove_prefix(end + kEnd.size());
}

struct Rewording {
  std::string_view beginning;  // of what SimGrid says
  std::string_view meaning;    // in full
};

// Where SimGrid's own words name neither the mistake nor its cure.
constexpr std::array kRewordings{
    Rewording{"Not a valid model!",
              "unknown routing; expected Full, Floyd, Dijkstra, DijkstraCache, Cluster, Vivaldi or None"},
    Rewording{"Non-WIFI links must use only 1 bandwidth",
              "a link with several bandwidths is a Wi-Fi link, which Orrery does not support"},
    Rewording{"input in flex scanner failed", "the file cannot be read"},
    Rewording{"EOF in prolog", "the file has no <platform> element"},
    Rewording{"Spurious `&'", "write & as &amp;"},
    Rewording{"Syntax error on character", "expected <platform version=\"4.1\"> as the outermost tag"},
    Rewording{"Multiple definition of attribute", "this tag has an attribute twice"},
    Rewording{"cannot parse number", "a speed, bandwidth or latency in this tag is not a number with a unit"},
    Rewording{"invalid integer", "the value of this setting must be a whole number"},
    Rewording{"invalid double", "the value of this setting must be a number"},
    Rewording{"Premature EOF", "the file ends before its tags are closed"},
    Rewording{"EOF in comment", "a comment is never closed: --> is missing"},
    Rewording{"EOF in ", "the file ends inside a tag: a quote or > is missing"},
    Rewording{"Flex returned an error code", "the file is not well-formed XML: check its tags, quotes and comments"},
    Rewording{"Bad declaration",
              "this declaration is not supported; a platform file begins with <?xml version='1.0'?> and "
              "<!DOCTYPE platform SYSTEM \"https://simgrid.org/simgrid.dtd\">"},
    Rewording{"Error while creating an actor",
              "<actor> belongs to a SimGrid deployment: remove it; the scenario places the nodes"},
    Rewording{"stod", "expected a number (in the file or in a profile that it names)"},
    Rewording{"stoi", "expected a whole number of at most nine digits"},
    Rewording{"Impossible to create host", "the platform has a second root zone: put one zone around all the others"},
    Rewording{"THIS FILE IS TOO OLD",
              "the platform's version is too old; expected version=\"4.1\" (simgrid_update_xml converts)"},
    Rewording{"BIG FAT WARNING", "the platform has no version; expected version=\"4.1\" (simgrid_update_xml converts)"},
    Rewording{"Segmentation fault",
              "SimGrid crashed while loading the file; expected one zone or cluster with at least one host"},
};

struct Element {
  std::string_view name;
  std::string_view attributes;  // those of simgrid.dtd that are in use
};

constexpr std::array kElements{
    Element{"host", "id, speed, core, coordinates, pstate, availability_file, speed_file and state_file"},
    Element{"link", "id, bandwidth, latency, sharing_policy, bandwidth_file, latency_file and state_file"},
    Element{"cluster",
            "id, prefix, suffix, radical, speed, core, bw, lat, bb_bw, bb_lat, sharing_policy, bb_sharing_policy, "
            "topology, topo_parameters, router_id, limiter_link, loopback_bw and loopback_lat"},
    Element{"zone", "id and routing"},
    Element{"route", "src, dst and symmetrical"},
    Element{"zoneRoute", "src, dst, gw_src, gw_dst and symmetrical"},
    Element{"link_ctn", "id and direction"},
    Element{"disk", "id, read_bw and write_bw"},
};

// SimGrid follows "Bad config key" with its own hint, if it has one, and with the keys that it knows.
std::string config_hint(std::string_view key, std::string_view said) {
  constexpr std::string_view kHint = "Did you mean '";
  std::string meant;
  if (const std::size_t at = said.find(kHint); at != std::string_view::npos) {
    const std::string_view rest = said.substr(at + kHint.size());
    meant = rest.substr(0, rest.find('\''));
  } else {
    std::vector<std::string_view> keys;
    for (std::string_view word : words(said.substr(std::min(said.find("Existing config keys"), said.size()))))
      if (word.ends_with(':')) keys.push_back(word.substr(0, word.size() - 1));
    meant = nearest_name(key, keys);
  }
  return meant.empty() ? "SimGrid has no such setting: remove this <prop>" : fmt::format("did you mean '{}'?", meant);
}

// What would be valid where the parser of the XML says only what is not.
std::string hint_of(std::string_view text, std::string_view said) {
  constexpr std::string_view kBadKey = "Bad config key: ";
  if (starts_with(text, kBadKey)) return config_hint(text.substr(kBadKey.size()), said);
  if (starts_with(text, "Unexpected character `<'")) return "a tag is misspelt or not allowed here";
  if (text.ends_with("in prolog."))
    return "expected a SimGrid platform in XML, with nothing but comments before <platform>";
  if (starts_with(text, "Unexpected character"))
    return "only tags and comments are allowed here, and values need straight quotes";
  if (starts_with(text, "Unexpected end-tag")) return "a tag above is not closed; one without content ends in />";
  if (starts_with(text, "unknown unit"))
    return "a speed is written as 1Gf, a bandwidth as 125MBps (bytes) or 1Gbps (bits), a latency as 50us, without "
           "spaces";
  if (!starts_with(text, "Bad attribute")) return {};
  for (const Element& element : kElements) {
    if (text.find(fmt::format("in `{}' element", element.name)) == std::string_view::npos) continue;
    for (const std::string_view name : words(element.attributes))
      if (starts_with(text, fmt::format("Bad attribute `{}'", name.substr(0, name.find(',')))))
        return "its value is not allowed, or is not in straight quotes";
    return fmt::format("a {} has the attributes {}", element.name, element.attributes);
  }
  return "an attribute is misspelt, or its value is not allowed or not in straight quotes";
}

void replace(std::string& text, std::string_view what, std::string_view by) {
  if (const std::size_t at = text.find(what); at != std::string::npos) text.replace(at, what.size(), by);
}

}  // namespace

std::string platform_file_error(std::string_view file, std::string_view loaded, std::string_view said, int line) {
  std::string sentence = first_sentence(said);
  std::string_view text = sentence;
  if (const std::optional<int> place = take_place(text, loaded)) line = *place;
  drop_parser_state(text);
  text = trimmed(text);

  // Of a profile SimGrid tells the line alone.
  const bool of_a_profile = text.find(": Invalid trace: ") != std::string_view::npos;
  std::string what = of_a_profile ? fmt::format("in a referenced profile, line {}", text) : std::string(text);
  const auto rewording =
      std::ranges::find_if(kRewordings, [&](const Rewording& known) { return starts_with(text, known.beginning); });
  if (rewording != kRewordings.end()) what = rewording->meaning;
  if (const std::string hint = hint_of(text, said); !hint.empty() && rewording == kRewordings.end()) {
    if (what.ends_with('.')) what.pop_back();
    what += fmt::format("; {}", hint);
  }
  replace(what, "does name a node", "names no node");
  replace(what, loaded, file);
  what.resize(std::min(what.size(), what.find(" (path=")));
  for (char& c : what)
    if (static_cast<unsigned char>(c) < ' ' || c == '\x7f') c = '?';
  if (what.empty()) what = "SimGrid rejected the file without an error message";
  return line > 0 ? fmt::format("{}:{}: {}", file, line, what) : fmt::format("{}: {}", file, what);
}

}  // namespace orrery
