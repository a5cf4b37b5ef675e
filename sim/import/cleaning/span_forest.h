// Spans with their parents.
#pragma once

#include <vector>

#include "import/cleaning/tables.h"
#include "import/cleaning/vocabulary.h"
#include "import/reading/tallies.h"
#include "import/reading/text_table.h"

namespace orrery::tracing::cleaning {

struct SpanForest {
  std::vector<Span> spans;  // their order does not depend on that in the files
  std::vector<Index> parents;
  std::vector<Index> order;  // the usable spans, each after its parent
};

// Merges duplicates and fragments, follows links, and leaves out loops and spans without times.
SpanForest link_spans(std::vector<Span> spans, TextTable& texts, Tallies& tallies);

// Finds the calls among the spans without a kind, and makes a client span internal if it wraps several calls.
void infer_kinds(SpanForest& forest, Tallies& tallies);

// Turns an unmarked span that is named after a database into a query. Of the other leaves, it names the long ones.
void judge_leaves(SpanForest& forest, const Vocabulary& vocabulary, TextTable& texts, Tallies& tallies);

}  // namespace orrery::tracing::cleaning
