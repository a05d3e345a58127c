import { wrapMethod } from '../runtime/patch.ts';

/** Lets the `Date` header of the tasks' HTTP servers follow the virtual clock. Node.js takes it from a private cache of the real one. */
export function replaceDateHeader(): void {
  const { prototype } = process.getBuiltinModule('node:http').ServerResponse;
  wrapMethod(prototype, '_storeHeader', ({ live }, { self, args, original }) => {
    const response: { sendDate: boolean; _header: string } = Object(self);
    if (!live || !response.sendDate) return original(...args);
    response.sendDate = false;
    try {
      original(...args);
    } finally {
      response.sendDate = true;
    }
    if (/\r\ndate:/i.test(response._header)) return undefined;
    // An empty line ends the head.
    response._header = `${response._header.slice(0, -2)}Date: ${new Date().toUTCString()}\r\n\r\n`;
    return undefined;
  });
}
