#include "apps/cli/describe/catalog.h"

#include <algorithm>

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "run/terminal.h"
#include "scenario/library.h"
#include "study/experiment/catalog.h"

namespace orrery::cli {

using reference::Category;

namespace {

const std::vector<reference::Entry>& library_experiments() {
  static const std::vector<reference::Entry> experiments = [] {
    std::vector<reference::Entry> entries;
    for (const std::string& name : experiment::experiment_names())
      entries.push_back({Category::experiment, name, read_library_entry(experiment::find_experiment(name)).title});
    return entries;
  }();
  return experiments;
}

}  // namespace

reference::Entries listed(Category category) {
  if (category == Category::scenario) return reference::pointers_to(reference::library_scenarios());
  if (category == Category::experiment) return reference::pointers_to(library_experiments());
  return reference::entries_of(category);
}

reference::Entries all_listed() {
  reference::Entries all = reference::pointers_to(reference::catalog());
  for (const Category category : {Category::scenario, Category::experiment})
    std::ranges::copy(listed(category), std::back_inserter(all));
  return all;
}

std::vector<CatalogEntry> summary_rows(const reference::Entries& entries) {
  std::vector<CatalogEntry> rows;
  for (const reference::Entry* entry : entries) rows.push_back({entry->name, reference::full_summary(*entry)});
  return rows;
}

void print_entries(std::string_view title, const std::vector<CatalogEntry>& entries) {
  if (!entries.empty()) print(fmt::format("\n{}\n{}", title, entries_text(entries)));
}

void print_products(std::span<const FollowedProduct> products) {
  std::vector<CatalogEntry> entries;
  for (const FollowedProduct& one : products) entries.push_back({std::string(one.product), reference::scope_of(one)});
  print_entries("Follows", entries);
}

void print_paragraph(std::string_view text, std::string_view indent) { print(wrapped(text, page().width, indent)); }

}  // namespace orrery::cli
