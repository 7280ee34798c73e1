name: Nightly

# Runs all tests with the next seed, which selects other samples and new random trials.
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: lts/*
          cache: npm
      - run: npm run pretest
      - run: npx playwright install --with-deps chromium firefox webkit
      - run: npm run test:full -- --seed ${{ github.run_number }}
