package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.click.ClickRing;
import gotourl.http.EventLoopContext.TimedConnection;
import gotourl.http.proxy.UntrustedProxyWarning;
import gotourl.link.url.BasePath;
import gotourl.support.RecordedClicks;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventLoopContextTest {

  private static final Duration TICK = Duration.ofMillis(500);

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final EventLoopContext loop =
      NoRecording.loop(
          new RequestStats(), NoRecording.clicks(), BasePath.NONE, channel.eventLoop());

  @AfterEach
  void close() {
    loop.release();
    var _ = channel.close();
  }

  @Test
  void aTickChecksEveryConnection() {
    List<Looked> connections = open(EventLoopContext.BATCH_SIZE);
    tick();
    assertThat(connections).allMatch(connection -> connection.looks == 1);
    tick();
    assertThat(connections).allMatch(connection -> connection.looks == 2);
  }

  @Test
  void manyConnectionsAreCheckedInBatchesSpreadOverTheTick() {
    List<Looked> connections = open(10 * EventLoopContext.BATCH_SIZE);
    tick();
    for (int go = 1; go <= 10; go++) {
      assertThat(looks(connections)).isEqualTo(go * EventLoopContext.BATCH_SIZE);
      channel.advanceTimeBy(TICK.toMillis() / 10, TimeUnit.MILLISECONDS);
      var _ = channel.runScheduledPendingTasks();
    }
    assertThat(connections).allMatch(connection -> connection.looks == 1);
  }

  @Test
  void anEarlyTickLetsThePreviousOneFinish() {
    List<Looked> connections = open(2 * EventLoopContext.BATCH_SIZE);
    tick();
    tick();
    assertThat(looks(connections)).isEqualTo(EventLoopContext.BATCH_SIZE);
    channel.advanceTimeBy(TICK.toMillis(), TimeUnit.MILLISECONDS);
    var _ = channel.runScheduledPendingTasks();
    assertThat(connections).allMatch(connection -> connection.looks == 1);
  }

  @Test
  void aConnectionClosedDuringATickIsNotChecked() {
    List<Looked> connections = open(3 * EventLoopContext.BATCH_SIZE);
    tick();
    connections.stream().filter(connection -> connection.looks == 0).forEach(loop::closed);
    channel.advanceTimeBy(TICK.toMillis(), TimeUnit.MILLISECONDS);
    var _ = channel.runScheduledPendingTasks();
    assertThat(looks(connections)).isEqualTo(EventLoopContext.BATCH_SIZE);
  }

  /**
   * A click that does not fit in the ring buffer is only counted, without its details. The event
   * loop's periodic tick must pass these counts to the thread that reads the clicks, even if no
   * further click follows.
   */
  @Test
  void aTickHandsOverTheClicksThatWereOnlyCounted() {
    RecordedClicks clicks = new RecordedClicks();
    ClickRing ring = clicks.rings().newRing();
    RequestStats stats = new RequestStats();
    ClickRecorder recorder =
        new ClickRecorder(ring, stats, List.of(), new UntrustedProxyWarning(System::nanoTime));
    EventLoopContext recording =
        NoRecording.loop(stats, recorder, BasePath.NONE, channel.eventLoop());
    ring.count(7, 0);
    ring.count(7, 0);
    assertThat(clicks.take()).isEmpty();
    assertThat(clicks.counted(7)).isEqualTo(1);
    recording.tick(TICK);
    assertThat(clicks.take()).isEmpty();
    assertThat(clicks.counted(7)).isEqualTo(2);
    recording.release();
  }

  private void tick() {
    loop.tick(TICK);
  }

  private List<Looked> open(int count) {
    List<Looked> connections = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Looked connection = new Looked();
      connections.add(connection);
      loop.opened(connection);
    }
    return connections;
  }

  private static int looks(List<Looked> connections) {
    return connections.stream().mapToInt(connection -> connection.looks).sum();
  }

  private static final class Looked implements TimedConnection {
    private int looks;

    @Override
    public void tick(long nowNanos) {
      looks++;
    }

    @Override
    public boolean awaitsFirstRequest() {
      return false;
    }

    @Override
    public void abort() {}
  }
}
