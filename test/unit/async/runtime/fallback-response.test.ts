import { expect, test } from 'vitest';
import {
  runJobs,
  withFallbackPromises,
} from '../../../../checker/async/runtime/fallback-promise.ts';

test('in a browser, the body of a Response arrives within the replay', () => {
  const seen: unknown[] = [];
  withFallbackPromises(() => {
    const response = Response.json({ by: 'ann' }, { status: 409 });
    seen.push(response.status);
    response.json().then((body) => seen.push(body));
    new Response('tea').text().then((body) => seen.push(body));
    runJobs((error) => seen.push(error));
  });
  expect(seen).toEqual([409, { by: 'ann' }, 'tea']);
});
