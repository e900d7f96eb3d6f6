package gotourl.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.TagName;
import gotourl.store.cassandra.session.ClusterException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how tag numbers are resolved to aggregates. A click is recorded with the numbers of its
 * link's tags, and they are resolved when the click is uploaded to the cluster.
 */
@Tag("cluster")
class RecordedTagsTest {

  @Test
  void aTagFromAnotherServerIsFoundBeforeTheNextPoll() throws ClusterException {
    try (TestKeyspace keyspace = new TestKeyspace()) {
      CassandraTags creator = new CassandraTags(keyspace.session, keyspace.calls, () -> true);
      CassandraTags uploader = new CassandraTags(keyspace.session, keyspace.calls, () -> true);
      creator.refresh();
      uploader.refresh();
      TagName news = TagName.ofStored("news");
      creator.create(news).toCompletableFuture().join();
      int number = creator.now().number(news).orElseThrow();

      assertThat(uploader.aggregateKey(number)).contains(creator.aggregateKey(news));

      uploader.delete(news).toCompletableFuture().join();
      assertThat(uploader.aggregateKey(number)).isEmpty();
    }
  }

  @Test
  void anEarlierTagKeepsItsAggregatesAndANewOneWithItsNameGetsOthers() throws ClusterException {
    try (TestKeyspace keyspace = new TestKeyspace()) {
      CassandraTags before = new CassandraTags(keyspace.session, keyspace.calls, () -> false);
      CassandraTags upgraded = new CassandraTags(keyspace.session, keyspace.calls, () -> true);
      TagName news = TagName.ofStored("News");
      TagName press = TagName.ofStored("press");
      before.create(news).toCompletableFuture().join();
      assertThat(before.aggregateKey(news)).isEqualTo("news");

      upgraded.rename(news, press).toCompletableFuture().join();
      before.refresh();
      assertThat(before.aggregateKey(press)).isEqualTo("news");
      assertThat(before.aggregateKey(news)).as("an unknown name").isNotEqualTo("news");

      before.create(news).toCompletableFuture().join();
      assertThat(TagName.parse(before.aggregateKey(news))).isInstanceOf(TagName.Invalid.class);
    }
  }
}
