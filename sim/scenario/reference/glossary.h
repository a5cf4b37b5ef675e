// Reads glossary.yaml files. Each is a list of entries:
//
//   - term: dead-letter queue
//     type: term                      # the default; or product, product-setting, not-modelled
//     definition: One to three sentences.
//     synonyms: [DLQ]
//     related: [dead-letter exchange]    # no synonyms, but a lookup of them finds this entry
//     see: [subscriber.dead_letters_to]  # any name that `orrery describe` knows
#pragma once

#include <string_view>
#include <vector>

#include "scenario/diagnostics.h"
#include "scenario/reference/entry.h"

namespace orrery::reference {

struct GlossaryFile {
  std::string_view path;
  std::string_view pattern;
  std::string_view text;
};

// The files compiled into the program. CMakeLists.txt generates the definition.
std::vector<GlossaryFile> glossary_files();

std::vector<Entry> read_glossary(const GlossaryFile& file, Reporter& reporter);

}  // namespace orrery::reference
