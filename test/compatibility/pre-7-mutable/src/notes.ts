export class Server {
  notes: string[] = [];
}

export class Cursor {
  position = 0;
}

export class Device {
  notes = new Set<string>();
  cursor = new Cursor();
  hasWritten = false;
  isBusy = false;

  receive(notes: string[], position: number) {
    for (const note of notes) this.notes.add(note);
    this.cursor.position = position;
    this.isBusy = false;
  }
}
