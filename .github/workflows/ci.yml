# What must pass before a change is merged. See CONTRIBUTING.md.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    uses: ./.github/workflows/check.yml
    with:
      name: ci
      command: bash .ci/run
      minutes: 90
