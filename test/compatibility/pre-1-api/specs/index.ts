import type { Spec } from '../checker/index.ts';
import { leasesSpec } from './leases.ts';
import { lightsSpec } from './lights.ts';
import { lockServerSpec } from './lock-server.ts';
import { storeSpec } from './store.ts';

/** Every spec there is, in the order they are listed and checked. */
export const specs: readonly Spec[] = [lockServerSpec, leasesSpec, lightsSpec, storeSpec];
