#include "study/fuzz/parts.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/output/digest.h"
#include "base/output/output_file.h"

namespace orrery::fuzz {

namespace fs = std::filesystem;

nlohmann::json stored_variant(const VariantReport& variant) {
  nlohmann::json failures = nlohmann::json::array(), invariants = nlohmann::json::object();
  for (const FailureGroup& group : variant.failures) {
    const Failure& failure = group.failure;
    failures.push_back({{"kind", failure.kind},
                        {"name", failure.name},
                        {"text", failure.text},
                        {"time_ns", failure.time.nanoseconds()},
                        {"node", failure.node},
                        {"record", failure.record},
                        {"runs", group.runs},
                        {"first_seed", group.first_seed},
                        {"simplest", group.simplest}});
  }
  for (const auto& [name, count] : variant.invariants)
    invariants[name] = {count.exercised, count.undecided, count.unpromised, count.accepted};
  nlohmann::json damage = nlohmann::json::array();
  for (const auto& [key, entry] : variant.damage)
    damage.push_back({key.first, key.second, entry.worst.amount, entry.least, entry.runs});
  return {{"runs", variant.runs},
          {"damage", damage},
          {"harms", variant.harms},
          {"failed_runs", variant.failed_runs},
          {"records", variant.records},
          {"failures", failures},
          {"invariants", invariants},
          {"faults", variant.faults},
          {"recovery_runs", variant.recovery_runs},
          {"aborted", variant.aborted},
          {"aborted_seed", variant.aborted_seed},
          {"why_aborted", variant.why_aborted}};
}

void restore_variant(const nlohmann::json& json, VariantReport& variant) {
  json.at("runs").get_to(variant.runs);
  variant.failed_runs = json.value("failed_runs", std::uint64_t{0});
  json.at("records").get_to(variant.records);
  json.at("faults").get_to(variant.faults);
  json.at("harms").get_to(variant.harms);
  json.at("recovery_runs").get_to(variant.recovery_runs);
  json.at("aborted").get_to(variant.aborted);
  json.at("aborted_seed").get_to(variant.aborted_seed);
  json.at("why_aborted").get_to(variant.why_aborted);
  for (const auto& [name, count] : json.at("invariants").items())
    variant.invariants[name] = {count.at(0), count.at(1), count.at(2), count.at(3)};
  for (const nlohmann::json& stored : json.value("damage", nlohmann::json::array())) {
    const HarmCount worst{stored.at(0), stored.at(1), stored.at(2)};
    variant.damage[{worst.kind, worst.subject}] = {{}, worst, 0, stored.at(3), stored.at(4)};
  }
  for (const nlohmann::json& stored : json.at("failures")) {
    FailureGroup& group = variant.failures.emplace_back();
    group.failure = {stored.at("kind"), stored.at("name"),
                     stored.at("text"), Instant::nanoseconds(stored.at("time_ns")),
                     stored.at("node"), stored.at("record")};
    stored.at("runs").get_to(group.runs);
    stored.at("first_seed").get_to(group.first_seed);
    stored.at("simplest").get_to(group.simplest);
  }
}

fs::path PartFiles::path(const fs::path& folder, std::size_t number, std::size_t count) {
  return folder / fmt::format("part-{}-of-{}.json", number + 1, count);
}

tl::expected<void, std::string> PartFiles::write(const fs::path& folder, const PartReport& part) const {
  nlohmann::json json{
      {"search", identity_}, {"number", part.number}, {"count", part.count}, {"complete", part.is_complete}};
  for (const VariantReport& variant : part.report.variants) json["variants"].push_back(stored_variant(variant));
  const std::string text = json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  const nlohmann::json whole{{"checksum", output::digest_of(text)}, {"part", nlohmann::json::parse(text)}};
  // A part has a checksum of its own, which read() has checked, and many machines write to one folder.
  std::error_code ignored;
  fs::create_directories(folder, ignored);
  return output::write_file(path(folder, part.number, part.count), whole.dump() + "\n");
}

tl::expected<PartReport, std::string> PartFiles::read_file(const fs::path& file) const {
  const auto content = output::file_content(file);
  if (!content) return tl::unexpected(fmt::format("cannot read {}", file.string()));
  const auto damaged = tl::unexpected(fmt::format("{} is damaged: remove it and run its part again", file.string()));
  try {
    constexpr int kDeepest = 10;
    const auto whole = nlohmann::json::parse(*content, [](int depth, auto, const auto&) { return depth <= kDeepest; });
    const nlohmann::json& json = whole.at("part");
    if (whole.at("checksum") != output::digest_of(json.dump())) return damaged;
    if (json.at("search") != identity_)
      return tl::unexpected(fmt::format(
          "{} belongs to another search: its scenario, options or version of Orrery differ", file.string()));
    PartReport part{json.at("number"), json.at("count"), json.at("complete"), search_.empty_report()};
    if (part.number >= part.count) return damaged;
    for (std::size_t i = 0; i < part.report.variants.size(); ++i)
      restore_variant(json.at("variants").at(i), part.report.variants[i]);
    return part;
  } catch (const nlohmann::json::exception&) {
    return damaged;
  }
}

tl::expected<PartReport, std::string> PartFiles::read(const fs::path& folder, std::size_t number,
                                                      std::size_t count) const {
  std::error_code ignored;
  const fs::path file = path(folder, number, count);
  if (!fs::exists(file, ignored)) return PartReport{number, count, false, search_.empty_report()};
  auto part = read_file(file);
  if (part && (part->number != number || part->count != count))
    return tl::unexpected(fmt::format("{} holds part {}/{}", file.string(), part->number + 1, part->count));
  return part;
}

tl::expected<std::vector<PartReport>, std::string> PartFiles::read_all(const std::vector<std::string>& folders) const {
  std::vector<PartReport> parts;
  for (const std::string& folder : folders) {
    std::error_code ignored;
    std::set<fs::path> files;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored))
      if (entry.path().filename().string().starts_with("part-") && entry.path().extension() == ".json")
        files.insert(entry.path());
    if (files.empty()) return tl::unexpected(fmt::format("{} holds no part of a search", folder));
    for (const fs::path& file : files) {
      auto part = read_file(file);
      if (!part) return tl::unexpected(part.error());
      for (std::size_t number = parts.size(), count = parts.empty() ? part->count : 0; number < count; ++number)
        parts.push_back({number, count, false, search_.empty_report()});
      if (part->count != parts.size())
        return tl::unexpected(fmt::format("{} is one of {} parts, but another file is one of {}", file.string(),
                                          part->count, parts.size()));
      if (part->report.runs() >= parts[part->number].report.runs()) parts[part->number] = *part;
    }
  }
  return parts;
}

}  // namespace orrery::fuzz
