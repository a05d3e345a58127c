/** Splits a stream of bytes into the frames of a wire protocol. */
export class FrameReader<Frame extends { readonly bytes: Buffer }> {
  readonly #firstFrame: (bytes: Buffer) => Frame | undefined;
  #rest: Buffer = Buffer.alloc(0);

  /** @param firstFrame returns the frame with which some bytes begin, or undefined if it is incomplete */
  constructor(firstFrame: (bytes: Buffer) => Frame | undefined) {
    this.#firstFrame = firstFrame;
  }

  /** Returns the frames that these bytes complete. */
  read(bytes: Buffer): readonly Frame[] {
    this.#rest = this.#rest.length === 0 ? bytes : Buffer.concat([this.#rest, bytes]);
    const frames: Frame[] = [];
    for (let frame = this.#firstFrame(this.#rest); frame; frame = this.#firstFrame(this.#rest)) {
      frames.push(frame);
      this.#rest = this.#rest.subarray(frame.bytes.length);
    }
    return frames;
  }

  /** Removes the bytes of an incomplete frame. */
  takeRest(): Buffer {
    const rest = this.#rest;
    this.#rest = Buffer.alloc(0);
    return rest;
  }
}
