// A Korean particle depends on the sound before it. After a name, that sound is known only at run time, so texts
// list both forms: "c1[이/가]" becomes "c1이", and "c2[이/가]" becomes "c2가". web/site/i18n/korean_particles.go has the same rules,
// and tests check both with the same examples.

/** Replaces each pair of particles in brackets with the form that fits the preceding word. */
export function josa(text: string): string {
  let done = "";
  for (const part of text.split(/(\[(?:이|은|을|과|으로|이라)\/[^\]]*\])/)) {
    const form = /^\[(이|은|을|과|으로|이라)\/(.*)\]$/.exec(part);
    done += form ? (endsInConsonant(done, form[1]! === "으로") ? form[1]! : form[2]!) : part;
  }
  return done;
}

/** The final sound of the digits 0 to 9 (영 일 이 삼 사 오 육 칠 팔 구): c is a consonant, l is the sound L, v is a vowel. */
const digits = "clvcvvcllv";

/** Rules for the final sound of a Latin-script word in Korean pronunciation. The first matching rule applies. */
const latin: [RegExp, string][] = [
  [/^([a-z]?|[^aeiouy]*)[lr]$/, "l"], // short words and words without a vowel are spelled out, such as sql
  [/^([a-z]?|[^aeiouy]*)[mn]$/, "c"],
  [/^([a-z]{1,2}|[^aeiouy]+)$/, "v"], // spelled-out words that end in a vowel sound: db (디비), cdc (씨디씨)
  [/le?$/, "l"], // matches email and table
  [/(me?|ne?|ng|out|type|ck|group|pp|eep)$/, "c"],
  [/([aeio]b|[aeiou]c|oo?k)$/, "c"], // matches web, topic and book, but not hub or sync
  [/(^|[^aeiou])[aeiou][pt]$/, "c"], // matches map and audit, but not loop or client
];

/** Reports whether text ends in a consonant sound. Before the particle 으로, L does not count as a consonant. */
function endsInConsonant(text: string, beforeRo: boolean): boolean {
  const heard = text.replace(/["')\]}>»\s”’`*.,]+$/, "");
  const last = heard.slice(-1);
  let sound = "v";
  if (last >= "가" && last <= "힣") {
    const final = (last.charCodeAt(0) - 0xac00) % 28;
    sound = final === 0 ? "v" : final === 8 ? "l" : "c";
  } else if (last >= "0" && last <= "9") sound = digits[Number(last)]!;
  else {
    const word = /[a-z]*$/.exec(heard.toLowerCase())![0];
    sound = latin.find(([ending]) => ending.test(word))?.[1] ?? "v";
  }
  return sound === "c" || (sound === "l" && !beforeRo);
}
