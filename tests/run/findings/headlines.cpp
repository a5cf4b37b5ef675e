// orrery_headlines RUN MILLISECONDS...: prints the scene's texts at each time as a line of JSON, without a layout.
#include <iostream>

#include <nlohmann/json.hpp>

#include "view/claim/figures.h"
#include "view/claim/framing.h"

int main(int count, char** arguments) try {
  using namespace orrery;
  using scene::Ink;
  if (count < 2) return 2;
  const run_file::RunFile file = run_file::RunFile::open(arguments[1]).value();
  const scene::Claim claim = scene::read_claim(file.path()).value();
  scene::ContentReader reader(file);
  run_file::FrameReader frames(file);
  for (int i = 2; i < count; ++i) {
    const Instant time = std::min(claim.end, Instant::at(Duration::milliseconds(std::stoll(arguments[i]))));
    const scene::Content content = reader.at(frames.at(time));
    nlohmann::ordered_json header{{"headline", scene::headline_of(reader, content)},
                                  {"conditions", nlohmann::ordered_json::array()}};
    for (const scene::Condition& condition : content.conditions) header["conditions"].push_back(condition.text);
    const auto add_card = [&](const std::string& name, const scene::Card& card) {
      header["cards"][name].push_back(card.state.text);
      for (const scene::Part& part : card.parts) header["cards"][name].push_back(part.label.text);
    };
    for (std::size_t n = 0; n < content.nodes.size(); ++n) add_card(file.info().nodes[n].name, content.nodes[n]);
    for (const auto& [name, card] : content.groups) add_card(name, card);
    for (const auto& [name, reading] : scene::figures_of({&claim, 1}, time, 490, {13}))
      header["figures"].push_back({{"name", name},
                                   {"value", reading.value},
                                   {"caption", reading.caption},
                                   {"period", reading.period},
                                   {"green", reading.ink == Ink::good},
                                   {"purple", reading.ink == Ink::slow},
                                   {"red", reading.ink == Ink::refusing}});
    std::cout << header.dump() << '\n';
  }
  return 0;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
