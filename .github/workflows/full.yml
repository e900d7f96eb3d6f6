name: Full CI

on:
  schedule:
    - cron: "17 3 * * 1,4" # Mondays and Thursdays
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      parts: '["quick", "lint", "integration", "storage", "http", "commands", "browser", "cluster", "faults", "packages", "machine", "docker", "macos", "fuzz", "aging"]'
      seed: ${{ github.event_name == 'schedule' && 'new' || '' }}
