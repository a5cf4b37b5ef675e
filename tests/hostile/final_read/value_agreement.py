"""Compares the final values of one store with `differing` and `differences` in the ledger's accounts."""
from agreement import (DIFFERENT, EARLY_ALARM, EQUAL_DAMAGE, NEITHER, NO_EVIDENCE, ONLY_LEDGER, ONLY_READ, OTHER_VALUES,
                       UNEXPLAINED)

DAMAGE = ("differing", "lost", "set_aside", "duplicated", "ignored", "broken")


def accounts_of(groups, data):
    return [{**account.get("sagas", {}), **account} for account in data["accounts"] if account["group"] in groups]


def differences_of(groups, data):
    """The number of differing keys, and the first key of each cause."""
    accounts = accounts_of(groups, data)
    return (sum(account.get("differing", 0) for account in accounts),
            [{**first, "group": account["group"]} for account in accounts for first in account.get("differences", [])])


def counts_of(groups, data, parts):
    return [f"{account[part]} {part} at {account['group']}"
            for account in accounts_of(groups, data) for part in parts if account.get(part)]


def is_confirmed(difference, finding):
    subject, key = finding.subject, difference["key"]
    if key not in finding.differing | finding.doubtful:
        return False
    if not subject.source:
        return subject.rule == "unknown" or difference["value"] == finding.values[key]
    reported = {difference["group"]: difference["value"], difference["source"]: difference["source_value"]}
    return reported == {subject.groups[0]: finding.values[key], subject.source.groups[0]: finding.source_values[key]}


def outcome_of(finding, data, data_at_cut, cut_ns):
    count, differences = differences_of(finding.subject.groups, data)
    if finding.subject.rule == "undo":
        overwritten = sum(account.get("sagas", {}).get("overwritten", 0) for account in data["accounts"])
        return DIFFERENT if count or overwritten != len(finding.differing) else EQUAL_DAMAGE if overwritten else NEITHER
    allowed = finding.differing | finding.doubtful
    if count and not allowed:
        return ONLY_LEDGER
    if finding.differing and not count:
        return ONLY_READ
    if not len(finding.differing) <= count <= len(allowed) or count != sum(each["count"] for each in differences):
        return DIFFERENT
    if not all(is_confirmed(difference, finding) for difference in differences):
        return OTHER_VALUES
    if finding.unexplained and not counts_of(finding.subject.path, data, DAMAGE):
        return UNEXPLAINED
    if finding.subject.rule != "original":
        allowed |= {key for key, ended in finding.last_write_ns.items() if ended >= cut_ns}
    count, differences = differences_of(finding.subject.groups, data_at_cut)
    if count > len(allowed) or any(difference["key"] not in allowed for difference in differences):
        return EARLY_ALARM
    return EQUAL_DAMAGE if finding.is_wrong() else NEITHER


def describe_key(finding, key):
    source = finding.subject.source
    return (f"key {key} = {finding.values.get(key)}"
            + (f" ({source.groups[0]}: {finding.source_values.get(key)})" if source else ""))


def describe_ledger(finding, data):
    count, differences = differences_of(finding.subject.groups, data)
    return [f"{count} differing"] + [
        f"{each['count']} at {each['group']} from key {each['key']} = {each['value']} "
        f"({each.get('source')}: {each.get('source_value')}) [final read: {describe_key(finding, each['key'])}, "
        f"last written at {finding.last_write_ns.get(each['key'], 0) / 1e6:.1f}ms]" for each in differences]


def compare_values(finding, data, data_at_cut, cut_ns):
    """The outcome, and the keys and values of both methods as text."""
    if finding.no_evidence:
        return NO_EVIDENCE, finding.no_evidence
    lines = {
        "differing": [describe_key(finding, key) for key in sorted(finding.differing)],
        "in doubt": [describe_key(finding, key) for key in sorted(finding.doubtful)[:8]],
        "no replay gives": [f"key {key} = {finding.values[key]} (possible: {sorted(values)})"
                            for key, values in sorted(finding.unexplained.items())[:8]],
        "ledger": describe_ledger(finding, data),
        "ledger at the cut": describe_ledger(finding, data_at_cut),
        "ledger on the path": counts_of(finding.subject.path, data, (*DAMAGE, "pending"))}
    return outcome_of(finding, data, data_at_cut, cut_ns), (
        f"the rule '{finding.subject.rule}' finds {len(finding.differing)} differing keys"
        + "".join(f"\n    {label}: {', '.join(items)}" for label, items in lines.items() if items))
