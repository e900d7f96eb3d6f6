package gotourl.store.cassandra.webhook;

import gotourl.concurrent.BackgroundLoop;
import gotourl.link.UnreachableException;
import gotourl.store.cassandra.session.CassandraSession;
import gotourl.webhook.WebhookStore;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Appends to a segment, and keeps it open with heartbeats from a thread of its own. The heartbeats
 * also publish the segment's size, so an append takes only one request.
 *
 * <p>Another server may recover the segment as soon as its heartbeat has expired. An append
 * therefore succeeds only if it ends well before that, by this process's monotonic clock. The
 * recovery then sees every acknowledged record.
 */
final class HeartbeatWriter implements WebhookStore.SegmentWriter {

  private static final Logger LOG = System.getLogger(CassandraWebhooks.class.getName());

  /** How long new records wait until a heartbeat announces them. */
  private static final Duration ANNOUNCE_INTERVAL = Duration.ofMillis(200);

  private static final int HEARTBEATS_PER_TIMEOUT = 5;

  /** The share of the timeout to rely on. The rest allows for differences in the nodes' clocks. */
  private static final double TRUSTED_SHARE = 0.7;

  private final SegmentDirectory directory;
  private final SegmentRecords records;
  private final Duration timeout;
  private final LongSupplier nanoTime;
  private final String id;
  private final BackgroundLoop heartbeats = new BackgroundLoop();

  /** The time at which the last successful heartbeat was sent. */
  private volatile long beatAt;

  private volatile long end;
  private volatile boolean isStopped;

  /** Creates a segment. This blocks. */
  static HeartbeatWriter start(
      SegmentDirectory directory, SegmentRecords records, Duration timeout, LongSupplier nanoTime) {
    long now = nanoTime.getAsLong();
    HeartbeatWriter writer =
        new HeartbeatWriter(directory, records, timeout, nanoTime, directory.create(), now);
    writer.heartbeats.start(
        Thread.ofPlatform().daemon().name("goto-webhook-heartbeat").unstarted(writer::run));
    return writer;
  }

  private HeartbeatWriter(
      SegmentDirectory directory,
      SegmentRecords records,
      Duration timeout,
      LongSupplier nanoTime,
      String id,
      long beatAt) {
    this.directory = directory;
    this.records = records;
    this.timeout = timeout;
    this.nanoTime = nanoTime;
    this.id = id;
    this.beatAt = beatAt;
  }

  /** Every write is as durable as a link, so {@code sync} makes no difference. */
  @Override
  public void append(List<byte[]> batch, boolean sync) {
    requireOpen();
    end = records.write(id, end, batch);
    requireOpen();
  }

  private void requireOpen() {
    if (!isOpen()) {
      throw new UnreachableException(
          "this server was out of contact with the cluster for too long",
          CassandraSession.RETRY_AFTER);
    }
  }

  private boolean isOpen() {
    return !isStopped && nanoTime.getAsLong() - beatAt < timeout.toNanos() * TRUSTED_SHARE;
  }

  private void run() {
    long announced = 0;
    while (isOpen()) {
      long size = end;
      boolean isDue = nanoTime.getAsLong() - beatAt >= timeout.toNanos() / HEARTBEATS_PER_TIMEOUT;
      if ((isDue || size != announced) && tryBeat(size)) {
        announced = size;
      }
      // The request may have consumed the wake-up from stop().
      if (!isStopped) {
        LockSupport.parkNanos(ANNOUNCE_INTERVAL.toNanos());
      }
    }
  }

  private boolean tryBeat(long size) {
    long sentAt = nanoTime.getAsLong();
    try {
      directory.beat(id, size);
    } catch (RuntimeException e) {
      log("renew", e);
      return false;
    }
    // If the response was late, the previous heartbeat may have expired in the meantime.
    if (isOpen()) {
      beatAt = sentAt;
    }
    return true;
  }

  @Override
  public void complete() {
    stop();
    directory.complete(id, end);
  }

  @Override
  public void abandon() {
    stop();
    try {
      directory.abandon(id);
    } catch (RuntimeException e) {
      log("abandon", e); // The heartbeat expires by itself.
    }
  }

  private void stop() {
    isStopped = true;
    heartbeats.close();
  }

  private void log(String action, RuntimeException failure) {
    // QuorumProbe logs an outage once.
    Level level = failure instanceof UnreachableException ? Level.DEBUG : Level.WARNING;
    LOG.log(level, "cannot " + action + " the webhook segment " + id + ": " + failure);
  }
}
