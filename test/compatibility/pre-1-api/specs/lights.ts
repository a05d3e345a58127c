import {
  alwaysEventually,
  eventually,
  eventuallyAlways,
  refines,
  type Spec,
  spec,
  strong,
  weak,
} from '../checker/index.ts';
import { lights, number } from '../models/lights.ts';

export const lightsSpec: Spec = spec(lights, {
  about: 'two lights, each with a switch',
  properties: [
    refines('it counts', number, { map: ({ on }) => ({ lit: on.count((lit) => lit) }) }),
    eventually('a light is on', ({ on }) => on.includes(true), { fairness: weak('toggle') }),
    eventuallyAlways('there are two', ({ on }) => on.size === 2),
    alwaysEventually('the first is on again', ({ on }) => on.first() === true, {
      fairness: strong('toggle'),
    }),
  ],
  variants: {
    stuck: { set: { stuck: true }, violates: 'a light is on' },
  },
});
