/** An item on the stage that the user points at or selects. It uses names, because indexes change between frames. */
export type Thing =
  | { kind: "cell"; topic: string; partition: number; offset: number }
  | { kind: "log"; topic: string; partition: number }
  | { kind: "mark"; topic: string; partition: number; group: string }
  | { kind: "edge"; topic: string; partition: number; edge: "hw" | "lso" | "start" | "leo" }
  | {
      kind: "flight";
      topic: string;
      partition: number;
      what: "produce" | "fetch" | "replica";
      who: string;
      sent: number;
      due: number;
    }
  | { kind: "topic"; topic: string }
  | { kind: "broker"; id: number }
  | { kind: "producer"; name: string }
  | { kind: "group"; group: string }
  | { kind: "member"; group: string; name: string; id: string };
