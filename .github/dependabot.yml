# The packages ship their own libraries, which the updates of a distribution never fix. Checked against the schema; it has never run.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    # One pull request for the small updates, and one for each new major version.
    groups:
      libraries:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      actions:
        patterns: ['*']
