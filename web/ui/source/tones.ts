import { Tone } from "./frame.ts";

/** The CSS class name for each Tone of a sentence. */
export const tones = Object.keys(Tone);
