"""A lesson with every type of step, whose texts are full of markup."""
import json

MARKUP = "</script><!--DATA--><b id=injected>~=#:\\ &amp; \"x\"</b>"
NOTES = "Only the lecturer reads this."


def sample_lesson(title=MARKUP, steps=None):
    steps = steps or [
        {"title": MARKUP, "say": "Each shard " + MARKUP, "table": [[MARKUP, "b"], ["c", MARKUP]], "notes": NOTES},
        {"run": "ring", "from": "start", "stop": {"at": "added", "minus": "1ms"}, "view": ["sharding", "sharding"],
         "title": "Before", "highlight": {"nodes": "shard-1"}, "figures": {MARKUP: MARKUP}, "say": "Two shards."},
        {"say": "A third one is added.", "ask": {
            "question": "Which chunks move? " + MARKUP, "multiple": True, "choices": list(range(12)),
            "answer": "{all moved.a}", "reveal": "resharding_ended", "figures": {"Moved": "{count moved} chunks"},
            "explanation": "Because " + MARKUP}},
        {"title": "The ring moved {count moved}", "compare": ["ring", "modulo"], "stop": "end", "say": "Both."},
        {"run": "election", "view": "stage", "stop": "campaign", "say": "Somebody campaigns.", "ask": {
            "question": "Who wins?", "context": "{campaign.node} campaigns first.", "choices": {"nodes": "server"},
            "answer": "{winner.node}", "reveal": "winner", "explanation": "It was first."}},
        {"ask": {"question": "Pick one", "context": "Line one\n\n// line two", "explanation": "Any.",
                 "choices": ["%50% -> [html]", {"text": MARKUP, "feedback": MARKUP}], "answer": "%50% -> [html]"}},
        {"run": "modulo", "say": "Move fewer chunks.", "figures": {"Moved": "{count moved}"}, "try": {
            "knobs": [{"path": "system.directory.placement", "label": MARKUP, "values": ["modulo", "ring points=1"]}],
            "commands": [{"label": "Add another", "fault": {"at": "9s", "add-shard": "shard-4"}}],
            "goal": "{count moved} <= 4", "hint": "Think of a circle.", "explanation": "A ring moves less."}},
    ]
    return json.dumps({
        "lesson": 1, "title": title, "summary": MARKUP, "goals": [MARKUP], "terms": ["shard"],
        "runs": {"ring": {"scenario": "sharding/first-rebalance", "variant": "ring", "title": MARKUP},
                 "modulo": {"scenario": "sharding/first-rebalance", "variant": "modulo"},
                 "election": {"scenario": "leader-election/first-election"}},
        "moments": {"moved": {"event": "range_handed_over"}, "campaign": {"event": "campaign_started"},
                    "winner": {"event": "became_leader"}},
        "steps": steps}, indent=1)
