// A Korean particle depends on the sound before it. After a name, that sound is known only at run time, so texts
// list both forms: "c1[이/가]" becomes "c1이", and "c2[이/가]" becomes "c2가". The server applies the same rule file, and
// web/site/i18n/korean_particles.go explains its fields.

import { endings, lastWord, pairs } from "../../../site/i18n/korean_particles.json";

/** Replaces each pair of particles in brackets with the form that fits the preceding word. */
export function josa(text: string): string {
  let done = "";
  for (const part of text.split(/(\[[가-힣]*\/[가-힣]*\])/)) {
    const sounds = Object.hasOwn(pairs, part) && pairs[part as keyof typeof pairs];
    done += sounds ? part.slice(1, -1).split("/")[sounds.includes(finalSound(done)) ? 0 : 1] : part;
  }
  return done;
}

function finalSound(text: string): string {
  const word = (text.toLowerCase().match(lastWord)?.[1] ?? "").normalize("NFD");
  return endings.find(({ pattern }) => word.match(pattern))!.sound;
}
