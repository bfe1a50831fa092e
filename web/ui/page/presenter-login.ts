import { busy } from "../source/busy.ts";

/**
 * Sets up the page /present. It moves the secret of a presenter's link into the form, so that the secret does not
 * stay visible in the address bar. It also shows the link for another device as a QR code.
 */
export function present(): void {
  const page = document.querySelector(".presenters");
  if (!page) return;
  const secret = location.hash.slice(1);
  if (secret) history.replaceState(null, "", location.pathname + location.search);
  const form = page.querySelector<HTMLFormElement>("form.present");
  if (form && secret) {
    form.querySelector<HTMLInputElement>("[name=key]")!.value = secret;
    form.querySelector<HTMLInputElement>("[name=name]")!.focus();
  }
  const link = page.querySelector<HTMLAnchorElement>(".code a");
  if (link)
    void busy(import("./qr-code.ts")).then(({ codeOf }) =>
      link.insertAdjacentHTML("afterbegin", codeOf(link.href)),
    );
}
