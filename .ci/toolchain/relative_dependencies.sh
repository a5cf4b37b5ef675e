#!/usr/bin/env bash
# ccache starts the compiler through this script (see compile.sh). Clang lists the files of a precompiled header by their
# absolute paths. They must be relative before ccache stores the list, or one clone would depend on the files of another.
set -euo pipefail
"$@"
[[ -f $ORRERY_DEPENDENCIES ]] || exit 0
# shellcheck source=.ci/toolchain/relative_paths.sh
source "${BASH_SOURCE[0]%/*}/relative_paths.sh"

# shellcheck disable=SC2317  # relative_paths calls it
as_in_a_makefile() { sed 's/[ #]/\\&/g; s/[$]/$$/g' <<<"$1"; }

dependencies=$(relative_paths ' ' as_in_a_makefile <"$ORRERY_DEPENDENCIES")
printf '%s\n' "$dependencies" >"$ORRERY_DEPENDENCIES"
