# Runs one script of .ci on Debian 12, with the caches of the compiler and of lint. ci.yml and nightly.yml call it.
name: Check
on:
  workflow_call:
    inputs:
      name:
        description: Names the job and its cache
        type: string
        required: true
      command:
        type: string
        required: true
      minutes:
        description: The job is stopped after this time
        type: number
        required: true
permissions:
  contents: read

jobs:
  check:
    name: ${{ inputs.name }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.minutes }}
    container:
      image: python:3.15-slim-bookworm
      # The tests of the grader's sandbox create namespaces. Other tests need an init process that reaps orphans.
      options: --privileged --init --shm-size=2g
    env:
      LANG: C.UTF-8
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates git zstd
      - uses: actions/checkout@v7
        with:
          # Lint compares the files with two releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - id: cache
        uses: actions/cache/restore@v5
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/orrery
          key: ${{ inputs.name }}.${{ github.run_id }}.${{ github.run_attempt }}
          restore-keys: |
            ${{ inputs.name }}.
            ci.
      - run: bash -c "$COMMAND"
        env:
          COMMAND: ${{ inputs.command }}
      # A failed run has compiled as much as one that passed. Only the objects that this run used are kept.
      - if: ${{ !cancelled() }}
        run: if command -v ccache; then ccache --evict-older-than 7200s; fi
      - if: ${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          path: |
            ~/.cache/ccache
            ~/.cache/orrery
          key: ${{ steps.cache.outputs.cache-primary-key }}
