"""Recomputes the effects and contrasts of random grids from runs.csv, with statsmodels."""
import os
import random
import unittest

from batch_harness import BatchTest

import numpy as np
import pandas as pd
from scipy import linalg, stats
from statsmodels.formula.api import ols
from statsmodels.stats.anova import AnovaRM
from statsmodels.stats.multitest import multipletests
from statsmodels.stats.weightstats import DescrStatsW

SETTINGS = {"system.user.arrivals.rate": ["60/s", "80/s", "100/s", "130/s"],
            "system.server.workers": ["1", "2", "3"],
            "system.server.service_time.mean": ["6ms", "7ms", "10ms", "12ms"],
            "system.server.count": ["1", "2"]}
MEASURES = ["mean latency of user", "p90 latency of user", "utilization of server"]


def jackknife(values: pd.Series) -> pd.Series:
    count = len(values)
    return count * np.log(values.mean()) - (count - 1) * np.log((values.sum() - values) / (count - 1))


def epsilon(runs: pd.DataFrame, factors: list[str]) -> float:
    """Greenhouse and Geisser's estimate, from the eigenvalues of orthonormal contrasts."""
    contrasts = np.ones((1, 1))
    for factor in factors:
        contrasts = np.kron(contrasts, linalg.helmert(runs[factor].nunique()))
    scores = contrasts @ runs.pivot_table("y", factors, "seed").to_numpy()
    values = np.linalg.eigvalsh(np.atleast_2d(np.cov(scores)))
    return values.sum() ** 2 / (len(values) * (values ** 2).sum())


class Statsmodels(BatchTest):
    def assert_close(self, row: dict, **expected: float) -> None:
        np.testing.assert_allclose([float(row[key]) for key in expected], list(expected.values()),
                                   rtol=1e-4, atol=1e-10, err_msg=str(row))

    def check_terms(self, runs: pd.DataFrame, names: dict[str, str]) -> int:
        table = AnovaRM(runs, "y", "seed", list(names.values())).fit().anova_table
        model = ols("scaled ~ " + "*".join(f"C({name}, Sum)" for name in names.values()), runs).fit()
        parts = {term.replace("C(", "").replace(", Sum)", ""): model.model.exog[:, at] @ model.params.values[at]
                 for term, at in model.model.data.design_info.term_name_slices.items()}
        rows = self.csv("r/effects.csv")
        for row in rows:
            factors = [names[path] for path in row["term"].split(":")]
            f, df, df_error, _ = table.loc[":".join(factors)]
            scale = epsilon(runs, factors)
            self.assert_close(row, f=f, df=df, df_error=df_error, epsilon=scale,
                              p=stats.f.sf(f, df * scale, df_error * scale),
                              share=parts[":".join(factors)].var() / runs.scaled.var(ddof=0))
        main = [row for row in rows if row["factors"] == "1"]
        for row, p in zip(main, multipletests([float(row["p"]) for row in main], method="holm")[1]):
            self.assert_close(row, p_adjusted=min(1, p * 0.05 / 0.02))
        return len(rows)

    def check_contrasts(self, runs: pd.DataFrame, names: dict[str, str]) -> int:
        rows = [row for row in self.csv("r/contrasts.csv") if row["effect_low"] != row["effect_high"]]
        for row in rows:
            part = runs[runs[names[row["by_path"]]] == row["by_value"]] if row["by_path"] else runs
            here, there = (part[part[names[row["path"]]] == row[side]] for side in ("value", "other"))
            paired = DescrStatsW(here.groupby("seed").y.mean() - there.groupby("seed").y.mean())
            effect = here.scaled.mean() - there.scaled.mean()
            back = np.exp if row["scale"] == "ratio" else float
            low, high = map(back, paired.tconfint_mean())
            self.assert_close(row, effect=back(effect), effect_low=low, effect_high=high,
                              p=paired.ttest_mean()[1] if effect * paired.mean > 0 else 1)
        return len(rows)

    def test_random_grids(self) -> None:
        draw = random.Random(os.environ.get("ORRERY_SLICE", "0"))
        terms = contrasts = 0
        for _ in range(30):
            names = dict(zip(draw.sample(list(SETTINGS), draw.randint(2, 3)), "abc"))
            varied = [f"--vary={path}=" + ",".join(draw.sample(SETTINGS[path], draw.randint(2, len(SETTINGS[path]))))
                      for path in names]
            measure, first = draw.choice(MEASURES), draw.randint(1, 10**6)
            self.batch(*varied, f"--measure={measure}", "--set=system.server.service_time=exponential mean=9ms",
                       "--set=system.server.workers=1", "--set=system.user.arrivals=poisson rate=90/s",
                       seeds=f"{first}..{first + draw.randint(2, 9)}")
            runs = pd.DataFrame(self.csv("r/runs.csv")).rename(columns=names)
            runs["y"] = runs[measure].astype(float)
            runs["scaled"] = runs.groupby("level").y.transform("mean")
            if "latency" in measure:
                runs["scaled"], runs["y"] = np.log(runs.scaled), runs.groupby("level").y.transform(jackknife)
            terms += self.check_terms(runs, names)
            contrasts += self.check_contrasts(runs, names)
        print(f"{terms} terms and {contrasts} contrasts agree")


if __name__ == "__main__":
    unittest.main()
