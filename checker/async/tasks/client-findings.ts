/** Warnings about how a task uses the client of a fake. */

import type { Finding } from '../../language/findings/finding.ts';

/** The members that `await` and `JSON.stringify` look for in every object. */
export const IMPLICIT_MEMBERS = ['then', 'toJSON'];

export const missingMember = (member: string): Finding => ({
  code: 'missing-fake-member',
  subject: member,
  seen: `A task reads ${member}, which the fake does not have.`,
  why: 'It is undefined. If the code calls it and catches the error, the rest of that code is untested.',
  remedy:
    'If it is a method, add it to the fake. If it is an optional property, add a getter that returns undefined, or accept this warning.',
});

export const synchronousMethod = (method: string): Finding => ({
  code: 'synchronous-method-replaced',
  subject: method,
  seen: `${method} returns a value directly, but the code receives a promise, because every call of a fake is a step.`,
  why: 'Code that uses the result without await sees a promise, which is always truthy, and takes the wrong branch.',
  remedy:
    "If the real method is asynchronous, declare the fake's method async. If it is synchronous, remove the object from replaces.",
});
