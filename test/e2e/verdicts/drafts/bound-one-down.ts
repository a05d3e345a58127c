// A correct model, whose bound states an assumption: at most one disk has failed at a time.
import { atMostOverall, behaviour, forEach, invariant, spec, system } from 'holds';

const disks = [0, 1];
const mirror = system({
  name: 'one-down',
  define: () =>
    behaviour(
      { hasData: [true, true] },
      {
        fail: forEach(
          disks,
          (s, d) => s.hasData[d] === true && { hasData: s.hasData.with(d, false) },
        ),
        rebuild: forEach(
          disks,
          (s, d) => !s.hasData[d] && { hasData: s.hasData.with(d, s.hasData[1 - d]!) },
        ),
      },
    ),
});

const failed = ({ hasData }: { hasData: boolean[] }) => hasData.filter((one) => !one).length;

const mirrorTolerating = (failures: number) =>
  spec(mirror, {
    about: 'a mirror survives one failure at a time',
    bounds: { failed: atMostOverall(1, failed) },
    properties: [
      invariant(
        'the data survives',
        (state) => failed(state) > failures || state.hasData.includes(true),
      ),
    ],
  });

export const mirrorSpec = mirrorTolerating(Infinity);

export const mirrorWithPremiseSpec = mirrorTolerating(1);
