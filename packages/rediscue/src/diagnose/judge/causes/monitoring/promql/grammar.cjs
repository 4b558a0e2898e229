// Causes are synchronous, so they can't use `import()`. With `require`, only projects with rule files load the grammar.
exports.loadParser = () => require('@prometheus-io/lezer-promql').parser;
