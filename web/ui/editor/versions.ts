/** The number of versions that Undo can go back. */
const maxVersions = 200;

/** A text with its selected line. */
export interface Version {
  text: string;
  line: number;
}

/** The earlier and the undone versions of a draft. The script's text field also has the browser's own undo. */
export class Versions {
  private past: Version[] = [];
  private undone: Version[] = [];
  private isTyping = false;

  get canUndo(): boolean {
    return this.past.length > 0;
  }

  get canRedo(): boolean {
    return this.undone.length > 0;
  }

  /** Keeps a version that is about to change. Consecutive keystrokes in one line are one change. */
  keep(old: Version, isTyping: boolean): void {
    if (!isTyping || !this.isTyping || this.past.at(-1)?.line !== old.line)
      this.past = [...this.past.slice(-maxVersions), old];
    this.isTyping = isTyping;
    this.undone = [];
  }

  undo(present: Version): Version {
    return this.move(this.past, this.undone, present);
  }

  redo(present: Version): Version {
    return this.move(this.undone, this.past, present);
  }

  /** Takes back the last change for good. */
  drop(): Version {
    return this.past.pop()!;
  }

  private move(from: Version[], to: Version[], present: Version): Version {
    if (from.length > 0) to.push(present);
    this.isTyping = false;
    return from.pop() ?? present;
  }
}
