import { FieldReader } from "./field-reader.ts";
import { readFrame, readSeat } from "./fields.ts";
import { type Frame, frameVersion, type Seat, seatVersion } from "./frame.ts";

/** Decodes the frames of one source. fields.ts defines the order of their fields. */
export class FrameReader {
  private fields = new FieldReader();

  frame(bytes: Uint8Array): Frame {
    return this.fields.decode(bytes, frameVersion, readFrame);
  }

  seat(bytes: Uint8Array): Seat {
    return this.fields.decode(bytes, seatVersion, readSeat);
  }
}
