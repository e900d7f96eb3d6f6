name: Full CI

on:
  schedule:
    - cron: "17 3 * * 1,4" # Mondays and Thursdays
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      full: true
