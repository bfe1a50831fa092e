// Go's WebAssembly support code. The build resolves this module to the copy in the Go toolchain that compiles the
// engine, so their versions always match.
declare module "wasm_exec";

/** One run of a Go program compiled to WebAssembly; wasm_exec defines it on globalThis. */
declare class Go {
  argv: string[];
  env: Record<string, string>;
  exit: (code: number) => void;
  readonly importObject: WebAssembly.Imports;
  run(instance: WebAssembly.Instance): Promise<void>;
}
