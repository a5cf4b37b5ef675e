"""The rule by which a prediction agrees with a recording. It was fixed before each family's first recording."""
import collections
import math
import statistics

SUCCESS_TOLERANCE = 0.03
RELATIVE_TOLERANCE = 0.1
PODS_TOLERANCE = 0.5  # the predicted mean must round to the recorded number
Z_99 = 2.58
COUNT_ALLOWANCE = 1  # an attempt at the very end of a run may fall on either side

# A figure over several runs. It is `defined` in some of them: without a success there is no latency.
Summary = collections.namedtuple("Summary", "mean deviation defined runs")


def summarise(values):
    defined = [value for value in values if value is not None and math.isfinite(value)]
    return Summary(statistics.fmean(defined) if defined else None,
                   statistics.stdev(defined) if len(defined) > 1 else 0, len(defined), len(values))


def sampling_error(predicted, measured):
    """Half the 99% interval of the difference of the means, if trials vary as the simulated seeds do."""
    return Z_99 * predicted.deviation * math.sqrt(1 / predicted.defined + 1 / measured.defined)


def tolerance(figure, predicted, measured, allowance_ms):
    if figure == "success":
        return SUCCESS_TOLERANCE
    if figure.startswith("pods_at_"):
        return PODS_TOLERANCE
    allowance = allowance_ms if figure.endswith("_ms") else COUNT_ALLOWANCE
    return max(RELATIVE_TOLERANCE * measured.mean, sampling_error(predicted, measured)) + allowance


def agrees(figure, predicted, measured, allowance_ms):
    if abs(predicted.defined / predicted.runs - measured.defined / measured.runs) > 0.5:
        return False
    if not predicted.defined or not measured.defined:
        return True
    return abs(predicted.mean - measured.mean) <= tolerance(figure, predicted, measured, allowance_ms)
