version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /bench, /.ci/linter]
    schedule:
      interval: weekly
    groups:
      maven:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /dashboard
    schedule:
      interval: monthly
    groups:
      browser-tests:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
