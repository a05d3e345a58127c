import { parser } from 'mqtt-packet';

/** Names the MQTT packets of one write. */
export function describe(bytes: Uint8Array): string | undefined {
  const texts: string[] = [];
  parser()
    .on('packet', (packet) => {
      const payload = 'payload' in packet ? packet.payload : undefined;
      texts.push([packet.cmd, packet.messageId, payload].filter(Boolean).join(' '));
    })
    .on('error', () => {})
    .parse(Buffer.from(bytes));
  return texts.join(' + ') || undefined;
}
