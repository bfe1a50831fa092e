import encodeQR from "qr";

const codes = new Map<string, string>();

/**
 * Returns a QR code as SVG. It uses low error correction, which gives the largest dots; a screen shows it
 * undamaged.
 */
export function codeOf(text: string): string {
  let code = codes.get(text);
  if (!code) codes.set(text, (code = encodeQR(text, "svg", { ecc: "low", border: 4 })));
  return code;
}
