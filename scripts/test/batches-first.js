// Jest starts the largest files first. A batch is a small file that runs long, so it would run last while other cores are idle.
const isBatch = ({ path }) => path.endsWith('.js');

module.exports = class BatchesFirst {
  sort(tests) {
    return [...tests.filter(isBatch), ...tests.filter((test) => !isBatch(test))];
  }

  /** Jest calls this after a run, but the order does not depend on earlier runs. */
  cacheResults() {}
};
