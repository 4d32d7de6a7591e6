// Prints each test when it ends, with its errors. Jest prints them only at the end of their file, which takes up to
// hours on real nodes, and never if the run is interrupted.
module.exports = class {
  onTestCaseResult(_file, { status, fullName, duration, failureMessages }) {
    if (status !== 'passed' && status !== 'failed') return;
    const line = `test ${status} after ${Math.round(duration / 1000)} s: ${fullName}`;
    process.stderr.write(`${[line, ...failureMessages].join('\n')}\n`);
  }
};
