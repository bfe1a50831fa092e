// The test build imports .bin files as byte arrays.
declare module "*.bin" {
  const bytes: Uint8Array;
  export default bytes;
}

declare module "*.lazy.css" {
  const css: string;
  export default css;
}
