package gotourl.store.clicks.column;

import java.io.InterruptedIOException;

/** Lets long work on click files be paused or aborted. The work calls it after each batch. */
public interface ProgressCheck {

  void check() throws InterruptedIOException;
}
