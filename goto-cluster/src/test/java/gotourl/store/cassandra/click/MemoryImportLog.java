package gotourl.store.cassandra.click;

import java.util.Optional;

/** An in-memory fake whose lease never expires. */
final class MemoryImportLog implements ImportLog {

  private Optional<Batch> pending = Optional.empty();
  private int owner;
  private boolean isLeased;

  @Override
  public synchronized Optional<Turn> tryBeginTurn() {
    if (isLeased) {
      return Optional.empty();
    }
    isLeased = true;
    int id = ++owner;
    return Optional.of(
        new Turn() {
          @Override
          public boolean tryWrite(Batch batch) {
            synchronized (MemoryImportLog.this) {
              pending = owner == id ? Optional.of(batch) : pending;
              return owner == id;
            }
          }

          @Override
          public void end() {
            synchronized (MemoryImportLog.this) {
              isLeased &= owner != id;
            }
          }
        });
  }

  @Override
  public synchronized Optional<Batch> pending() {
    return pending;
  }

  @Override
  public synchronized void remove(Batch batch) {
    pending =
        pending.filter(
            each -> !each.journal().equals(batch.journal()) || each.position() != batch.position());
  }
}
