// ESLint's recommended rules for all JavaScript of the repository. ops/lib/lint.sh runs it from the root.
const js = require("@eslint/js");
const globals = require("globals");

module.exports = [
  js.configs.recommended,
  {
    linterOptions: {reportUnusedDisableDirectives: "error"},
    rules: {eqeqeq: "error", "no-eval": "error", "no-implied-eval": "error", "no-shadow": "error", "prefer-const": "error"},
  },
  {
    // The status page.
    files: ["node/daemon/src/main/**/*.js"],
    languageOptions: {sourceType: "module", globals: globals.browser},
  },
  {
    // WebDriver runs these in the page, as the body of a function.
    files: ["node/daemon/src/test/**/*.js"],
    languageOptions: {sourceType: "script", globals: globals.browser, parserOptions: {ecmaFeatures: {globalReturn: true}}},
  },
  {
    // The simulated broker's login page must also run in old engines.
    files: ["ops/proof/broker/src/main/**/*.js"],
    languageOptions: {ecmaVersion: 5, sourceType: "script", globals: globals.browser},
  },
  {
    files: ["**/foreign-*.js", "**/*.cjs"],
    languageOptions: {sourceType: "commonjs", globals: globals.node},
  },
];
