import { runInThisContext } from 'node:vm';
import { expect, onTestFinished, test } from 'vitest';
import { keepPackageFrames } from '../../../../checker/async/reexecution/explanation/package-frames.ts';
import { userFrames } from '../../../../checker/language/findings/stack.ts';

const PACKAGE = `${process.cwd()}/node_modules/typeorm/query-builder/SelectQueryBuilder.js`;
const SOURCE = 'src/query-builder/SelectQueryBuilder.ts';

test("a package whose source map points outside it, like TypeORM's, is not the user's code", () => {
  const { prepareStackTrace } = Error;
  onTestFinished(() => void Object.assign(Error, { prepareStackTrace }));
  // Vitest 3 applies the source maps of packages in this way.
  Error.prepareStackTrace = (error, calls) =>
    prepareStackTrace(error, calls).replace(PACKAGE, `${process.cwd()}/${SOURCE}`);
  const query = runInThisContext('() => new Error()', { filename: PACKAGE });
  const innermost = () => userFrames(query())[0]?.file;
  const restore = keepPackageFrames();
  expect(innermost()).toBe('test/unit/async/reexecution/package-frames.test.ts');
  restore();
  expect(innermost()).toBe(SOURCE);
});
