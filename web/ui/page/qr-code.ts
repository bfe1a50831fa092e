import encodeQR from "qr";

const codes = new Map<string, string>();

/**
 * Returns a QR code as SVG. It uses low error correction, which gives the largest dots. That is enough, because a
 * code on a screen cannot be damaged.
 */
export function codeOf(text: string): string {
  let code = codes.get(text);
  if (!code) codes.set(text, (code = encodeQR(text, "svg", { ecc: "low", border: 4 })));
  return code;
}
