import { withoutChosen } from './chosen-groups.ts';
import * as connections from './connection-situations.ts';
import * as halfOpen from './half-open-situations.ts';
import * as idle from './idle-situations.ts';
import * as sessions from './session-situations.ts';
import { describeSituations } from './setup.ts';
import * as unchecked from './unchecked-situations.ts';

await describeSituations(
  withoutChosen({ ...connections, ...halfOpen, ...idle, ...sessions, ...unchecked }),
);
