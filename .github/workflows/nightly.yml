# Runs each stage of .ci/nightly as a job of its own. See CONTRIBUTING.md.
name: Nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency: nightly

jobs:
  stages:
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(.ci/nightly --list | jq --raw-input --null-input --compact-output '[inputs]')" >>"$GITHUB_OUTPUT"

  stage:
    needs: stages
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.stages.outputs.names) }}
    uses: ./.github/workflows/check.yml
    with:
      name: ${{ matrix.name }}
      command: .ci/nightly ${{ matrix.name }}
      minutes: 60
