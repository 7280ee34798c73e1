name: Nightly

# Runs every case of every test. The next seed gives new random trials.
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  exhaustive:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: lts/*
          cache: npm
      - run: npm run pretest
      - run: npx playwright install --with-deps chromium firefox webkit
      - run: npm run test:full -- --exhaustive --seed ${{ github.run_number }}

  # Each commit is tested only on Ubuntu with Node 20.
  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        node: ['20', 'lts/*', 'latest']
        exclude:
          - os: ubuntu-latest
            node: '20'
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm test -- --slow
        # PowerShell may drop the `--`.
        shell: bash
